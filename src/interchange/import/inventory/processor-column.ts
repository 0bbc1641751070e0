/** Finds the processors of virtual machines in a column whose name is not known. */
import { cellText, type Column, type InventorySheet } from './sheets';

const aboutProcessors = /cpu|pro[cz]es+(?:or|eur|ador)|procs?$|^v?proc(?!e)|(?<!s)core|kerne?$/;

/** Load, speed, scheduling, hardware and prices. */
const otherFigures =
  /%|pct|cent|us[aeo]|util|load|last|charge|carga|avg|average|mean|peak|min|p9|demand|ready|wait|stop|idle|free|time|hz|speed|freq|share|weight|unit|prio|limit|cap|reserv|ratio|overall|entitle|hot|affinity|compat|numa|host|phys|pcpu|node|esx|cluster|gen|model|type|per|\/|cost|price|licen/i;

const maxUsualCount = 128;

/** Counts of processors are small whole numbers, and most are 1 or even. */
function hasCounts({ sheet }: InventorySheet, { index }: Column): boolean {
  const counts = sheet.rows.flatMap((row) => cellText(row[index]) || []).map(Number);
  const usual = counts.filter((count) => count === 1 || (count > 0 && count <= maxUsualCount && count % 2 === 0));
  return counts.every(Number.isInteger) && usual.length > (counts.length * 2) / 3;
}

/** Returns the only one of some columns whose header and cells fit a count of processors. */
export function processorColumn(list: InventorySheet, candidates: readonly Column[]): Column | undefined {
  const [column, other] = candidates.filter(
    (one) =>
      !one.unit &&
      aboutProcessors.test(one.key) &&
      !otherFigures.test(one.title.replace(/cpus/i, '')) &&
      hasCounts(list, one),
  );
  return other ? undefined : column;
}
