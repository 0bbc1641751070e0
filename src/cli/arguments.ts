/** The arguments and options of every command, with their help texts. */
import { Option, type Command } from 'commander';
import { faultKinds } from '../model/kinds';
import { exampleNames, exampleSummary } from '../templates/choices';
import type {
  AvailabilityCall,
  Call,
  CapacityCall,
  CheckCall,
  CutSetsCall,
  FixCall,
  FormatCall,
  GraphCall,
  MaintenanceCall,
  RemedyOptions,
  SchemaCall,
  SimulateCall,
  TargetsCall,
  TestCall,
  VerifyCall,
} from './call';
import { withCapacityOptions } from './capacity-options';
import { addCompare } from './compare-options';
import { addExport } from './export-options';
import { formatOfFile, graphFormatOption, viewOption, widthOption } from './graph-options';
import { addImport } from './import-options';
import { readExample } from './io/package-files';
import { parseDuration, formatOption, parseFaultKinds, parseList, parseNames, wholeNumber } from './option-values';
import { withRemedyOptions } from './remedy-options';

type OnCall = (call: Call) => void;

const pathsArgument = [
  '[paths...]',
  'design files or folders (default: the current folder); - reads standard input',
] as const;
const fileArgument = ['<file>', 'design file; - reads standard input'] as const;

function orCurrentFolder(paths: readonly string[]): readonly string[] {
  return paths.length > 0 ? paths : ['.'];
}

function describeExamples(): string {
  const width = Math.max(...exampleNames.map(({ length }) => length));
  const lines = exampleNames.map((name) => `  ${name.padEnd(width)}  ${exampleSummary(readExample(name))}`);
  return ['', 'Examples:', ...lines].join('\n');
}

function addNew(program: Command, onCall: OnCall): void {
  program
    .command('new')
    .description('create a design: a small Hyper-V cluster, or an example')
    .argument('<file>', 'file to create, such as lab.hacluster; an existing file is never overwritten')
    .addOption(new Option('--example <name>', 'copy an example').choices(exampleNames))
    .addHelpText('after', describeExamples)
    .action((output: string, { example }: { example?: string }) => {
      onCall({ command: 'new', output, example });
    });
}

function addCheck(program: Command, onCall: OnCall): void {
  program
    .command('check')
    .description('check designs and list the findings')
    .argument(...pathsArgument)
    .addOption(formatOption(['text', 'json', 'sarif']))
    .option('--max-warnings <count>', 'exit with status 1 if there are more warnings than this', wholeNumber)
    .action(
      (files: string[], { format, maxWarnings, verbose }: Pick<CheckCall, 'format' | 'maxWarnings' | 'verbose'>) => {
        onCall({ command: 'check', files: orCurrentFolder(files), format, maxWarnings, verbose });
      },
    );
}

function addExplain(program: Command, onCall: OnCall): void {
  program
    .command('explain')
    .description('explain a rule, or a block or attribute of the language')
    .argument('<code>', 'code of a finding, such as network/single-path, or a word, such as node, boot_time or expect')
    .action((code: string) => {
      onCall({ command: 'explain', code });
    });
}

interface FixOptions extends Pick<FixCall, 'format' | 'rule' | 'apply' | 'verbose'> {
  readonly write?: boolean;
}

function addFix(program: Command, onCall: OnCall): void {
  program
    .command('fix')
    .description('apply the preferred fix of every finding and print the changes')
    .argument(...fileArgument)
    .addOption(formatOption(['text', 'json']))
    .option('--rule <code>', 'fix only findings with this code, for example vm/configuration-missing')
    .option('--apply <title>', 'apply only the fix with this title, such as a "Possible fix" of check')
    .option('--write', 'write the changes to the file')
    .action((file: string, { format, rule, apply, write = false, verbose }: FixOptions) => {
      onCall({ command: 'fix', file, format, rule, apply, write, verbose });
    });
}

function addFormat(program: Command, onCall: OnCall): void {
  program
    .command('format')
    .description('print designs in the standard layout')
    .argument(
      '[paths...]',
      'design files; with --check or --write also folders (default for --check: the current folder); - reads standard input',
    )
    .addOption(formatOption(['text', 'json']))
    .addOption(
      new Option('--check', 'only list the files that would change; exit with status 1 if there are any').conflicts(
        'write',
      ),
    )
    .option('--write', 'write the changes to the files')
    .addOption(
      new Option('-o, --output <file>', 'write to a file instead of standard output').conflicts(['check', 'write']),
    )
    .action(
      (
        files: string[],
        options: Pick<FormatCall, 'format' | 'output'> & { check?: true; write?: true },
        command: Command,
      ) => {
        if (files.length === 0 && !options.check) command.error('error: name the design to format, or add --check');
        const mode = options.write ? 'write' : options.check ? 'check' : 'print';
        onCall({
          command: 'format',
          files: orCurrentFolder(files),
          format: options.format,
          mode,
          output: options.output,
        });
      },
    );
}

interface SimulateOptions extends RemedyOptions, Pick<SimulateCall, 'format' | 'output'> {
  readonly scenario?: string;
  readonly at?: readonly string[];
  readonly until?: number;
}

function addSimulate(program: Command, onCall: OnCall): void {
  const command = program
    .command('simulate')
    .description('simulate a scenario or actions, and print the result and what led to it')
    .argument(...fileArgument)
    .addOption(formatOption(['text', 'json', 'html']))
    .option('-o, --output <file>', 'write to a file instead of standard output')
    .option('--scenario <name>', 'name of a scenario in the design')
    .option('--at <action>', 'action with its time, for example "0s fail node HostA"; can be repeated', parseList)
    .option('--until <time>', 'simulated time at which the run ends, for example 2h', parseDuration);
  withRemedyOptions(command).action(
    (file: string, { format, scenario, at = [], until, output, ...others }: SimulateOptions) => {
      onCall({ command: 'simulate', file, format, scenario, at, until, output, ...others });
    },
  );
}

function addTest(program: Command, onCall: OnCall): void {
  program
    .command('test')
    .description('run all scenarios and check their expectations')
    .argument(...pathsArgument)
    .addOption(formatOption(['text', 'json']))
    .addOption(new Option('--reporter <reporter>', 'report for a CI server').choices(['junit']))
    .option('--strict', "also exit with status 1 if there is no scenario, or one has no 'expect' line")
    .action(
      (files: string[], { format, reporter, strict }: Pick<TestCall, 'format' | 'strict'> & { reporter?: 'junit' }) => {
        onCall({ command: 'test', files: orCurrentFolder(files), format: reporter ?? format, strict });
      },
    );
}

interface VerifyOptions extends RemedyOptions, Pick<VerifyCall, 'format' | 'kinds' | 'strict' | 'design'> {
  readonly failures?: number;
  readonly ordered?: boolean;
  readonly moves?: boolean;
}

function kindsOption(defaultText = ''): Option {
  return new Option(
    '--kinds <kinds>',
    `kinds of elements that can fail, separated by commas: ${faultKinds.join(', ')}${defaultText}`,
  ).argParser(parseFaultKinds);
}

function addVerify(program: Command, onCall: OnCall): void {
  const command = program
    .command('verify')
    .description('simulate every combination of failures and list those the design does not survive')
    .argument(
      '[paths...]',
      'design files, folders or .json files of the collector script (default: the current folder); - reads standard input',
    )
    .option('--design <file>', 'design that supplies what a collected file lacks, such as what must be survived')
    .addOption(formatOption(['text', 'json']))
    .option(
      '--failures <count>',
      'maximum number of failures in a combination (default: tolerates in the design)',
      wholeNumber,
    )
    .addOption(kindsOption(' (default: node, and must_survive in the design)'))
    .option('--ordered', 'failures happen one after another, each when the cluster has settled (default: all at once)')
    .option('--moves', 'also move every role to each of its possible owners, and report those that do not start')
    .option(
      '--strict',
      'also exit with status 1 if there is nothing to test, or something about a real cluster is unknown',
    );
  withRemedyOptions(command).action(
    (
      paths: string[],
      { format, failures, kinds, ordered = false, moves = false, strict, design, ...others }: VerifyOptions,
    ) => {
      const files = orCurrentFolder(paths);
      onCall({ command: 'verify', files, format, failures, kinds, ordered, moves, strict, design, ...others });
    },
  );
}

function addTargets(program: Command, onCall: OnCall): void {
  const command = program
    .command('targets')
    .description('check the downtime (RTO) and data loss (RPO) of everything that has a tier')
    .argument(...pathsArgument)
    .addOption(formatOption(['text', 'json']))
    .addHelpText(
      'after',
      '\nExit status: 0 if all targets are met; 1 if not;\n2 if you name one design, and nothing in it has a tier.',
    );
  withRemedyOptions(command).action((files: string[], options: Omit<TargetsCall, 'command' | 'files'>) => {
    onCall({ command: 'targets', files: orCurrentFolder(files), ...options });
  });
}

/** Two faults show the weak points of a redundant design. Combinations of three take long in large designs. */
const usualOrder = 2;

function addCutSets(program: Command, onCall: OnCall): void {
  program
    .command('cutsets')
    .description('find the smallest combinations of failures that make an element unavailable')
    .argument(...fileArgument)
    .addOption(formatOption(['text', 'json']))
    .option(
      '--of <subject>',
      'virtual machine, role, resource, workload, guest cluster or NLB cluster, for example VM2 or "group VM2" (default: all services)',
    )
    .option('--order <count>', 'maximum number of failures in a combination', wholeNumber, usualOrder)
    .addOption(kindsOption().default(faultKinds, 'all'))
    .action((file: string, options: Pick<CutSetsCall, 'format' | 'of' | 'order' | 'kinds'>) => {
      onCall({ command: 'cutsets', file, ...options });
    });
}

function addAvailability(program: Command, onCall: OnCall): void {
  program
    .command('availability')
    .description('estimate the downtime of applications and roles in a year')
    .argument(...fileArgument)
    .addOption(formatOption(['text', 'json']))
    .addOption(kindsOption().default(faultKinds, 'all'))
    .action((file: string, { format, kinds }: Pick<AvailabilityCall, 'format' | 'kinds'>) => {
      onCall({ command: 'availability', file, format, kinds });
    });
}

function addCapacity(program: Command, onCall: OnCall): void {
  const command = program
    .command('capacity')
    .description('find out which nodes and how much storage are needed, and how many more virtual machines fit')
    .argument(...fileArgument)
    .addOption(formatOption(['text', 'json', 'design']))
    .addHelpText(
      'after',
      '\nExit status: 0 for every answer, also if the nodes are not enough\n(verify tests that); 1 if the design cannot be simulated or written;\n2 invalid arguments or unreadable file.',
    );
  withCapacityOptions(command).action((file: string, options: Omit<CapacityCall, 'command' | 'file'>) => {
    onCall({ command: 'capacity', file, ...options });
  });
}

function addMaintenance(program: Command, onCall: OnCall): void {
  const command = program
    .command('maintenance')
    .description('plan how to take something out of service, or to update all nodes: steps, times, interruptions')
    .argument(...fileArgument)
    .addOption(formatOption(['text', 'json', 'scenario', 'powershell', 'html', 'markdown']))
    .option(
      '--of <element>',
      'what to take out of service, such as "site North", "switch SW1" or cluster; can be repeated (default: all nodes, one after the other)',
      parseList,
    )
    .option('--for <time>', 'time that each is off (default: update_time, or 20m)', parseDuration)
    .option(
      '--order <nodes>',
      'nodes in their order, separated by commas (default: maintenance_order, or a suggested order)',
      parseNames,
    )
    .option(
      '--update-time <time>',
      'time to install updates and restart one node (default: update_time, or 20m)',
      parseDuration,
    )
    .option('--move-first', 'if a drain lacks memory, free it with live moves first')
    .option('--no-move-first', 'make no such moves, whatever the design says')
    .option('-o, --output <file>', 'write to a file instead of standard output');
  withRemedyOptions(command).action((file: string, options: Omit<MaintenanceCall, 'command' | 'file'>) => {
    onCall({ command: 'maintenance', file, ...options });
  });
}

interface GraphOptions extends Pick<GraphCall, 'view' | 'width'> {
  readonly format?: GraphCall['format'];
  readonly after?: readonly string[];
  readonly cards?: boolean;
  readonly show?: string;
  readonly output?: string;
}

function addGraph(program: Command, onCall: OnCall): void {
  program
    .command('graph')
    .description('draw a diagram of a design')
    .argument(...fileArgument)
    .addOption(viewOption())
    .addOption(graphFormatOption())
    .option(
      '--after <action>',
      'draw the state after an action, for example "0s fail node HostA"; can be repeated',
      parseList,
    )
    .addOption(widthOption())
    .option('--show <name>', 'svg, png: draw the dependencies of one application or role alone')
    .option('--cards', 'svg, png: draw every element as a card, instead of merging those that are alike')
    .option('-o, --output <file>', 'write to a file instead of standard output; required for png')
    .action((file: string, { output, format: chosen, view, width, after = [], cards = false, show }: GraphOptions) => {
      const format = chosen ?? formatOfFile(output);
      onCall({
        command: 'graph',
        file,
        format,
        view,
        width,
        after,
        cards,
        show,
        output,
      });
    });
}

function addSchema(program: Command, onCall: OnCall): void {
  program
    .command('schema')
    .description('describe every block and attribute of the language, for other tools')
    .addOption(formatOption(['text', 'json']))
    .action(({ format }: Pick<SchemaCall, 'format'>) => {
      onCall({ command: 'schema', format });
    });
}

const commandsByHeading = {
  'Main Commands:': [addCheck, addGraph, addSimulate],
  'Editing Commands:': [addNew, addExplain, addFix, addFormat],
  'Testing Commands:': [addVerify, addTargets, addTest, addCompare],
  'Planning Commands:': [addCapacity, addMaintenance, addAvailability, addCutSets],
  'Other Commands:': [addImport, addExport, addSchema],
};

/** Declares all commands. `onCall` receives the call of the one that the arguments select. */
export function addCommands(program: Command, onCall: OnCall): void {
  for (const [heading, commands] of Object.entries(commandsByHeading)) {
    program.commandsGroup(heading);
    for (const add of commands) add(program, onCall);
  }
}
