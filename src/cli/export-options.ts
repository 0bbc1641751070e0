/** The options of `hacluster export`. */

import path from 'node:path';
import { Option, type Command } from 'commander';
import type { ExportCall } from './call';
import { parsePercentage } from './option-values';

const formatsByExtension: ReadonlyMap<string, ExportCall['to']> = new Map([
  ['.ps1', 'powershell'],
  ['.html', 'html'],
  ['.htm', 'html'],
  ['.md', 'markdown'],
  ['.csv', 'csv'],
  ['.json', 'json'],
]);

/** The report and the runbook have the same extension, so the name decides between them. */
function formatOfOutput(file: string): ExportCall['to'] | undefined {
  const { name, ext } = path.parse(file.toLowerCase());
  const format = formatsByExtension.get(ext);
  return format === 'markdown' && name.includes('runbook') ? 'runbook' : format;
}

type ExportOptions = Partial<Pick<ExportCall, 'to' | 'output' | 'growth'>>;

export function addExport(program: Command, onCall: (call: ExportCall) => void): void {
  program
    .command('export')
    .description('write a PowerShell script that builds the cluster, the design as data, a report or a runbook')
    .argument('<file>', 'design file; - reads standard input')
    .addOption(
      new Option('--to <format>', 'output format (default: by the name of the output file)').choices([
        'json',
        'powershell',
        'markdown',
        'html',
        'runbook',
        'csv',
      ]),
    )
    .option('-o, --output <file>', 'write to a file instead of standard output')
    .option(
      '--growth <percent>',
      'markdown, html: size the cluster for this growth (default: growth in the design)',
      parsePercentage,
    )
    .action((file: string, { to: statedFormat, output, growth }: ExportOptions, command: Command) => {
      const to = statedFormat ?? formatOfOutput(output ?? '');
      if (to === undefined) {
        const extensions = [...formatsByExtension.keys()].join(', ');
        command.error(`error: add --to <format>, or give -o a file with one of these extensions: ${extensions}`);
      }
      if (growth !== undefined && to !== 'markdown' && to !== 'html')
        command.error('error: --growth is for reports: use --to markdown or html');
      onCall({ command: 'export', file, to, output, growth });
    });
}
