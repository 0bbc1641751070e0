/** The sizes on the labels of drives, which count in powers of 1000. */

import { sizeUnits } from '../../language/schema/units';
import { sizeOfLabel } from '../../model/pool-space';

/** Capacities of server drives in GB, as on their labels. Whole TB are not listed, because they can be meant as written. */
const labelsGb = [
  400, 480, 800, 960, 1200, 1600, 1800, 1920, 2400, 3200, 3840, 6400, 7680, 12_800, 15_360, 30_720, 61_440,
];

/** Returns `3576GB` for `3.84TB`; undefined for a size that no label has. `withWholeTb`: `4TB` is a label, too. */
export function sizeBehindLabel(written: string, withWholeTb = false): string | undefined {
  const [, number, unit] = /^([\d.]+)\s*([GT])B$/i.exec(written) ?? [];
  const labelGb = Math.round(Number(number) * (unit?.toUpperCase() === 'T' ? 1000 : 1));
  const isLabel = labelsGb.includes(labelGb) || (withWholeTb && labelGb % 1000 === 0);
  return isLabel ? `${sizeOfLabel(labelGb / 1000) / sizeUnits.GB}GB` : undefined;
}

/** Returns the bytes of a drive whose label was read as a binary size; undefined for a size that no label has. */
export function realSizeOf(bytes: number): number | undefined {
  const labelGb = labelsGb.find(
    (gb) => bytes === gb * sizeUnits.GB || Math.abs(bytes - (gb / 1000) * sizeUnits.TB) < sizeUnits.MB,
  );
  return labelGb && sizeOfLabel(labelGb / 1000);
}
