/** Shortens the slowest tables of cases in a plain `npm test`. Any other run of the tests tries all cases. */

const isQuick = process.env['HACLUSTER_QUICK'] === '1';

/** Returns all cases, or in a quick run the first of every eight. */
export function sampleOf<Case>(cases: readonly Case[]): readonly Case[] {
  return isQuick ? cases.filter((_, index) => index % 8 === 0) : cases;
}
