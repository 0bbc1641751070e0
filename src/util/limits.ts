/** The limits on what the product reads. docs/limits.md states them. */

const megabyte = 1024 ** 2;

/** Maximum size of a design or a saved trace, and the reason for it. */
export const fileLimits = {
  bytes: 32 * megabyte,
  shown: '32 MB',
  why: 'a design of 8,000 virtual machines takes 5 MB',
} as const;

/** The limits of an import. An export of 8,000 virtual machines takes about 40 MB. */
export const importLimits = {
  fileBytes: 64 * megabyte,
  /** All files together, or one archive when it is unpacked. */
  totalBytes: 256 * megabyte,
  filesInFolder: 10_000,
  filesInArchive: 2000,
  /** Rows of a table, and virtual machines in all files. */
  rows: 100_000,
  /** Virtual machines of the imported design. Windows Server allows 8,000 in a cluster, but a plan can be for several clusters. */
  machinesInDesign: 50_000,
} as const;
