/** Holds the findings that predict an outcome without a simulation against the run of their failure. */
import { faultAction, faultOfPart, type Fault } from '../../../src/analysis/failures/faults';
import { blockHeaderOf, isSamePlace, type Finding } from '../../../src/language/declaration';
import { adaptersOf } from '../../../src/model/cabling';
import type { Cluster } from '../../../src/model/cluster';
import type { Adapter } from '../../../src/model/elements';
import { miscabledPathsOf } from '../../../src/model/single-paths';
import { isClusterStop } from '../../../src/analysis/result/quorum-loss';
import type { Run, TraceEvent } from '../../../src/run/trace';
import { present } from '../../../src/util/arrays';
import type { Answers } from '../answers';
import { holds } from '../law';

interface Prediction {
  readonly fault: Fault;
  readonly isTrue: (run: Run) => boolean;
}

/** Returns the failures of the network, switch or adapters at which a finding is. One at a wrong cable is about its switch. */
function failuresAt(cluster: Cluster, { place, subjects }: Finding): readonly Fault[] {
  const isThere = (element: Parameters<typeof blockHeaderOf>[0]): boolean => isSamePlace(blockHeaderOf(element), place);
  const isMeant = (key: string): boolean => subjects?.some((subject) => subject.key === key) === true;
  const switchOfWrongCable = (adapter: Adapter) =>
    miscabledPathsOf(cluster).find((cable) => cable.adapter === adapter)?.current;
  return [
    ...cluster.networks.all.filter(isThere).map(({ kind, name, key }) => ({ kind, name, key })),
    ...cluster.switches.all.filter(isThere).map((part) => faultOfPart(cluster, part)),
    ...adaptersOf(cluster)
      .filter((adapter) => isThere(adapter) && isMeant(adapter.node))
      .map((adapter) => faultOfPart(cluster, switchOfWrongCable(adapter) ?? adapter)),
  ];
}

function eventAfterFailure(isExpected: (event: TraceEvent) => boolean) {
  return (cluster: Cluster, finding: Finding): readonly Prediction[] =>
    failuresAt(cluster, finding).map((fault) => ({
      fault,
      isTrue: ({ events }) => events.some(isExpected),
    }));
}

function noFailover({ virtualMachines, groups, nodes }: Cluster, { place }: Finding): readonly Prediction[] {
  const isAround = ({ declaration, block }: Parameters<typeof blockHeaderOf>[0]): boolean =>
    declaration === place.declaration && block.span.start <= place.span.start && place.span.end <= block.span.end;
  const placed = [
    ...groups.all.filter(isAround).map(({ name, values }) => ({ name, node: values.owner })),
    ...virtualMachines.all.filter(isAround).map(({ name, values }) => ({ name, node: values.host })),
  ];
  return placed.flatMap(({ name, node }) =>
    present(nodes.get(node?.key)).map((fault) => ({
      fault: { kind: fault.kind, name: fault.name, key: fault.key },
      isTrue: ({ outages }: Run) =>
        outages.every(({ subject, began, to_ms }) => subject.name !== name || began === null || to_ms === null),
    })),
  );
}

const predictions: Readonly<Record<string, (cluster: Cluster, finding: Finding) => readonly Prediction[]>> = {
  'network/single-path': eventAfterFailure((event) => event.kind === 'membership' || isClusterStop(event)),
  'storage/single-path': eventAfterFailure(({ kind }) => kind === 'storage'),
  'group/single-possible-owner': noFailover,
  'vm/device-tied': noFailover,
  'vm/not-highly-available': noFailover,
};

export function* aRunShowsWhatAFindingPredicts({ cluster, findings, canSimulate, simulator }: Answers) {
  // A node that is down sends no heartbeats, and uses no storage.
  if (!canSimulate() || cluster.nodes.all.some(({ values }) => values.state === 'down')) return;
  for (const finding of findings())
    for (const { fault, isTrue } of predictions[finding.code]?.(cluster, finding) ?? [])
      yield holds(`after ${fault.name} fails: ${finding.message}`, isTrue(simulator().run([faultAction(fault, 0)])));
}
