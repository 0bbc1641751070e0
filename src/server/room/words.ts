import { reasons } from '../../analysis/failures/reasons';
import type { TestedRemedy } from '../../analysis/remedies/remedies';
import type { RoomAfter } from '../../analysis/room-after';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, VirtualMachine } from '../../model/elements';
import { bytesPerMb, sayMemory } from '../../model/memory';
import { countOf, someOf } from '../../model/words';
import type { RoomView, RoomWay } from '../../protocol/room';
import { costWords } from '../result/saving';

/** Maximum number of virtual machines to list. The rest is only counted. */
const mostListed = 8;

type Verdict = RoomView['verdict'];

function memoryOf({ values }: VirtualMachine): string {
  return values.memory === undefined ? '' : sayMemory(values.memory / bytesPerMb);
}

/**
 * Memory that the largest of these virtual machines needs on a node. This can be more than its guest operating system
 * sees.
 */
function needOf({ largest }: RoomAfter): string {
  return sayMemory(largest?.needsMb ?? 0);
}

function nameOf({ largest }: RoomAfter): string {
  return largest?.machine.name ?? '';
}

function mostFree({ free }: RoomAfter): string {
  return sayMemory(Math.max(0, ...free.map(({ mb }) => mb)));
}

type Say = (room: RoomAfter, cluster: Cluster, failed: ClusterNode) => Verdict;

const says: Readonly<Record<RoomAfter['verdict'], Say>> = {
  enough: (room, _, { name }) => ({
    good: true,
    title: 'Enough memory for all',
    sentence:
      room.rescued.length === 0
        ? `No running virtual machine depends on ${name}.`
        : `${someOf(room.rescued.map((machine) => machine.name))} ${room.rescued.length === 1 ? 'runs' : 'run'} again on other nodes. The most free memory on one node is then ${mostFree(room)}.`,
    code: null,
  }),
  policy: (room, { version }) => ({
    good: false,
    title: 'Enough memory, but placement fails',
    sentence: `The nodes could host all groups, but Windows Server ${version} places groups one by one: no node has ${needOf(room)} of free memory left for ${nameOf(room)}.`,
    code: 'capacity/rule-misses-placement',
  }),
  split: (room) => ({
    good: false,
    title: 'Enough free memory in total, but not on one node',
    sentence: `${sayMemory(room.freeInAllMb)} are free in total, but no node has the ${needOf(room)} that ${nameOf(room)} needs: the most free memory on one node is ${mostFree(room)}.`,
    code: 'capacity/not-tolerant',
  }),
  barred: (room) => ({
    good: false,
    title: 'Enough free memory, but not on an allowed node',
    sentence: `${someOf(room.barred.map((node) => node.name))} ${room.barred.length === 1 ? 'has' : 'have'} the ${needOf(room)} that ${nameOf(room)} needs, but cannot host it: check possible owners, paths to its disks and anti-affinity.`,
    code: 'capacity/not-tolerant',
  }),
  short: (room) => ({
    good: false,
    title: 'Not enough free memory',
    sentence: `${nameOf(room)} needs ${needOf(room)}, but only ${sayMemory(room.freeInAllMb)} are free in total.`,
    code: 'capacity/not-tolerant',
  }),
  other: () => ({
    good: false,
    title: 'Memory is not the cause',
    sentence: 'More memory would not help these virtual machines.',
    code: null,
  }),
  stopped: (_, __, { name }) => ({
    good: false,
    title: 'The cluster stops',
    sentence: `Without ${name} the remaining nodes have no quorum and stop all their groups.`,
    code: null,
  }),
};

const without: Readonly<Record<RoomAfter['verdict'], readonly [one: string, many: string]>> = {
  ...{ enough: ['has enough memory', 'have enough memory'], policy: ['is not placed', 'are not placed'] },
  ...{ split: ['lacks memory', 'lack memory'], barred: ['has no node', 'have no node'] },
  ...{ short: ['lacks memory', 'lack memory'], other: ['does not run', 'do not run'] },
  stopped: ['does not run', 'do not run'],
};

function subtitleOf({ verdict, ran, stranded }: RoomAfter): string {
  if (ran.length === 0) return 'No VM runs';
  if (stranded.length === 0) return ran.length === 1 ? 'The only VM runs' : `All ${String(ran.length)} VMs run`;
  const [one, many] = without[verdict];
  return `${String(stranded.length)} of ${countOf(ran.length, 'VM')} ${stranded.length === 1 ? one : many}`;
}

/** Describes the free memory after the failure of a node. */
export function roomView(cluster: Cluster, failed: ClusterNode, room: RoomAfter): RoomView {
  return {
    failed: failed.name,
    title: `After ${failed.name} fails`,
    subtitle: subtitleOf(room),
    stranded: room.stranded.slice(0, mostListed).map(({ machine, why }) => ({
      name: machine.name,
      memory: memoryOf(machine),
      why: reasons[why],
    })),
    unlisted: Math.max(0, room.stranded.length - mostListed),
    free: room.free.map(({ node, mb }) => ({ node: node.name, memory: sayMemory(mb) })),
    freeInAll: sayMemory(room.freeInAllMb),
    verdict: says[room.verdict](room, cluster, failed),
  };
}

/** Describes a change that frees enough memory. */
export function roomWay({ remedy }: TestedRemedy): RoomWay {
  return { title: remedy.title, sentence: 'All virtual machines then run again.', cost: costWords(remedy) };
}
