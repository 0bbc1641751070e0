/** One step for an administrator in words and commands, and the quoting of names in its commands. */
import { findByName } from '../../interchange/compare/command';
import { commentText, literal } from '../../interchange/export/powershell/text';
import type { Version } from '../../language/schema/version';
import type { Source } from '../../language/sources';
import { formatRounded } from '../../model/duration';
import type { ForcedFailover } from '../../simulation/cluster/interventions';

/** All texts are plain text on one line. Those that are empty have nothing to say. */
export interface Instruction {
  readonly title: string;
  /** What must be true before the step. */
  readonly precondition: string;
  /** What can be lost. */
  readonly loss: string;
  readonly mayLoseData: boolean;
  /** Where the commands are typed. */
  readonly where: string;
  readonly language: 'powershell' | 'sql';
  /** None if the step is only described in words. */
  readonly commands: readonly string[];
  /** What follows the commands, or takes their place. */
  readonly note: string;
  /** Microsoft's description of the step. */
  readonly page?: Source;
}

/** The parts of an instruction that say what to do. */
export type Procedure = Partial<Pick<Instruction, 'where' | 'language' | 'commands' | 'note'>>;

/** Completes an instruction. Control characters in names become spaces. */
export function instruction(parts: Pick<Instruction, 'title'> & Partial<Instruction>): Instruction {
  const { title, precondition = '', loss = '', where = '', note = '' } = parts;
  return {
    language: 'powershell',
    commands: [],
    mayLoseData: false,
    ...parts,
    title: commentText(title),
    precondition: commentText(precondition),
    loss: commentText(loss),
    where: commentText(where),
    note: commentText(note),
  };
}

/**
 * Commands for a node of a cluster. Windows Server 2008 has no cmdlets for clusters, and 2008 R2 does not load them by
 * itself. PowerShell 7 only gets copies of the objects of a cluster, so that assignments would be lost.
 */
export function inPowerShell(version: Version, node: string, commands: readonly string[], note = ''): Procedure {
  if (version === '2008') return { note: 'Do this in Failover Cluster Management: this release has no cmdlets.' };
  return {
    where: `In Windows PowerShell on ${node}, as administrator`,
    commands: version === '2008R2' ? ['Import-Module FailoverClusters', ...commands] : commands,
    note,
  };
}

export function inSqlServer(node: string, commands: readonly string[], note = ''): Procedure {
  return { where: `In SQL Server on ${node}`, language: 'sql', commands, note };
}

/** Returns a command such as `Start-ClusterGroup -Name 'A'`. A name that could be taken for a pattern is looked up first. */
export function onElement(verb: string, noun: string, name: string): string {
  const found = findByName(`Get-${noun}`, name);
  return found.startsWith(`Get-${noun} -Name`)
    ? `${verb}-${noun} -Name ${literal(name)}`
    : `${found} | ${verb}-${noun}`;
}

/** Returns the names of nodes as the argument of `-Name`. */
export function nodeNames(nodes: readonly string[]): string {
  return nodes.map(literal).join(', ');
}

/** Returns the command that gives nodes a vote, or takes it away; none without nodes. */
export function weightCommands(nodes: readonly string[], weight: 0 | 1): readonly string[] {
  if (nodes.length === 0) return [];
  const found = `Get-ClusterNode -Name ${nodeNames(nodes)}`;
  return [
    nodes.length === 1
      ? `(${found}).NodeWeight = ${weight}`
      : `${found} | ForEach-Object { $_.NodeWeight = ${weight} }`,
  ];
}

/** Transact-SQL cannot escape control characters. With the replacement character, such a name matches nothing else. */
function withoutControls(name: string): string {
  return name.replace(/[\p{Cc}\u2028\u2029]/gu, '\uFFFD');
}

/** Writes a name as a delimited identifier of Transact-SQL. */
export function sqlIdentifier(name: string): string {
  return `[${withoutControls(name).replaceAll(']', ']]')}]`;
}

/** Writes a text as a Unicode string of Transact-SQL. */
export function sqlString(text: string): string {
  return `N'${withoutControls(text).replaceAll("'", "''")}'`;
}

/** Returns `became outdated 10 s into the run, 5 h before the primary was lost`. */
export function describeOutdated({ of, outdatedSince_ms = 0, primaryLost_ms = 0 }: ForcedFailover): string {
  if (outdatedSince_ms === 0) return 'became outdated before the run began';
  const since = `became outdated ${formatRounded(outdatedSince_ms)} into the run`;
  const gap_ms = primaryLost_ms - outdatedSince_ms;
  return gap_ms > 0
    ? `${since}, ${formatRounded(gap_ms)} before the ${of === 'disk' ? 'source' : 'primary'} was lost`
    : since;
}
