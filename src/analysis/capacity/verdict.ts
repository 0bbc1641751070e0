/** Judges whether the nodes of a design are enough, and whether further virtual machines fit. */
import type { Cluster } from '../../model/cluster';
import { markedComments } from '../../model/stated';
import { servicesOf } from '../failures/services';
import { formatAny } from '../failures/wording';
import { gravestResult, type AskedQuestion, type Result } from '../verdict/evidence';
import { createVerdict, type Verdict } from '../verdict/verdict';
import { unsizedPools } from './drives';
import type { HostsNeeded } from './hosts-needed';
import type { Capacity } from './more-machines';
import { hasTodaysHardware } from './node-counts';
import { buysHardware, type PurchaseOption } from './options';
import { keepsAll } from './purchase';
import { smallestPurchase, type Sizing } from './sizing';
import { tooSmallDisks } from './storage';
import { testedKinds } from './tolerance';
import { isLoadKnown } from './uncounted';

export function isEnoughToday({ limit, shortages }: Sizing): boolean {
  return !limit && shortages.length === 0;
}

export function hasNothingToSize(cluster: Cluster, sizing: Sizing): boolean {
  return servicesOf(cluster).length === 0 && isEnoughToday(sizing);
}

function changesTodaysNodes(option: PurchaseOption): boolean {
  if (option.kind !== 'nothing') return option.kind !== 'equal_nodes';
  return buysHardware(option) || (option.answer.corrections ?? []).length > 0;
}

/** Checks whether the design has less than the answer needs. A design without nodes lacks nothing. */
function isShort(cluster: Cluster, sizing: Sizing): boolean {
  const [option] = sizing.options;
  if (option && changesTodaysNodes(option)) return true;
  const { count = Infinity, built, totals, addedDrives } = smallestPurchase(sizing);
  const have = cluster.nodes.all.length;
  const mustReplace = option !== undefined && have > 0 && !sizing.today && hasTodaysHardware(cluster, sizing.needed);
  const lacksNodes = count > (have || built.nodes.all.length);
  return mustReplace || lacksNodes || tooSmallDisks(built, totals).length + addedDrives.length > 0;
}

function isStorageCounted(cluster: Cluster, { built, totals }: HostsNeeded): boolean {
  return unsizedPools(built, totals).length + markedComments(cluster, 'storage').length === 0;
}

/** If only the margins need more nodes or storage, that is a reservation. */
function resultOfSizing(cluster: Cluster, sizing: Sizing): Result {
  if (hasNothingToSize(cluster, sizing)) return 'nothing_judged';
  const { missedTargets, applicationLosses } = sizing;
  const answer = smallestPurchase(sizing);
  const lacksHardware = !isEnoughToday(sizing) || missedTargets.some(({ metBy }) => metBy === 'hardware');
  const keepsServices = missedTargets.length + applicationLosses.length === 0 && keepsAll(answer);
  const hasReservation = !keepsServices || !isStorageCounted(cluster, answer) || isShort(cluster, sizing);
  const result = gravestResult(lacksHardware, hasReservation);
  // Without the load, only the number of the nodes is known, and not their size.
  return result === 'holds' && !isLoadKnown(cluster) ? 'nothing_judged' : result;
}

export function verdictForSizing(cluster: Cluster, sizing: Sizing, questions: readonly AskedQuestion[]): Verdict {
  const answer = smallestPurchase(sizing);
  const tested = testedKinds(cluster, answer);
  const untestedKinds = answer.kinds.filter((kind) => !tested.includes(kind));
  return createVerdict([cluster], {
    result: resultOfSizing(cluster, sizing),
    kinds: answer.kinds,
    untested: untestedKinds.map((kind) => `the loss of ${formatAny([kind])}`),
    questions,
  });
}

/** No number of further virtual machines is good or bad in itself. */
export function verdictForMoreMachines(cluster: Cluster, { survives }: Capacity): Verdict {
  if (!isLoadKnown(cluster)) return createVerdict([cluster], { result: 'reservation' });
  return createVerdict([cluster], { result: survives ? 'nothing_judged' : 'broken' });
}
