/** Remedies that add a witness, or move it. The names of the witnesses are placeholders. */
import { withValues } from '../../checks/edits/new-blocks';
import { setQuorum } from '../../checks/edits/quorum';
import { guestSplitOf } from '../../checks/queries/quorum';
import { writeString } from '../../language/tokens';
import { present } from '../../util/arrays';
import { elementsFailedBy } from '../failures/faults';
import { faultsOf, type RemedyKind } from './context';
import { aloneAndTogether, type Remedy } from './remedy';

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
  price: 'That needs a file share that does not fail with the nodes. Enter its name in the design.',
} as const;

/** Adds a file share witness to a cluster without a witness. Unlike a disk witness, it needs no shared storage. */
export const addedWitness: RemedyKind = ({ cluster: { settings, quorum, profile } }) => {
  const { model, witness, price } = shareWitness;
  if (!settings || quorum?.values.witness || !profile.quorumModels.includes(model)) return [];
  const edits = setQuorum({ element: settings, quorum }, model, witness);
  return [{ title: 'Use a file share witness on another server', cost: 'setting', price, series: 'witness', edits }];
};

/** Replaces a witness that fails with something else by a cloud witness or, before 2016, by a share outside all sites. */
export const witnessElsewhere: RemedyKind = (context) => {
  const { cluster, runs } = context;
  const { settings, quorum, profile } = cluster;
  const mayBeLost =
    elementsFailedBy(cluster, faultsOf(context)).hasWitness ||
    runs.some(({ outcome }) => outcome.lost.some(({ why }) => why === 'quorum'));
  if (!settings || !quorum?.values.witness || !mayBeLost) return [];
  const { model, witness, place, price } = profile.quorumModels.includes(cloudWitness.model)
    ? cloudWitness
    : shareWitness;
  const edits = [
    ...setQuorum({ element: settings, quorum }, model, witness),
    ...withValues(settings, { witness_site: undefined }),
  ];
  return [{ title: `Move the witness to ${place}`, cost: 'setting', price, series: 'witness', edits }];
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
