/** The rule `quorum/disk-only`, explained in docs/rules/quorum/disk-only.md. */

import { modelPlace, quorumsIn } from '../../queries/quorum';
import type { DeclarationRule } from '../../rule';

/** Finds clusters that depend on a single disk. */
export const diskOnly: DeclarationRule = {
  code: 'quorum/disk-only',
  severity: 'warning',
  about: ['cluster', 'guest_cluster'],
  check: (bound, { cluster }) =>
    quorumsIn(bound, cluster)
      .filter(({ model }) => model === 'disk_only')
      .map((scope) => {
        const disk = scope.quorum?.values.witness?.text ?? 'its disk';
        return {
          message: `With disk_only, ${disk} is a single point of failure: if it fails, ${scope.element.name} stops.`,
          place: modelPlace(scope),
        };
      }),
};
