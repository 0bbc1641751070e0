/** What a run assumes in favor of some virtual machines. Its result always shows this, and keeps its mark. */
import { machinesStartingLate, startAttempts_ms } from '../../analysis/result/late-starts';
import type { Cluster } from '../../model/cluster';
import { formatDuration } from '../../model/duration';
import { domainControllersOf } from '../../model/needs/needs';
import { machinesWithoutHost, lacksHost } from '../../model/unclustered';
import type { Run } from '../../run/trace';
import { formatSome } from '../../util/text';

function describeLateStarts(run: Run): readonly string[] {
  const names = machinesStartingLate(run);
  if (names.length === 0) return [];
  const start = names.length === 1 ? 'starts by itself' : 'start by themselves';
  return [
    `This assumes that ${formatSome(names)} ${start}. After more than ${formatDuration(startAttempts_ms)} without storage, an administrator may have to start a virtual machine.`,
  ];
}

function describeMissingHosts(cluster: Cluster): readonly string[] {
  const names = machinesWithoutHost(cluster).map(({ name }) => name);
  if (names.length === 0) return [];
  const hasController = domainControllersOf(cluster).some(
    (computer) => computer.kind === 'virtual_machine' && lacksHost(computer),
  );
  return [
    `This run leaves out ${formatSome(names)}, which ${names.length === 1 ? 'has' : 'have'} neither a role nor a host.`,
    ...(hasController ? ['A domain controller without a host counts as always available.'] : []),
  ];
}

export function caveatsOfRun(cluster: Cluster, run: Run): readonly string[] {
  return [...describeLateStarts(run), ...describeMissingHosts(cluster)];
}
