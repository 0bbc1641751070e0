/**
 * Finds nodes, storages, switches, servers and file share witnesses without a site in a cluster with several sites. Every verdict about sites
 * then rests on an assumption.
 */
import { analysisFinding } from '../../../checks/codes';
import { attributeIn, setAttribute, type BlockAt } from '../../../checks/edits/text';
import { hasSyntaxErrors, writtenValueOf } from '../../../checks/queries/syntax';
import { blockHeaderOf, type Finding, type Fix } from '../../../language/declaration';
import { writeName } from '../../../language/tokens';
import type { Cluster } from '../../../model/cluster';
import { siteOf } from '../../../model/sites';
import { capitalised } from '../../../util/text';
import { missingSites } from '../../failures/assumptions';

/** Only the user knows where an element is, so none of the fixes is preferred. */
export function siteFixes({ sites }: Cluster, element: BlockAt, attribute: string): readonly Fix[] {
  if (hasSyntaxErrors(element.declaration)) return [];
  const fixes = sites.all.map(({ name }) => ({
    title: `Set ${attribute} to ${name}`,
    preferred: false,
    edits: [setAttribute(element, attribute, writeName(name))],
  }));
  if (element.block.keyword.text !== 'storage' || attributeIn(element.block, 'rack')) return fixes;
  return [
    ...fixes,
    { title: 'Set mirrored to true', preferred: false, edits: [setAttribute(element, 'mirrored', 'true')] },
  ];
}

/** Reports each element whose missing site the simulation fills in with an assumption. */
export function sitesMissing(cluster: Cluster): readonly Finding[] {
  const { settings, quorum, sites } = cluster;
  const { storages, witness, devices } = missingSites(cluster);
  const ofStorages = storages.map((storage) =>
    analysisFinding('storage/site-missing', {
      message: `Storage ${storage.name} has no site, so it counts as mirrored between the sites.`,
      detail: 'It survives the failure of any of them. If it is in one site, set site. Otherwise set mirrored = true.',
      place: blockHeaderOf(storage),
      fixes: siteFixes(cluster, storage, 'site'),
    }),
  );
  const nodes = sites.all.length > 1 ? cluster.nodes.all.filter((node) => siteOf(cluster, node) === undefined) : [];
  const ofDevices = [...nodes, ...devices].map((device) =>
    analysisFinding('design/site-missing', {
      message: `${capitalised(device.kind)} ${device.name} has no site, so ${device.kind === 'node' ? 'no failure of a site is tested' : 'it counts as surviving the failure of any site'}.`,
      detail: device.kind === 'node' ? 'Set site.' : 'Unless it is in a third place, set site.',
      place: blockHeaderOf(device),
      fixes: siteFixes(cluster, device, 'site'),
    }),
  );
  if (witness === undefined || !settings || !quorum) return [...ofStorages, ...ofDevices];
  const ofWitness = analysisFinding('quorum/witness-site-missing', {
    message: `The file share witness ${witness} has no site, so it counts as surviving the failure of any site.`,
    detail: 'Unless its server is in a third place, set witness_site.',
    place: writtenValueOf(quorum, 'witness'),
    fixes: siteFixes(cluster, settings, 'witness_site'),
  });
  return [...ofStorages, ...ofDevices, ofWitness];
}
