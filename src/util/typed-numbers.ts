/** Reads numbers as people type them into forms and pages, with a decimal point or a decimal comma. */

interface Refusal {
  readonly refused: string;
}

/** Depending on the country, 1.500 and 1,500 are one and a half or fifteen hundred. */
const ambiguous = /(?<!\d)[1-9]\d{0,2}[.,]\d{3}(?!\d)/;

/** Fields show milliseconds as `1.234 s`. */
const milliseconds = /(?<!\d)[1-5]?\d\.\d\d[1-9] s$/;

/** Replaces decimal commas with points. Refuses a sign that can also separate thousands. */
export function withDecimalPoints(typed: string): string | Refusal {
  if (ambiguous.test(typed.replace(milliseconds, '')))
    return { refused: 'Type the number without a separator for thousands, and with at most two decimals.' };
  return typed.replaceAll(',', '.');
}

/** Reads a number, which `unit` may follow. Returns undefined for any other text. */
export function readNumber(typed: string, unit: string): number | Refusal | undefined {
  const text = withDecimalPoints(typed.trim());
  if (typeof text !== 'string') return text;
  const [, number, typedUnit = ''] = /^(-?(?:\d+\.?\d*|\.\d+))\s*(\D*)$/.exec(text) ?? [];
  const isInUnit = typedUnit === '' || typedUnit.toLowerCase() === unit.toLowerCase();
  return number !== undefined && isInUnit ? Number(number) : undefined;
}
