/**
 * The comments that have a meaning. Code that reads a comment must take its pattern from here, because an edit of any
 * other comment starts no simulation.
 */

import type { Comment } from './declaration';

/** Code that reads a comment takes its pattern from here. */
export const commentPatterns = {
  suppression: /^(?:#|\/\/|\/\*)[ \t]*hacluster-disable(-next-line)?(?![\w-])/,
  assumed: /^(?:#|\/\/)\s*assumed\b:?\s*(.*)/,
  assumedRate: /\bassumed: (mtbf)\b/,
  leftOut: /^(?:#|\/\/)\s*left out:\s*(\S.*)/,
  leftOutRestriction: /^(?:#|\/\/)\s*left out:\s*(restriction|unknown):\s*(\S.*?)\.?\s*$/,
  unknownWitness: /^# witness: not in the input \((.*)\)$/,
  knownToFail: /^(?:#|\/\/)\s*fails until\b/,
} as const;

export function hasMeaning({ text }: Pick<Comment, 'text'>): boolean {
  return Object.values(commentPatterns).some((pattern) => pattern.test(text));
}
