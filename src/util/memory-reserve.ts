/** The memory that a node should keep for itself. It is here because the templates of new designs need it as well as the model. */

/** The share that ODIN, the sizer for Azure Local, keeps. */
const share = 0.08;

const minimumGb = 4;

/** An idle node of Azure Local was measured at 11.9 GB. */
const minimumWithPoolGb = 16;

/** Returns a realistic `memory_reserve` in whole GB. A node that is too small for the minimum keeps a part of its memory instead. */
export function recommendedReserveGb(memoryGb: number, hasPool: boolean): number {
  const minimum = hasPool ? Math.min(minimumWithPoolGb, (memoryGb * 3) / 4) : Math.min(minimumGb, memoryGb / 4);
  return Math.ceil(Math.max(memoryGb * share, minimum));
}
