import { writeName } from '../../language/tokens';
import { plainMarkdown as plain } from '../../model/markdown';
import { formatList } from '../../model/words';
import type { HighAvailabilityPlan, PlanCheck } from './plan';

/** Describes the changes as short phrases, for the confirmation and for the notification afterwards. */
export function summarizePlan({ target, disks, parts, edits }: HighAvailabilityPlan): readonly string[] {
  if (!target || edits.length === 0) return [];
  const group =
    target.kind === 'existing'
      ? `Group ${target.name}, which already has the disks`
      : `New group ${target.name}${target.owner ? `, owned by ${target.owner.name}` : ''}`;
  return [
    group,
    ...disks.map(({ name }) => `Disk ${name}, from Available Storage, as a resource of the group`),
    ...parts.flatMap(({ machine, shared, configuration, providers, paths }) => [
      ...(configuration?.path === undefined
        ? []
        : [
            `Configuration resource ${configuration.name}, with the file ${configuration.path}${configuration.provider === undefined ? '' : `, which depends on ${configuration.provider}`}`,
          ]),
      `Virtual machine ${machine.name}, which depends on ${formatList([...(configuration ? [configuration.name] : []), ...providers])}`,
      ...(shared ? [`${machine.name}, because it shares disk ${shared.name}`] : []),
      ...paths.map(
        ({ old, managed }) => `Path ${old.text} of ${machine.name} as ${managed}, which is valid on every node`,
      ),
    ]),
  ];
}

/** Creates the report as a Markdown document: what was checked, and the new configuration. Names and paths appear as in the file. */
export function reportOf(plan: HighAvailabilityPlan): string {
  const { machine, checks, edits } = plan;
  const errors = checks.filter(({ severity }) => severity === 'error');
  const warnings = checks.filter(({ severity }) => severity === 'warning');
  const outcome = edits.length > 0 ? '' : 'Nothing was changed. Fix the problems below first.\n\n';
  return [
    `# Make ${plain(machine.name)} highly available\n\n${outcome}`,
    section('Problems', errors.map(sentenceOf), edits.length > 0 ? 'Nothing.' : undefined),
    section('Warnings', warnings.map(sentenceOf), 'None.'),
    section('New configuration', summarizePlan(plan), 'Nothing.'),
    edits.length > 0
      ? `The virtual machine is in ${plain(writeName(plan.target?.name ?? ''))}. To test it, move the group to every node once.\n`
      : '',
  ].join('');
}

function sentenceOf({ message }: PlanCheck): string {
  return message;
}

function section(title: string, lines: readonly string[], none: string | undefined): string {
  const list = lines.length > 0 ? lines.map((line) => `- ${plain(line)}\n`).join('') : `${none ?? 'Nothing.'}\n`;
  return `## ${title}\n\n${list}\n`;
}
