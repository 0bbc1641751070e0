/** Changes for a failover that waits because the witness or the last domain controller is lost with a site. */
import { addBlocks, inLineBreaksOf, withValues } from '../../checks/edits/new-blocks';
import { setQuorum } from '../../checks/edits/quorum';
import { addToList, attributeIn } from '../../checks/edits/text';
import { UnusedValues } from '../../checks/edits/unused-values';
import { writeName, writeString } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import { areNeedsMet, needsOfDomain } from '../../model/needs/needs';
import { siteOf } from '../../model/sites';
import { elementsFailedBy, type Fault } from '../failures/faults';
import type { Remedy } from '../remedies/remedy';

/** The names of the witnesses are placeholders. */
const cloudWitness = {
  model: 'node_and_cloud_majority',
  witness: 'storageaccount',
  place: 'the cloud',
  price: 'That needs an Azure storage account, which each site reaches by itself.',
} as const;

const shareWitness = {
  model: 'node_and_file_share_majority',
  witness: String.raw`\\fileserver\witness`,
  place: 'a third site',
  price: 'That needs a file share there, which each site reaches by itself.',
} as const;

/** Replaces a witness that is lost with a site by a cloud witness or, before 2016, by a share outside all sites. */
export function witnessElsewhere(cluster: Cluster, fault: Fault | undefined): readonly Remedy[] {
  const { settings, quorum, profile } = cluster;
  if (!settings || fault?.kind !== 'site' || !elementsFailedBy(cluster, [fault]).hasWitness) return [];
  const { model, witness, place, price } = profile.quorumModels.includes(cloudWitness.model)
    ? cloudWitness
    : shareWitness;
  const edits = [
    ...setQuorum({ element: settings, quorum }, model, writeString(witness)),
    ...withValues(settings, { witness_site: undefined }),
  ];
  return [{ title: `Move the witness from ${fault.name} to ${place}`, line: undefined, cost: 'setting', price, edits }];
}

/** Adds a domain controller to another site with nodes, if none is left after the loss of a site. */
export function addedControllers(design: Design, fault: Fault | undefined): readonly Remedy[] {
  const { cluster } = design;
  const { settings, sites, nodes } = cluster;
  const list = settings && attributeIn(settings.block, 'domain_controllers')?.value;
  if (!settings || list?.kind !== 'list' || fault?.kind !== 'site') return [];
  if (areNeedsMet(cluster, needsOfDomain(cluster), (element) => element === sites.get(fault.key))) return [];
  const name = new UnusedValues(cluster).name('DC');
  return sites.all
    .filter(({ key }) => key !== fault.key && nodes.all.some((node) => siteOf(cluster, node) === key))
    .map((site) => ({
      title: `Add a domain controller in ${site.name}`,
      line: undefined,
      cost: 'hardware',
      price: 'That needs a server outside the cluster.',
      series: 'domain',
      edits: inLineBreaksOf(design, [
        addToList(settings.declaration, list, [name]),
        ...addBlocks(design, [{ keyword: 'server', label: name, attributes: { site: writeName(site.name) } }]),
      ]),
    }));
}
