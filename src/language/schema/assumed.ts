/** The attribute `assumed`, with which an import marks the values that its input did not contain. */
import type { FieldSchema } from './types';

export const assumedAttribute = {
  label: 'Assumed by the import',
  type: 'strings',
  need: 'none',
  unknownIfAbsent: false,
  doc: 'Attributes, or "name", that an import has made up because its input lacks them. Scripts do not apply them. Remove the entry when you have checked the value.',
} as const satisfies FieldSchema;
