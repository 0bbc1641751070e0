import type { Declared } from '../../analysis/scenarios';
import type { Cluster } from '../../model/cluster';
import { formatState } from '../../model/words';
import type { StateTone } from '../../protocol/line-states';
import { observedState } from '../../run/observed';
import type { ClusterState } from '../../run/state';
import { freeMemory } from '../../run/subjects';
import type { StateProperty } from '../../run/trace';
import { describeFreeMemory } from '../features/memory';

/** The state of an element, shown at the end of its line. */
export interface StateWords {
  readonly text: string;
  readonly tone: StateTone;
}

/** States that mean healthy or in transition. In all other states, the element is out of service. */
const tones: Readonly<Record<string, StateTone>> = {
  up: 'well',
  online: 'well',
  running: 'well',
  joining: 'changing',
  paused: 'changing',
  pending: 'changing',
  online_pending: 'changing',
  offline_pending: 'changing',
  partial_online: 'changing',
  starting: 'changing',
};

/**
 * Returns a function that describes the state of an element. It returns undefined if the run has no state for the
 * element. Free memory is only computed if a node is requested.
 */
export function stateWords(cluster: Cluster, state: ClusterState): (one: Declared) => StateWords | undefined {
  let free: ReadonlyMap<string, number> | undefined;
  return ({ subject }) => {
    const { kind, name } = subject;
    const word = (property: StateProperty): string | undefined => {
      const value = state.get(kind, name, property);
      return value === null || value === '' ? undefined : String(value);
    };
    const now = observedState(cluster, state, subject);
    if (now === undefined) return undefined;
    const place = kind === 'resource' ? word('on') : word('owner');
    const votes = kind === 'cluster' || kind === 'guest_cluster' ? word('present') : undefined;
    if (kind === 'node') free ??= freeMemory(cluster, state);
    const node = kind === 'node' && now !== 'down' ? cluster.nodes.get(name.toLowerCase()) : undefined;
    const left = node?.values.memory === undefined ? undefined : free?.get(node.key);
    const parts = [
      place === undefined ? formatState(now) : `${formatState(now)} on ${place}`,
      word('status') === now ? undefined : word('status'),
      votes === undefined ? undefined : `${votes} of ${word('votes') ?? '0'} votes, ${word('needed') ?? '0'} needed`,
      left === undefined ? undefined : describeFreeMemory(left),
    ];
    return { text: parts.flatMap((part) => (part ? [formatState(part)] : [])).join(' · '), tone: tones[now] ?? 'out' };
  };
}
