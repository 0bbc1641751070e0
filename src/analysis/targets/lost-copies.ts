/** The copies that a failure takes together with the originals, and where else their servers could be. */
import { withValues } from '../../checks/edits/new-blocks';
import { type Member, membersBehind } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { copiesOf, type DataHolder, dataHoldersOf, destinationOf } from '../../model/copies';
import { DestroyedData } from '../../model/needs/data';
import { distinct } from '../../util/arrays';
import type { Fault } from '../failures/faults';
import type { Remedy } from '../remedies/remedy';
import type { WorstCase } from './targets';

function copiesLostWith(cluster: Cluster, fault: Fault, holders: readonly DataHolder[]) {
  const destroyed = new DestroyedData(cluster, [fault]);
  return distinct(holders.flatMap((holder) => copiesOf(cluster, holder))).flatMap((copy) => {
    const place = destinationOf(cluster, copy);
    if (!place) return [];
    const isLost = place.kind === 'virtual_machine' ? destroyed.includes(place) : destroyed.failed.has(place);
    return isLost ? { copy, place } : [];
  });
}

/** Returns the copies of a holder's data that its worst failure takes. */
export function copiesLostIn(cluster: Cluster, holder: Member, { fault, option }: WorstCase) {
  if (!fault || (option.method !== 'backup' && option.method !== 'unrecoverable')) return [];
  const members = new Set(membersBehind(cluster, option.waitsFor ?? holder));
  return copiesLostWith(
    cluster,
    fault,
    dataHoldersOf(cluster).filter((other) => members.has(other)),
  );
}

/** Puts each server whose copies are lost with a site in each other site. */
export function movedServers(
  cluster: Cluster,
  fault: Fault | undefined,
  holders: readonly DataHolder[],
): readonly Remedy[] {
  if (fault?.kind !== 'site') return [];
  const places = distinct(copiesLostWith(cluster, fault, holders).map(({ place }) => place));
  const sites = cluster.sites.all.filter(({ key }) => key !== fault.key);
  return places
    .filter((place) => place.kind === 'server')
    .flatMap((server) =>
      sites.map(({ name }): Remedy => ({
        title: `Put ${server.name} in site ${name}`,
        line: undefined,
        cost: 'setting',
        price: `The server has to move, and the link to ${name} has to carry the copies.`,
        edits: withValues(server, { site: name, rack: undefined }),
        series: `site of ${server.key}`,
      })),
    );
}
