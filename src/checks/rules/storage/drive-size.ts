/** Finds drive sizes that were copied from a label. Labels count in powers of 1000, and designs in powers of 1024. */
import { standardText } from '../../../language/spelling/edits';
import { blocksIn } from '../../../model/bind/element';
import { attributeIn, type BlockAt } from '../../edits/text';
import { sizeBehindLabel } from '../../queries/drive-labels';
import type { DeclarationRule, Found } from '../../rule';

export const driveSize: DeclarationRule = {
  code: 'storage/drive-size',
  severity: 'warning',
  about: ['drive_size='],
  check: ({ declaration }) =>
    declaration.blocks
      .flatMap((block) => (block.keyword.text === 'defaults' ? blocksIn(block) : [block]))
      .filter(({ keyword }) => keyword.text === 'storage')
      .flatMap((block) => copiedLabel({ block, declaration })),
};

function copiedLabel({ block, declaration }: BlockAt): readonly Found[] {
  const span = attributeIn(block, 'drive_size')?.value?.span;
  const written = span ? standardText(declaration, span) : '';
  const actual = sizeBehindLabel(written);
  if (!span || actual === undefined) return [];
  const place = { declaration, span };
  return [
    {
      message: `A drive with ${written} on its label has only ${actual}.`,
      detail: 'Labels count in powers of 1000, and designs in powers of 1024.',
      place,
      fixes: [
        { title: `Use ${actual} (${written} on the label)`, preferred: true, edits: [{ place, newText: actual }] },
      ],
    },
  ];
}
