/** The rule `resource/type-misspelled`, explained in docs/rules/resource/type-misspelled.md. */

import { resourceBlocks } from '../../../language/schema/resource';
import { writeString } from '../../../language/tokens';
import { otherResourceTypes } from '../../../model/required-providers';
import { ofEach } from '../../../util/arrays';
import { correctedSpelling } from '../../../util/text';
import { setValueOf } from '../../edits/value-fixes';
import { blockStating, resourcesIn } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule } from '../../rule';

const knownTypes = [
  ...Object.values(resourceBlocks).flatMap((block) => ('property' in block ? block.property : [])),
  ...otherResourceTypes,
];

/** Leaves out the vendor, a year, spaces and punctuation: `MS SQL-Server 2019` becomes `sqlserver`. */
function essentialLetters(type: string): string {
  return type.toLowerCase().replaceAll(/^(?:microsoft|ms)|\d{4}|[\s._-]/g, '');
}

const typesByLetters = new Map(knownTypes.map((type) => [essentialLetters(type), type]));

/** By their essential letters, so `MSSQL` is `sql`. They are too short to correct their spelling. */
const abbreviations: ReadonlyMap<string, (typeof otherResourceTypes)[number]> = new Map([
  ['sql', 'SQL Server'],
  ['sqlfci', 'SQL Server'],
  ['sqlagent', 'SQL Server Agent'],
  ['dtc', 'Distributed Transaction Coordinator'],
  ['dnn', 'Distributed Network Name'],
  ['sofs', 'Scale Out File Server'],
]);

/** Finds resource types that are nearly a known one. Any other type can be that of third-party software. */
export const typeMisspelled: DeclarationRule = {
  code: 'resource/type-misspelled',
  severity: 'warning',
  about: ['resource'],
  oncePerPlace: true,
  check: (bound) =>
    ofEach(resourcesIn(bound), (resource) => {
      const type = resource.kind === 'resource' ? resource.values.type : undefined;
      if (type === undefined) return [];
      const letters = essentialLetters(type);
      const meant =
        typesByLetters.get(letters) ??
        abbreviations.get(letters) ??
        typesByLetters.get(correctedSpelling(letters, [...typesByLetters.keys()]) ?? '');
      if (meant === undefined || meant.toLowerCase() === type.toLowerCase()) return [];
      const source = blockStating(bound, resource, 'type') ?? resource;
      return [
        {
          message: `"${type}" is not a known resource type. Did you mean "${meant}"?`,
          detail: 'Checks, simulations and scripts only recognize the exact name.',
          place: writtenValueOf(source, 'type'),
          fixes: [setValueOf(source, 'type', writeString(meant))],
        },
      ];
    }),
};
