/** Remedies that add a witness, or move it. The names of the witnesses are placeholders. */
import { addBlocks, withValues } from '../../checks/edits/new-blocks';
import { setQuorum } from '../../checks/edits/quorum';
import { UnusedValues } from '../../checks/edits/unused-values';
import { guestSplitOf } from '../../checks/queries/quorum';
import type { Edit } from '../../language/declaration';
import { writeName, writeString } from '../../language/tokens';
import type { Design } from '../../model/design';
import type { ClusterSettings } from '../../model/elements';
import { quorumSetup } from '../../model/quorum';
import { siteOf } from '../../model/sites';
import { isWorkgroup } from '../../model/workgroup';
import { present } from '../../util/arrays';
import { elementsFailedBy } from '../failures/faults';
import { faultsOf, type RemedyKind } from '../fixes/context';
import { aloneAndTogether, type Remedy } from '../fixes/remedy';

const cloudWitness = {
  model: 'node_and_cloud_majority',
  witness: writeString('storageaccount'),
  place: 'the cloud',
  price: 'That needs an Azure storage account that every node reaches by itself. Enter its name in the design.',
} as const;

const shareWitness = {
  model: 'node_and_file_share_majority',
  witness: writeString(String.raw`\\fileserver\witness`),
  place: 'a file share in a third place',
  price: 'That needs a file share that does not fail with the nodes or their site. Enter its name in the design.',
} as const;

type WitnessKind = typeof cloudWitness | typeof shareWitness;

/** Sets the witness. If the design has sites, a share gets one without nodes. */
function setWitness(design: Design, settings: ClusterSettings, kind: WitnessKind): readonly Edit[] {
  const { cluster } = design;
  const { quorum, sites, nodes } = cluster;
  const edits = setQuorum({ element: settings, quorum }, kind.model, kind.witness);
  if (kind === cloudWitness || sites.all.length === 0)
    return [...edits, ...withValues(settings, { witness_site: undefined })];
  const third = sites.all.find(({ key }) => nodes.all.every((node) => siteOf(cluster, node) !== key));
  const label = third?.name ?? new UnusedValues(cluster).name('Elsewhere');
  return [
    ...withValues(settings, { witness_site: writeName(label) }),
    ...edits,
    ...(third ? [] : addBlocks(design, [{ keyword: 'site', label }])),
  ];
}

/** The other changes for a lost quorum, such as on-call duty or a further node, only make up for the lack of a witness. */
const asWitnessRemedy = { cost: 'setting', series: 'witness', isEssential: true } as const;

/** Adds a witness that needs no shared storage: a file share or, without a domain, a cloud witness. */
export const addedWitness: RemedyKind = ({ design, cluster }) => {
  const { settings, profile } = cluster;
  const kind = isWorkgroup(cluster) ? cloudWitness : shareWitness;
  const { model, price } = kind;
  if (!settings || quorumSetup(cluster).witness || !profile.quorumModels.includes(model)) return [];
  const edits = setWitness(design, settings, kind);
  const title = kind === cloudWitness ? 'Use a cloud witness' : 'Use a file share witness on another server';
  return [{ ...asWitnessRemedy, title, price, edits }];
};

/** Replaces a witness that fails with something else by a cloud witness or, before 2016, by a share outside all sites. */
export const witnessElsewhere: RemedyKind = (context) => {
  const { cluster, runs } = context;
  const { settings, profile } = cluster;
  const mayBeLost =
    elementsFailedBy(cluster, faultsOf(context)).hasWitness ||
    runs.some(({ outcome }) => outcome.lost.some(({ why }) => why === 'quorum'));
  if (!settings || !quorumSetup(cluster).witness || !mayBeLost) return [];
  const kind = profile.quorumModels.includes(cloudWitness.model) ? cloudWitness : shareWitness;
  const { place, price } = kind;
  const edits = setWitness(context.design, settings, kind);
  return [{ ...asWitnessRemedy, title: `Move the witness to ${place}`, price, edits }];
};

/** Adds a file share witness to each guest cluster that lost its majority when one host failed. */
export const guestWitnesses: RemedyKind = ({ cluster, runs }) => {
  const { model, witness, price } = shareWitness;
  const subjects = runs.flatMap(({ run }) => run.outages.map(({ subject }) => subject));
  const changes = cluster.guestClusters.all
    .filter((guest) => subjects.some(({ kind, name }) => kind === 'guest_cluster' && name === guest.name))
    .flatMap((guest) =>
      present(guestSplitOf(cluster, guest)).map(({ scope }): Remedy => ({
        title: `Use a file share witness on another server for ${guest.name}`,
        cost: 'setting',
        price,
        edits: setQuorum(scope, model, witness),
      })),
    );
  return aloneAndTogether('guest witness', changes);
};
