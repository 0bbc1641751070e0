/** The formats of virtual hard disk files, with their limits. */

import { sizeUnits } from '../language/schema/units';
import type { Version } from '../language/schema/version';
import { sources, type Source } from '../language/sources';

const { GB, TB } = sizeUnits;

/** A format of virtual hard disk files. Sizes in bytes. */
interface DiskFormat {
  /** File extension in lower case, with its dot. */
  readonly extension: string;
  readonly name: string;
  /** First release that supports the format. */
  readonly since: Version;
  /** Maximum recommended size. Sources differ on whether larger disks can be created. */
  readonly recommendedMax: number;
  /** Maximum size that can be created. */
  readonly largest: number;
  readonly source: Source;
}

/** The formats by file extension. */
export const diskFormats: readonly DiskFormat[] = [
  {
    extension: '.vhd',
    name: 'VHD',
    since: '2008',
    recommendedMax: 2040 * GB,
    largest: 2048 * GB,
    source: sources.hyperVLimits,
  },
  {
    extension: '.vhdx',
    name: 'VHDX',
    since: '2012',
    recommendedMax: 64 * TB,
    largest: 64 * TB,
    source: sources.hyperVLimits,
  },
  {
    extension: '.vhds',
    name: 'VHD Set',
    since: '2016',
    recommendedMax: 64 * TB,
    largest: 64 * TB,
    source: sources.hyperVLimits,
  },
];

/** Returns the format for a path; undefined for other files. */
export function diskFormatOf(path: string): DiskFormat | undefined {
  const own = path.slice(path.lastIndexOf('.')).toLowerCase();
  return diskFormats.find(({ extension }) => extension === own);
}
