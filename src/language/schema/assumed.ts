/** The attribute `assumed`, with which an import marks the values that its input did not contain. */
import type { FieldSchema } from './types';

export const assumedAttribute = {
  label: 'Assumed by the import',
  type: 'strings',
  need: 'none',
  unknownIfAbsent: false,
  doc: 'Attributes whose values an import has made up. The entry "name" stands for the name of the element. Exported scripts do not apply these values. Remove an entry when you have checked its value.',
} as const satisfies FieldSchema;
