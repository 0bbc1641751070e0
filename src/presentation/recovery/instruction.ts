/** One step for an administrator in words and commands, and the quoting of names in its commands. */
import type { Fault } from '../../analysis/failures/faults';
import { findByName } from '../../interchange/compare/command';
import { commentText, literal } from '../../interchange/export/powershell/text';
import type { Version } from '../../language/schema/version';
import type { Instruction } from '../../protocol/result';
import { formatList, formatSome } from '../../util/text';
import { formatFault } from '../verdict';

/** The parts of an instruction that say what to type, and where. */
type Commands = Partial<Pick<Instruction, 'where' | 'language' | 'commands'>>;

/** Roles, disks or failures that are named in a sentence. */
export const maxNames = 12;

/** Completes an instruction. Control characters in names become spaces. */
export function instruction(parts: Pick<Instruction, 'title'> & Partial<Instruction>): Instruction {
  const { title, warning = '', text = '', where = '', expect = '' } = parts;
  return {
    language: 'powershell',
    commands: [],
    ...parts,
    title: commentText(title),
    warning: commentText(warning),
    text: commentText(text),
    where: commentText(where),
    expect: commentText(expect && `Expect: ${expect}`),
  };
}

/** PowerShell 7 only gets copies of the objects of a cluster, so that assignments would be lost. */
export function inPowerShell(computer: string, commands: readonly string[]): Commands {
  return { where: `Windows PowerShell on ${computer}:`, commands };
}

/** Windows Server 2008 has no cmdlets for clusters, and 2008 R2 does not load them by itself. */
export function inCluster(version: Version, node: string, commands: readonly string[]): Commands {
  if (version === '2008') return { where: `Use Failover Cluster Management on ${node}.` };
  return inPowerShell(node, version === '2008R2' ? ['Import-Module FailoverClusters', ...commands] : commands);
}

export function inSqlServer(node: string, commands: readonly string[]): Commands {
  return { where: `SQL Server on ${node}:`, language: 'sql', commands };
}

/** Returns `A is` or `A and B are`. */
export function namesWithVerb(names: readonly string[], singular: string, plural: string): string {
  return `${formatSome(names, maxNames)} ${names.length === 1 ? singular : plural}`;
}

/** Returns `A, B or one of 3 more`. */
export function formatAlternatives(names: readonly string[]): string {
  const others = names.length - maxNames;
  return formatList(others > 0 ? [...names.slice(0, maxNames), `one of ${others} more`] : names, 'or');
}

/** Returns `site London or storage SAN`. */
export function formatFaults(faults: readonly Fault[]): string {
  return formatAlternatives(faults.map(formatFault));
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
