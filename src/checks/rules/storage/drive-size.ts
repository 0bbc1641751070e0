/** Finds drive sizes that were copied from a label. Labels count in powers of 1000, and designs in powers of 1024. */
import { sizeUnits } from '../../../language/schema/units';
import type { Storage } from '../../../model/elements';
import { sizeOfLabel } from '../../../model/pool-space';
import { attributeIn } from '../../edits/text';
import { elementsIn } from '../../queries/elements';
import type { DeclarationRule, Found } from '../../rule';

export const driveSize: DeclarationRule = {
  code: 'storage/drive-size',
  severity: 'hint',
  about: ['drive_size='],
  check: (declaration) => elementsIn(declaration, 'storage').flatMap(copiedLabel),
};

/** Capacities of server drives in GB, as on their labels. Whole TB are not listed, because they can be meant as written. */
const labelsGb = [
  400, 480, 800, 960, 1200, 1600, 1800, 1920, 2400, 3200, 3840, 6400, 7680, 12_800, 15_360, 30_720, 61_440,
];

function copiedLabel({ block, declaration }: Storage): readonly Found[] {
  const span = attributeIn(block, 'drive_size')?.value?.span;
  const written = span ? declaration.text.slice(span.start, span.end) : '';
  const [, number, unit] = /^([\d.]+)\s*([GT])B$/i.exec(written) ?? [];
  const labelGb = Math.round(Number(number) * (unit?.toUpperCase() === 'T' ? 1000 : 1));
  if (!span || !labelsGb.includes(labelGb)) return [];
  const actual = `${sizeOfLabel(labelGb / 1000) / sizeUnits.GB}GB`;
  const place = { declaration, span };
  return [
    {
      message: `A drive with ${written} on its label has only ${actual}.`,
      detail: 'Labels count in powers of 1000, and designs in powers of 1024.',
      place,
      fixes: [{ title: `Use ${actual}`, preferred: false, edits: [{ place, newText: actual }] }],
    },
  ];
}
