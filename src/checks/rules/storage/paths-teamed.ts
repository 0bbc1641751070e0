/** The rule `storage/paths-teamed`, explained in docs/rules/storage/paths-teamed.md. */

import { storagePaths } from '../../../model/cabling';
import { pathNetworksOf } from '../../../model/networks';
import { formatSomeNames } from '../../phrases';
import { elementsIn } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule } from '../../rule';

/** Finds a team of adapters that carries nothing but the networks of a storage. A converged team is supported. */
export const pathsTeamed: DeclarationRule = {
  code: 'storage/paths-teamed',
  severity: 'info',
  about: ['storage'],
  oncePerPlace: true,
  check: (bound, { cluster }) =>
    elementsIn(bound, 'storage')
      .filter(({ values }) => values.kind === 'iscsi' || values.kind === 'fibre_channel')
      .flatMap((storage) => {
        const keys = new Set(pathNetworksOf(storage).map(({ key }) => key));
        const [team] = cluster.nodes.all
          .map((node) =>
            storagePaths(node, storage).filter(
              ({ values: { networks = [] } }) => networks.length > 1 && networks.every(({ key }) => keys.has(key)),
            ),
          )
          .filter(({ length }) => length > 1);
        const place = team?.[0]?.values.networks?.[1]?.place;
        if (!place) return [];
        return {
          message: `${formatSomeNames(team)} are a team, because each carries several networks of ${storage.name}.`,
          detail: 'Give each adapter one of the networks, so that multipath I/O has independent paths.',
          place,
          related: [{ place: writtenValueOf(storage, 'networks'), message: `${storage.name} lists them here.` }],
        };
      }),
};
