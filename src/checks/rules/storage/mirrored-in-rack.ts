/** Finds storages that are declared as both in one rack and mirrored between several. */
import type { Storage } from '../../../model/elements';
import { removeValues } from '../../edits/value-fixes';
import { elementsIn } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

export const mirroredInRack: DeclarationRule = {
  code: 'storage/mirrored-in-rack',
  severity: 'error',
  about: ['storage'],
  check: (declaration) => elementsIn(declaration, 'storage').flatMap(contradiction),
};

function contradiction(storage: Storage): readonly Found[] {
  const { mirrored, rack } = storage.values;
  if (!mirrored || !rack) return [];
  return [
    {
      message: `Storage ${storage.name} cannot be both mirrored and in rack ${rack.name}.`,
      detail: 'A mirrored storage is in several racks. Remove rack or mirrored.',
      place: writtenValueOf(storage, 'mirrored'),
      fixes: [...removeValues(storage, ['rack']), ...removeValues(storage, ['mirrored'])],
    },
  ];
}
