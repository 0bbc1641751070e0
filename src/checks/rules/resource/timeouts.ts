/** The rule `resource/timeouts`, explained in docs/rules/resource/timeouts.md. */

import { writeDuration } from '../../../language/schema/units';
import { ofEach } from '../../../util/arrays';
import type { Resource } from '../../../model/elements';
import { resourcesIn } from '../../queries/elements';
import type { DeclarationRule, Found } from '../../rule';
import { attributeIn } from '../../edits/text';
import { writtenValueOf } from '../../queries/syntax';

type Timeout = 'retry_period_on_failure' | 'restart_period' | 'pending_timeout' | 'deadlock_timeout';

/** Two times. The first must not be longer than the second. */
interface Pair {
  readonly shorter: Timeout;
  readonly longer: Timeout;
  /** The one to report if both are set. */
  readonly blamed: Timeout;
  /** Describes the effect if `shorter` is longer than `longer`. */
  readonly describe: (resource: Resource, shorter: string, longer: string) => string;
}

const pairs: readonly Pair[] = [
  {
    shorter: 'restart_period',
    longer: 'retry_period_on_failure',
    blamed: 'retry_period_on_failure',
    describe: ({ name }, restart, retry) =>
      `The retry_period_on_failure of ${name} (${retry}) must be at least its restart_period (${restart}).`,
  },
  {
    shorter: 'pending_timeout',
    longer: 'deadlock_timeout',
    blamed: 'pending_timeout',
    describe: ({ name }, pending, deadlock) =>
      `The pending_timeout of ${name} (${pending}) never takes effect: its deadlock_timeout (${deadlock}) ends first.`,
  },
];

/** Finds times of a resource that contradict each other. */
export const timeouts: DeclarationRule = {
  code: 'resource/timeouts',
  severity: 'warning',
  about: ['restart_period=', 'retry_period_on_failure=', 'pending_timeout=', 'deadlock_timeout='],
  oncePerPlace: true,
  check: (bound) => ofEach(resourcesIn(bound), (resource) => ofEach(pairs, (pair) => contradiction(resource, pair))),
};

function contradiction(resource: Resource, { shorter, longer, blamed, describe }: Pair): readonly Found[] {
  const { values, block } = resource;
  if (values[shorter] <= values[longer]) return [];
  const written = [blamed, shorter, longer].find((name) => attributeIn(block, name)) ?? blamed;
  return [
    {
      message: describe(resource, writeDuration(values[shorter]), writeDuration(values[longer])),
      place: writtenValueOf(resource, written),
    },
  ];
}
