import type { BlockName } from '../../language/schema/schema';
import { defaultVersion } from '../../language/schema/version';
import type { ChosenCluster } from './cluster-choice';
import { clusterBlock, versionOf } from './cluster-block';
import { hasFailed, joinRecords } from './cluster-records';
import type { ClusterRecords } from './cluster-records';
import { diskBlocks } from './disk-blocks';
import type { Draft } from './draft';
import { groupBlocks } from './group-blocks';
import { nodeBlocks } from './node-blocks';
import { flagOf, namesOf, textOf, wordOf } from './record';
import type { Report } from './remark';
import type { TableName } from './tables';

/** Tables that a complete design needs, what the design lacks without them, and the cmdlets that return them. */
const expected: readonly (readonly [table: TableName, content: string, cmdlet: string])[] = [
  ['Networks', 'cluster networks', 'Get-ClusterNetwork'],
  ['Groups', 'cluster groups', 'Get-ClusterGroup'],
  ['VMs', 'virtual machines', 'Get-VM'],
];

const ruleKinds = { 1: 'same_fault_domain', 2: 'same_node', 3: 'different_fault_domain', 4: 'different_node' } as const;

const guid = /^\{?[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\}?$/i;

/** Blocks for the affinity rules that are enabled. A rule can also have the ids of Cluster Shared Volumes, which the language leaves out. */
function affinityRules(records: ClusterRecords, report: Report): readonly Draft[] {
  const known = new Set(records.groups.map((group) => textOf(group, 'Name')?.toLowerCase()));
  return records.all('AffinityRules').flatMap((rule): readonly Draft[] => {
    const label = textOf(rule, 'Name') ?? '';
    const named = namesOf(rule, 'Groups').filter((name) => known.has(name.toLowerCase()) || !guid.test(name));
    const groups = named.filter((name) => known.has(name.toLowerCase()));
    if (groups.length < 2 || flagOf(rule, 'Enabled') === false) {
      report.collect(
        'left_out',
        label,
        (names) => `Affinity rules that are disabled or have fewer than two groups: ${names}.`,
      );
      return [];
    }
    return [
      {
        keyword: 'affinity_rule',
        label,
        values: { kind: wordOf(rule, 'RuleType', ruleKinds), groups },
        assumed: groups.length < named.length ? ['groups'] : [],
      },
    ];
  });
}

/** The blocks of a design from what the cmdlets say about one cluster. */
export function clusterDrafts({ name, tables }: ChosenCluster, report: Report): readonly Draft[] {
  const records = joinRecords(tables);
  const version = versionOf(records) ?? defaultVersion;
  const cluster = clusterBlock(records, name, report);
  for (const [table, what, cmdlet] of expected) {
    if (records.has(table)) continue;
    const text = `There are no ${what} in the input. ${cmdlet} returns them.`;
    report.add('missing', what, text);
  }
  if (records.has('Resources') && records.resources.every((one) => !one.has('dependencyexpression'))) {
    const text =
      'Dependencies and possible owners are not in the input: they are taken to be those of the High Availability wizard. Get-ClusterResourceDependency and Get-ClusterOwnerNode return them.';
    report.add('assumed', 'dependencies', text);
  }
  const disks = diskBlocks(records, report);
  const nodes = nodeBlocks(records, report);
  if (disks.blocks.length === 0)
    report.add(
      'missing',
      'disks',
      'There are no clustered disks in the input. Get-ClusterSharedVolume and Get-ClusterResource return them.',
    );
  const groups = groupBlocks({ records, disks, version, report });
  const complete: readonly BlockName[] = [
    // Nodes are fault domains, too.
    ...(records.all('FaultDomains').some((one) => textOf(one, 'Type') !== undefined)
      ? (['site', 'rack'] as const)
      : []),
    ...(records.lists('AffinityRules') && !hasFailed(records.all('Warnings'), 'Get-ClusterAffinityRule')
      ? (['affinity_rule'] as const)
      : []),
  ];
  // Without their own tables, only those are known that something else names.
  const incomplete: readonly BlockName[] = [
    ...(records.has('Nodes') ? [] : (['node'] as const)),
    ...(records.has('Groups') ? [] : (['group', 'affinity_rule'] as const)),
  ];
  return [
    { ...cluster, complete, incomplete },
    ...nodes,
    ...disks.blocks,
    ...groups,
    ...affinityRules(records, report),
  ];
}
