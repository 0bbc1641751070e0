/** Number of runs of each property; undefined by default. */
const setting = process.env['HACLUSTER_PROPERTY_RUNS'];

/** Returns how often to try a property: `usual`, or the value of HACLUSTER_PROPERTY_RUNS (see CONTRIBUTING.md). */
export function propertyRuns(usual: number): number {
  if (setting === undefined) return usual;
  const runs = Number(setting);
  if (!Number.isInteger(runs) || runs < 1) throw new Error(`HACLUSTER_PROPERTY_RUNS is no number of runs: ${setting}`);
  return runs;
}

/** Whether properties try their usual cases. Only those are known to cover every kind: others may miss one by chance. */
export const hasFixedCases = setting === undefined && Number(process.env['HACLUSTER_SEED'] ?? 1) === 1;
