/** Capacity only promises what `verify` and plain runs show, and its advice does no harm. */
import { findAlternatives } from '../../../src/analysis/capacity/alternatives';
import { answerMore, sizeDesign } from '../../../src/analysis/capacity/answers';
import type { NodeSize } from '../../../src/analysis/capacity/equal-nodes';
import { extraMachines, type ExtraOwners } from '../../../src/analysis/capacity/extra-machines';
import { hostsNeeded, smallestHostMb, type HostsNeeded } from '../../../src/analysis/capacity/hosts-needed';
import { withSettings } from '../../../src/analysis/capacity/missing-settings';
import { capacityRequest, findCapacity } from '../../../src/analysis/capacity/more-machines';
import { newNodesNeeded } from '../../../src/analysis/capacity/new-nodes';
import { spreadRoles } from '../../../src/analysis/capacity/placement';
import { purchaseOf } from '../../../src/analysis/capacity/purchase';
import { sizingRequest } from '../../../src/analysis/capacity/sizing';
import { spreadKinds, type Tolerance } from '../../../src/analysis/capacity/tolerance';
import { isLoadKnown } from '../../../src/analysis/capacity/uncounted';
import { faultCombinations } from '../../../src/analysis/failures/combinations';
import { faultsKey, possibleFaults, type Fault } from '../../../src/analysis/failures/faults';
import { allDown, isFatal } from '../../../src/analysis/failures/outcome';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import type { TargetStatus } from '../../../src/analysis/recovery/option';
import { useNodes } from '../../../src/analysis/rules/capacity/use-nodes';
import { figureNames } from '../../../src/analysis/targets/misses';
import { verifyTolerance } from '../../../src/analysis/tolerance/verify';
import { attributeIn, removeStatement, setAttribute } from '../../../src/checks/edits/text';
import { editedDocument } from '../../../src/checks/fix';
import { sizeUnits, writeSize } from '../../../src/language/schema/units';
import type { Cluster } from '../../../src/model/cluster';
import { readDesign } from '../../../src/model/design';
import type { ClusterNode } from '../../../src/model/elements';
import { requiredKinds } from '../../../src/model/must-survive';
import { withoutDevices } from '../../../src/model/ties';
import { simulate } from '../../../src/simulation/simulate';
import { runToEnd } from '../../../src/util/slices';
import { downIn, Oracle } from '../../analysis/oracle';
import { clusterOf, documentOf } from '../../support/design';
import { Answers } from '../answers';
import { holds, none, same, within } from '../law';
import type { Sample } from '../sample';

function passesVerify(answers: Answers, { failures, kinds }: Tolerance): boolean {
  return kinds.every((kind) => answers.verify([kind], kind === 'node' ? failures : 1).counterexamples.length === 0);
}

/** Compares with `verify`, and with plain runs of each single failure, at once and hours later. */
function* survives(what: string, cluster: Cluster, { failures, kinds }: Tolerance) {
  const oracle = new Oracle(cluster);
  const fatal = possibleFaults(cluster, kinds).filter((fault) => !oracle.survives([fault]));
  yield none(
    `fatal ${what}`,
    fatal.map(({ name }) => name),
  );
  if (failures < 2) return;
  const request = { failures, kinds: ['node'], ordered: false } as const;
  const { counterexamples } = runToEnd(verifyTolerance(new FailureSimulator(cluster), request));
  yield none(
    `fatal ${what}`,
    counterexamples.map(({ faults }) => faultsKey(faults)),
  );
}

function failuresOf(sample: Sample): number {
  return sample.pick([1, 1, 1, 2], 15);
}

export function* furtherMachinesFitAndOneMoreDoesNot(sample: Sample) {
  const { design, cluster, text } = sample;
  const failures = failuresOf(sample);
  const { now, request } = runToEnd(
    answerMore(design, { failures, vmMemory: sample.pick([2, 8, 20], 16) * sizeUnits.GB }),
  );
  const extended = (owners: ExtraOwners): Cluster =>
    clusterOf(`${text}\n${extraMachines(cluster, owners, request).join('')}`);
  const kinds = ['node', ...(requiredKinds(cluster) ?? [])] as const;
  yield same('the design survives', now.survives, passesVerify(sample, { failures, kinds }));
  if (now.limit && !now.limit.today) {
    const input = { scenario: '', actions: now.limit.actions, expectations: [], until_ms: undefined };
    const down = downIn(simulate(extended(now.tooMany), input)).map(({ name }) => name);
    yield within('down with too many', [now.limit.service.name], down);
  }
  if (!now.survives || !isLoadKnown(cluster)) {
    yield same('further machines', now.more, 0);
    return;
  }
  yield same('placed machines', now.placement.length || now.withoutPlacement, now.more);
  const excess = now.tooMany.length - now.more;
  yield holds(`the search stops within 2 % of ${now.more}`, excess > 0 && excess <= Math.max(1, now.more * 0.02));
  yield* survives('with the placed machines', extended(now.placement), now);
  yield* survives('without a placement', extended(Array.from({ length: now.withoutPlacement }, () => undefined)), now);
}

/**
 * Rewrites a design for equal nodes without owners, as a user would. Undefined if it takes a decision: which nodes to remove,
 * or where to put further ones.
 */
function withEqualNodes(text: string, count: number, { memory, reserve, processors }: NodeSize): string | undefined {
  const document = documentOf(text);
  const { cluster } = readDesign([document]);
  const nodes = cluster.nodes.all;
  const isPlain =
    !/possible_owners|host =|site|rack|nodes =|networks|virtual_switches|processor_|local_volumes|adapter|replica/.test(
      text,
    );
  if (count !== nodes.length && !isPlain) return undefined;
  const size = {
    memory: writeSize(memory),
    memory_reserve: writeSize(reserve),
    ...(processors && { processors: `${processors}` }),
  };
  const attributes = Object.entries({ ...size, state: 'up' });
  const edits = [
    ...cluster.groups.all.flatMap(({ block, declaration }) => {
      const owner = attributeIn(block, 'owner');
      return owner ? [removeStatement(declaration, owner.span)] : [];
    }),
    ...nodes.slice(count).map(({ block, declaration }) => removeStatement(declaration, block.span)),
    ...nodes.slice(0, count).flatMap((node) => attributes.map(([name, value]) => setAttribute(node, name, value))),
  ];
  // Added nodes get the devices that all nodes have.
  const devices = nodes
    .map(({ values }) => values.devices ?? [])
    .reduce((common, own) => withoutDevices(common, withoutDevices(common, own)));
  const ofAdded = devices.length > 0 ? [...attributes, ['devices', JSON.stringify(devices)]] : attributes;
  const added = Array.from(
    { length: Math.max(0, count - nodes.length) },
    (_, index) => `node Added${index} { ${ofAdded.map((pair) => pair.join(' = ')).join('  ')} }`,
  );
  return [editedDocument(document, edits).text(), ...added].join('\n');
}

export function* equalNodesOfTheAnswerSurvive(sample: Sample) {
  const { needed } = runToEnd(sizeDesign(sample.design, { failures: failuresOf(sample), makesEqual: true }));
  const hosts = needed.withoutWitness ?? needed;
  const smallestMb = runToEnd(smallestHostMb(sample.cluster, hosts));
  if (smallestMb === undefined) return;
  for (const memory of new Set([hosts.node.memory, smallestMb * sizeUnits.MB])) {
    const built = withEqualNodes(sample.text, hosts.count ?? 0, { ...hosts.node, memory });
    // Before 2012, the cluster does not spread the roles, so the answer includes their owners.
    if (built !== undefined)
      yield* survives(`in\n${built}`, spreadRoles(withSettings(clusterOf(built), hosts.corrections)), hosts);
  }
}

/** Simulates each loss that was to be kept, without the shortcuts of `verify`, and returns those that keep a service down. */
function lossesNotSurvived({ cluster, simulator }: Answers, { failures, kinds }: HostsNeeded): readonly string[] {
  const singles = possibleFaults(
    cluster,
    kinds.filter((kind) => kind === 'node' || kind === 'site' || kind === 'rack'),
  );
  const pairs = failures > 1 && kinds.includes('node') ? faultCombinations(possibleFaults(cluster, ['node']), 2) : [];
  return [...faultCombinations(singles, 1), ...pairs]
    .filter((faults) => isFatal(simulator().fail(faults)))
    .map(faultsKey);
}

/** Returns the sites and racks whose loss keeps a service down with the new nodes, but not with the old ones. */
function locationsGivenUp(before: Answers, after: Answers): readonly string[] {
  const isWorse = (fault: Fault): boolean => {
    const stopped = allDown(before.simulator().fail([fault])).map(({ name }) => name);
    return after
      .simulator()
      .fail([fault])
      .down.some(({ name }) => !stopped.includes(name));
  };
  return possibleFaults(before.cluster, spreadKinds(before.cluster))
    .filter(isWorse)
    .map(({ name }) => name);
}

function* holdsOnceWritten(original: Answers, needed: HostsNeeded) {
  const result = runToEnd(useNodes(original.design, needed));
  if (!('design' in result)) {
    yield holds('the nodes of an answer pass their own test', !('limit' in result));
    return;
  }
  const written = new Answers(result.design.documents[0]?.text() ?? '');
  const sizeOf = ({ memory, cores }: NodeSize | ClusterNode['values']): string => `${memory} ${cores}`;
  const sizes = written.cluster.nodes.all.map(({ values }) => sizeOf(values));
  const where = `in\n${written.text}`;
  yield same(
    `the nodes ${where}`,
    sizes,
    Array.from({ length: needed.count ?? 0 }, () => sizeOf(needed.node)),
  );
  yield within(`errors ${where}`, written.errors(), original.errors());
  yield none(`fatal ${where}`, lossesNotSurvived(written, needed));
  yield within(
    `given up ${where}`,
    locationsGivenUp(original, written),
    needed.givenUp.map(({ fault }) => fault.name),
  );
  yield same(`comments ${where}`, written.text.split('# about').length, original.text.split('# about').length);
}

export function* noAlternativeIsBeatenAndEachSurvivesOnceWritten(sample: Sample) {
  const original = sample.copy(sample.text.replaceAll(/^(node|group) /gm, '# about this $1\n$1 '));
  const growth = sample.pick([0, 0, 30], 17);
  const shown: HostsNeeded[] = [];
  const found = runToEnd(findAlternatives(original.cluster, { growth }), ({ certain = [] }) => shown.push(...certain));
  const withdrawn = shown.filter(({ built }) => !found.some((answer) => answer.built === built));
  yield none('shown, and then withdrawn', withdrawn.map(purchaseOf));
  if (found.length === 0) return;
  const purchases = found.flatMap((answer) => purchaseOf(answer) ?? []);
  for (const purchase of purchases) {
    const asGood = purchases.filter(
      ({ nodes, licensedCores, memory }) =>
        nodes <= purchase.nodes && licensedCores <= purchase.licensedCores && memory <= purchase.memory,
    );
    yield same('as good as an alternative', asGood, [purchase]);
  }
  const typed = runToEnd(newNodesNeeded(original.cluster, { growth }, sample.pick([32, 40], 18) * sizeUnits.GB));
  for (const needed of [...found, typed]) if (needed.count !== undefined) yield* holdsOnceWritten(original, needed);
}

/** Returns the figures that are met in one design and missed in another. */
function newMisses(before: Answers, after: Answers): readonly string[] {
  const figuresWith = ({ targets }: Answers, statuses: readonly TargetStatus[]): readonly string[] =>
    targets().results.flatMap((result) =>
      figureNames
        .filter((figure) => statuses.includes(result[figure].status))
        .map((figure) => `${result.holder.name} ${result.scope} ${figure}`),
    );
  const met = figuresWith(before, ['met']);
  return figuresWith(after, ['missed', 'unrecoverable']).filter((figure) => met.includes(figure));
}

export function* theNodesOfCapacityKeepTheTargets(sample: Sample) {
  const { design, cluster } = sample;
  const needed = runToEnd(hostsNeeded(cluster, sizingRequest(cluster)));
  if (needed.lostTargets.length > 0) {
    yield holds('no target is given up to save a node', (needed.count ?? 0) >= cluster.nodes.all.length);
    return;
  }
  const used = runToEnd(useNodes(design, needed));
  if ('design' in used) yield none('missed', newMisses(sample, sample.copy(used.design.documents[0]?.text() ?? '')));
}

export function* furtherMachinesKeepTheTargets(sample: Sample) {
  const request = capacityRequest(sample.cluster, {});
  const { more, placement } = runToEnd(findCapacity(sample.design, request));
  const owners = Array.from({ length: more }, (_, index) => placement[index]);
  yield none(
    'missed',
    newMisses(sample, sample.copy(sample.text + extraMachines(sample.cluster, owners, request).join(''))),
  );
}
