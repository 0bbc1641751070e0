import type { WhyOffline } from '../../analysis/failures/reasons';
import { verdictLetter } from '../../protocol/moves';
import type { MoveVerdict } from '../../protocol/moves';

/** What a cell comes to. */
export type CellKind = 'starts' | 'here' | 'barred' | WhyOffline;

function fails(word: string, reason: string): MoveVerdict {
  return { tone: 'fails', word, sentence: `It does not start there: ${reason}.` };
}

/** The words for everything that can come of a move, in the order of their letters. */
const table: Readonly<Record<CellKind, MoveVerdict>> = {
  starts: { tone: 'starts', word: 'starts', sentence: 'It starts there.' },
  here: { tone: 'here', word: 'is here', sentence: 'This is its owner node at the start.' },
  barred: {
    tone: 'barred',
    word: 'not allowed',
    sentence: 'The node is not a possible owner. This move was not simulated.',
  },
  memory: fails('no memory', 'the node does not have enough free memory'),
  affinity: fails('anti-affinity', 'the node has a group of the same anti-affinity class'),
  no_path: fails('no path', 'the node has no path to a disk it needs'),
  no_network: fails('no network', 'the node does not have its network or virtual switch'),
  too_few_processors: fails('processors', 'the node has too few logical processors'),
  not_possible_owner: fails('not allowed', 'the node is not a possible owner'),
  down: fails('node down', 'the node is down'),
  paused: fails('paused', 'the node is paused'),
  isolated: fails('isolated', 'the node is isolated'),
  quarantined: fails('quarantine', 'the node is in quarantine'),
  threshold: fails('threshold', 'the group has reached its failover threshold'),
  already_tried: fails('failed', 'it failed on every node that could host it'),
  ranked_lower: fails('not placed', 'the cluster chose another node'),
  quorum: fails('no quorum', 'the cluster has no quorum'),
  disk: fails('no disk', 'a disk or file it needs is unavailable'),
  dependency: fails('cannot start', 'a resource it depends on does not come online'),
  no_auto_start: fails('not started', 'its priority is no_auto_start'),
  cut_off: fails('cut off', 'clients cannot reach it there'),
};

const kinds: readonly string[] = Object.keys(table);

/** All verdicts, by their letters. */
export const verdicts: readonly MoveVerdict[] = Object.values(table);

/** The verdict on a cell. */
export function moveVerdict(kind: CellKind): MoveVerdict {
  return table[kind];
}

/** The letter of a verdict. */
export function letterOf(kind: CellKind): string {
  return verdictLetter(kinds.indexOf(kind));
}
