/** Limits on the size of input, which the manual states. */

/** Maximum size of files, and the reason for it. */
export const fileLimits = {
  bytes: 32 * 1024 ** 2,
  shown: '32 MB',
  why: 'a design of 8,000 virtual machines takes 5 MB',
} as const;
