/** The free texts of a design. They are only shown, and change no result. */
import type { FieldSchema } from './types';

const freeText = { type: 'string', section: 'Documentation', unknownIfAbsent: false } as const;

export const descriptionAttribute = {
  ...freeText,
  label: 'Description',
  doc: 'Free text for hovers and the report.',
} as const satisfies FieldSchema;

/** Those of the cluster. */
export const documentationAttributes = {
  customer: {
    ...freeText,
    label: 'Customer',
    doc: 'Who the design is for. The name is shown on the first page of the report.',
  },
  author: {
    ...freeText,
    label: 'Author',
    doc: 'Who made the design. The name is shown on the first page of the report.',
  },
  description: descriptionAttribute,
} as const satisfies Readonly<Record<string, FieldSchema>>;

export function isDocumentation(attribute: string): boolean {
  return Object.hasOwn(documentationAttributes, attribute);
}
