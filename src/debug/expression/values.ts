import { formatDuration } from '../../model/duration';
import { bytesPerMb, formatMemory } from '../../model/memory';
import { formatState } from '../../model/words';
import type { Subject } from '../../run/trace';

/**
 * The value of an expression. If several elements have the same name, the value contains all of them, the most likely
 * one first.
 */
export type ExpressionValue =
  | { readonly kind: 'thing'; readonly subjects: readonly Subject[] }
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'number'; readonly value: number; readonly unit: 'memory' | 'time' | undefined }
  | { readonly kind: 'boolean'; readonly value: boolean }
  | { readonly kind: 'none' };

export function textValue(text: string): ExpressionValue {
  return { kind: 'text', text };
}

/** Creates the value for an amount of memory, in bytes. */
export function memoryValue(bytes: number): ExpressionValue {
  return { kind: 'number', value: bytes, unit: 'memory' };
}

function formatNumericValue(value: number, unit: 'memory' | 'time' | undefined): string {
  if (unit === 'memory') return formatMemory(value / bytesPerMb);
  return unit === 'time' ? formatDuration(value) : String(value);
}

/** Formats a value for display. Elements are shown by name. */
export function formatValue(value: ExpressionValue): string {
  switch (value.kind) {
    case 'thing':
      return value.subjects[0]?.name ?? 'none';
    case 'text':
      return value.text === '' ? 'none' : formatState(value.text);
    case 'number':
      return formatNumericValue(value.value, value.unit);
    case 'boolean':
      return String(value.value);
    case 'none':
      return 'none';
  }
}

/** Returns the text for comparing values. It ignores case, and `none` equals an empty text. */
export function valueText(value: ExpressionValue): string {
  switch (value.kind) {
    case 'thing':
      return value.subjects[0]?.name.toLowerCase() ?? '';
    case 'text':
      return value.text.toLowerCase();
    case 'number':
    case 'boolean':
      return String(value.value);
    case 'none':
      return '';
  }
}
