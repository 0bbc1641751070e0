/** Storages, switches, servers, sites, racks and links whose failure alone keeps a service down. Nodes, networks and witnesses have rules of their own. */
import { analysisFinding } from '../../../checks/codes';
import { indentationOf, insertion, lineBreakOf, lineStartAt } from '../../../checks/edits/text';
import { formatSomeNames } from '../../../checks/phrases';
import { shownSimulationFindings } from '../../../checks/suppressions';
import { blockHeaderOf, type Finding, type Place } from '../../../language/declaration';
import type { Cluster } from '../../../model/cluster';
import type { Design } from '../../../model/design';
import { describeLink, linkOfSites, siteLinks, type SiteLink } from '../../../model/links';
import { allLocations } from '../../../model/locations';
import { failsWith } from '../../../model/needs/failures';
import { capitalised, formatList } from '../../../util/text';
import { faultKinds, type FaultKind } from '../../../model/kinds';
import { isAssumedMirrored, type Fault } from '../../failures/faults';
import { describeFutileFailover, describeReason, type Loss } from '../../failures/losses';
import type { DownReason } from '../../failures/reasons';
import type { FailureSimulator } from '../../failures/simulator';
import type { Progress } from '../../progress';
import { listSingleFaults, type SingleFault } from '../../tolerance/single-faults';
import { isTolerant, type ToleranceFailures } from '../tolerance';
import { advisesWitness } from './not-tolerant';

/** How each kind of fault is reported. `own rules`: other rules explain it better. */
const findingsByKind: Readonly<Record<FaultKind, 'storage' | 'device' | 'location' | 'link' | 'own rules'>> = {
  storage: 'storage',
  switch: 'device',
  server: 'device',
  site: 'location',
  rack: 'location',
  link: 'link',
  node: 'own rules',
  disk: 'own rules',
  network: 'own rules',
  witness: 'own rules',
  adapter: 'own rules',
};

/** The kinds of faults that this rule simulates. */
export const kindsWithSinglePointFindings = faultKinds.filter((kind) => findingsByKind[kind] !== 'own rules');

type Reasons = readonly { readonly why: DownReason | undefined }[];

function waitsForFailover(lost: Reasons): boolean {
  return lost.every(({ why }) => why === 'no_replica');
}

/** Returns `Site East is a single point of failure: if it fails, A and B stay down until it is repaired`. */
function describePoint({ fault, lost, recovery }: SingleFault, link?: SiteLink): string {
  const names = formatSomeNames(lost.map(({ service }) => service));
  const step = waitsForFailover(lost) ? 'forces a failover' : 'acts';
  // An import names its storage "Storage".
  const subject = fault.key === fault.kind ? fault.name : `${capitalised(fault.kind)} ${fault.name}`;
  return `${link ? capitalised(describeLink(link)) : subject} is a single point of failure: if it fails, ${names} ${lost.length === 1 ? 'stays' : 'stay'} down until it is repaired${recovery ? ` or an administrator ${step}${recovery.stillDown > 0 ? ', which only helps some' : ''}` : ''}`;
}

function linkOfFault(cluster: Cluster, { sites }: Fault): SiteLink | undefined {
  return linkOfSites(cluster, sites?.[0].toLowerCase(), sites?.[1].toLowerCase());
}

export const singlePointCode = 'design/single-point-of-failure';

/** Creates the finding, with a fix that accepts the risk in a comment. Only the user can decide that, so it is not preferred. */
function singlePointFinding(message: string, place: Place): Finding {
  const { declaration, span } = place;
  const comment = `${indentationOf(declaration.text, span.start)}# hacluster-disable-next-line ${singlePointCode}`;
  const edit = insertion(declaration, lineStartAt(declaration.text, span.start), comment + lineBreakOf(declaration));
  const accept = { title: 'Accept this single point of failure', preferred: false, edits: [edit] };
  return analysisFinding(singlePointCode, { message, place, fixes: [accept] });
}

/** Checks whether the design accepts an element as a single point of failure: it hides the finding at that element. */
export function isAcceptedPoint(design: Design, fault: Fault): boolean {
  const { cluster } = design;
  const elements = {
    storage: () => cluster.storages.get(fault.key),
    device: () => failsWith(cluster, fault).devices[0],
    location: () => allLocations(cluster).find(({ kind, key }) => kind === fault.kind && key === fault.key),
    link: () => linkOfFault(cluster, fault)?.sites[1],
    'own rules': () => undefined,
  };
  const element = elements[findingsByKind[fault.kind]]();
  if (!element) return false;
  return shownSimulationFindings(design, [singlePointFinding('', blockHeaderOf(element))]).length === 0;
}

const automaticReplicas = 'Only a synchronous replica with failover_mode = automatic takes over by itself.';

/** Checks whether there are nodes outside a site or rack, and none of them has a vote, as in a site for manual recovery. */
function hasAllVotes(cluster: Cluster, location: Fault): boolean {
  const inside = failsWith(cluster, location).nodes;
  const outside = cluster.nodes.all.filter((node) => !inside.includes(node));
  return outside.length > 0 && outside.every(({ values }) => values.node_weight === 0);
}

/** Says what ends a single point of failure; undefined for the kinds that have rules of their own. */
export function singlePointAdvice(cluster: Cluster, fault: Fault, lost: Reasons): string | undefined {
  const { kind, name } = fault;
  switch (findingsByKind[kind]) {
    case 'storage': {
      const direct = cluster.profile.maximumPoolServers === undefined ? '' : ', or use Storage Spaces Direct';
      return waitsForFailover(lost) ? automaticReplicas : `Mirror its data to a second storage${direct}.`;
    }
    case 'device':
      return kind === 'switch'
        ? 'Connect its networks to a second switch.'
        : 'Provide what it serves on a second server.';
    case 'location':
      if (lost[0]?.why === 'quorum' && hasAllVotes(cluster, fault))
        return 'No node outside it has a vote, so an administrator has to force quorum. If that is intended, keep the runbook at hand.';
      if (lost[0]?.why === 'quorum') return 'Distribute the nodes and the witness so that most votes remain.';
      return lost[0]?.why === 'no_replica' ? automaticReplicas : `Provide what they need outside ${name}.`;
    case 'link':
      if (lost[0]?.why === 'quorum') return 'Distribute the nodes and the witness so that one site keeps most votes.';
      return lost[0]?.why === 'no_replica'
        ? automaticReplicas
        : 'Provide what they need in the site that keeps quorum.';
    case 'own rules':
      return undefined;
  }
}

function adviceOn(cluster: Cluster, { fault, lost, recovery, despiteFailover }: SingleFault): string {
  const futile = describeFutileFailover(despiteFailover);
  const advice = `${futile} ${singlePointAdvice(cluster, fault, lost) ?? ''}`.trim();
  return lost[0]?.why === 'quorum' && recovery?.mayLoseData ? `${advice} ${automaticReplicas}` : advice;
}

function isInside(cluster: Cluster, storage: SingleFault, location: SingleFault): boolean {
  return failsWith(cluster, location.fault).storages.some(({ key }) => key === storage.fault.key);
}

/** It also names the sites and racks of the storage, which have no finding for the same services. */
function storageFinding(cluster: Cluster, point: SingleFault, locations: readonly SingleFault[]): readonly Finding[] {
  const storage = cluster.storages.get(point.fault.key);
  // `storage/site-missing` asks about a storage that counts as mirrored.
  if (!storage || point.lost.length === 0 || isAssumedMirrored(cluster, storage)) return [];
  const around = locations.filter((one) => one.lost.length > 0 && isInside(cluster, point, one));
  const names = around.map(({ fault }) => `${fault.kind} ${fault.name}`);
  const futile = point.recovery ? describeFutileFailover(around[0]?.despiteFailover) : '';
  const then = futile === '' ? '' : ` In that case, ${futile.replace(/^A/, 'a')}`;
  const more = around.length === 0 ? '' : ` It also fails with ${formatList(names, 'or')}.${then}`;
  const message = `${describePoint(point)}.${more} ${adviceOn(cluster, point)}`;
  return [singlePointFinding(message, blockHeaderOf(storage))];
}

function deviceFinding(cluster: Cluster, point: SingleFault): readonly Finding[] {
  const [device] = failsWith(cluster, point.fault).devices;
  if (!device || point.lost.length === 0) return [];
  const message = `${describePoint(point)}, because ${describeReason(point.lost)}. ${adviceOn(cluster, point)}`;
  return [singlePointFinding(message, blockHeaderOf(device))];
}

/** A link has no declaration, so its finding is at the second of its sites. */
function linkFinding(cluster: Cluster, point: SingleFault): readonly Finding[] {
  const link = linkOfFault(cluster, point.fault);
  if (!link || point.lost.length === 0) return [];
  const message = `${describePoint(point, link)}, because ${describeReason(point.lost)}. ${adviceOn(cluster, point)}`;
  return [singlePointFinding(message, blockHeaderOf(link.sites[1]))];
}

/** Returns the link that a finding of this rule is about. Its place cannot tell it from a finding about a site. */
export function linkOfFinding(cluster: Cluster, { message }: Finding): SiteLink | undefined {
  return siteLinks(cluster).find((link) => message.startsWith(`${capitalised(describeLink(link))} is a single point`));
}

/** `withStorage`: what stays down for another reason than `lost`, and is explained at a storage of the site or rack. */
type LocationPoint = SingleFault & { readonly withStorage: readonly Loss[] };

/** Sites and racks that fail for the same reason are one finding, at the worst of them. */
function locationFinding(cluster: Cluster, points: readonly LocationPoint[]): readonly Finding[] {
  const [worst, ...others] = points.toSorted((one, other) => other.lost.length - one.lost.length);
  const element = allLocations(cluster).find(({ kind, key }) => kind === worst?.fault.kind && key === worst.fault.key);
  if (!worst || !element) return [];
  const more = others.length === 0 ? '' : ` The same applies to ${formatList(others.map(({ fault }) => fault.name))}.`;
  const names = formatSomeNames(worst.withStorage.map(({ service }) => service));
  const also = worst.withStorage.length === 0 ? '' : ` The loss of its storage also keeps ${names} down.`;
  const message = `${describePoint(worst)}, because ${describeReason(worst.lost)}.${also} ${adviceOn(cluster, worst)}${more}`;
  return [singlePointFinding(message, blockHeaderOf(element))];
}

/** Sites, racks and links are left out if the cluster does not even tolerate the failure of a node: that is reported, or intended. */
export function* singlePointsOfFailure(
  design: Design,
  simulator: FailureSimulator,
  tolerance: ToleranceFailures,
): Generator<Progress, readonly Finding[], undefined> {
  const { cluster } = design;
  if (cluster.nodes.all.length < 2 || simulator.services.length === 0) return [];
  const hasLocations = cluster.tolerates > 0 && isTolerant(tolerance);
  const kinds = kindsWithSinglePointFindings.filter(
    (kind) => hasLocations || !['location', 'link'].includes(findingsByKind[kind]),
  );
  const { results } = yield* listSingleFaults(simulator, kinds, { withRecovery: true });
  const devices = results.filter(({ fault }) => findingsByKind[fault.kind] === 'device');
  const storages = results.filter(({ fault }) => findingsByKind[fault.kind] === 'storage');
  const locations = results.filter(({ fault }) => findingsByKind[fault.kind] === 'location');
  const isWitnessAdvised = advisesWitness(design);
  const byReason = new Map<DownReason, LocationPoint[]>();
  for (const point of locations) {
    const inside = storages.filter((storage) => isInside(cluster, storage, point));
    const ofStorages = new Set(inside.flatMap(({ lost }) => lost.map(({ service }) => service)));
    const why = point.lost.find(({ service }) => !ofStorages.has(service))?.why;
    const withStorage = point.lost.filter((loss) => ofStorages.has(loss.service) && loss.why !== why);
    const lost = point.lost.filter((loss) => !withStorage.includes(loss));
    if (why && !(why === 'quorum' && isWitnessAdvised))
      byReason.set(why, [...(byReason.get(why) ?? []), { ...point, lost, withStorage }]);
  }
  const links = results.filter(
    ({ fault, lost }) => fault.kind === 'link' && !(lost[0]?.why === 'quorum' && isWitnessAdvised),
  );
  return [
    ...storages.flatMap((point) => storageFinding(cluster, point, locations)),
    ...devices.flatMap((point) => deviceFinding(cluster, point)),
    ...[...byReason.values()].flatMap((points) => locationFinding(cluster, points)),
    ...links.flatMap((point) => linkFinding(cluster, point)),
  ];
}
