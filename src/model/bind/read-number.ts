/** Reads numbers, sizes, durations, speeds and percentages, and offers fixes for a missing or misspelled unit. */
import type { AttributeSchema } from '../../language/schema/types';
import {
  bytesOf,
  durationUnits,
  joinedDuration,
  sizeUnits,
  likelyUnit,
  megabitsOf,
  millisecondsOf,
  writeDuration,
  writeSize,
  writeSpeed,
  speedsOf,
} from '../../language/schema/units';
import type { Value } from '../../language/tree';
import { distinct } from '../../util/arrays';
import { countOf, formatList } from '../../util/text';
import { foreignTimes } from './foreign-times';
import { isRange, readingsOf } from './readings';
import type { Reporter } from './report';
import { noFigure } from './windows-units';

type NumberSchema = Extract<
  AttributeSchema,
  { readonly type: 'integer' | 'number' | 'size' | 'duration' | 'speed' | 'percentage' }
>;

/** The format of each kind of number, with its description for messages. The most common unit comes first. */
const forms = {
  integer: { what: 'a whole number', example: '4', factor: () => undefined, units: [] as string[] },
  number: { what: 'a number', example: '4', factor: () => undefined, units: [] as string[] },
  size: { what: 'a size such as 32GB', example: '32GB', factor: bytesOf, units: ['GB', 'TB', 'MB', 'KB'] },
  duration: { what: 'a time such as 30s', example: '30s', factor: millisecondsOf, units: ['s', 'm', 'h', 'd', 'ms'] },
  speed: { what: 'a speed such as 10Gbps', example: '10Gbps', factor: megabitsOf, units: ['Gbps', 'Mbps'] },
  percentage: { what: 'a percentage such as 20%', example: '20%', factor: () => undefined, units: ['%'] },
} as const;

const numberWithUnit = /^(-?[0-9]+(?:\.[0-9]+)?)\s?([A-Za-z]+|%)?$/;

/**
 * Reads a number, size (in bytes), duration (in ms) or percentage. Returns undefined and reports an error if the value
 * is invalid or out of range.
 */
export function readNumber(name: string, schema: NumberSchema, value: Value, reporter: Reporter): number | undefined {
  const form = forms[schema.type];
  const wrong = (message: string, fixes: Parameters<Reporter['report']>[3] = []): undefined => {
    reporter.report('language/wrong-type', message, value.span, fixes);
    return undefined;
  };
  if (name === 'drives' && value.kind === 'string' && /[x×*]/i.test(value.text))
    return wrong('drives is only their number in each node. Write drive_size and drive_type beside it.');
  const meant = intendedValue(name, schema, value, reporter.declaration.text.slice(value.span.start, value.span.end));
  if (meant)
    return wrong(
      `${name} ${meant.reason}.`,
      meant.texts.map((text) => reporter.replacement(`Write ${text}`, value.span, text, meant.texts.length === 1)),
    );
  if (value.kind === 'string') {
    const choices = validReadings(schema, value.text);
    if (choices.length > 0)
      return wrong(
        `${name} must be ${form.what}, with only one number.${name === 'memory' ? dynamicMemoryAdvice(value.text) : ''}`,
        choices.map((text) => reporter.replacement(`Write ${text}`, value.span, text, false)),
      );
    const parts = numberWithUnit.exec(value.text.trim());
    const plain = `${parts?.[1] ?? ''}${parts?.[2] ?? ''}`;
    const result = parts ? toBaseUnit(schema, Number(parts[1]), parts[2]) : undefined;
    const isValidUnquoted = result !== undefined && isWithin(schema, result);
    // An IP address such as 10.0.0.1 is read as a string even without quotes.
    const isQuoted = value.span.end - value.span.start > value.text.length;
    return wrong(
      `${name} must be ${form.what}${isQuoted ? ', without quotes' : ''}.`,
      isValidUnquoted ? [reporter.replacement(`Write ${plain}`, value.span, plain)] : [],
    );
  }
  if (value.kind !== 'number') return wrong(`${name} must be ${form.what}.`);
  // The parser has reported it.
  if (value.isAmbiguous) return undefined;
  const result = toBaseUnit(schema, value.value, value.unit);
  if (result === undefined) {
    if (value.unit === undefined && schema.type === 'integer') return wrong(`${name} must be ${form.what}.`);
    if (value.unit === undefined && value.value === noFigure && schema.type === 'duration')
      return wrong(`${name} = ${value.text} means "not set" in Windows. Remove it.`);
    if (value.unit === undefined) {
      const fixes = withUnits(name, schema, value).map((text) =>
        reporter.replacement(`Write ${text}`, value.span, text, value.value === 0),
      );
      return wrong(`${name} must be ${form.what}. Add a unit: ${form.units.join(', ')}.`, fixes);
    }
    if (schema.type === 'number' && value.unit === '%')
      return wrong(`${name} must be a number, without %.`, [
        reporter.replacement(`Write ${value.value}`, value.span, `${value.value}`),
      ]);
    const intendedUnit =
      schema.type === 'size' || schema.type === 'duration' ? likelyUnit(schema.type, value.unit) : undefined;
    // The digits stay as written, because the point in `2.880min` can separate thousands.
    const respelled = value.text.replace(value.unit, intendedUnit ?? '');
    const isValidWithUnit =
      intendedUnit !== undefined && isWithin(schema, toBaseUnit(schema, value.value, intendedUnit) ?? NaN);
    return wrong(
      `${name} must be ${form.what}${form.units.length > 0 ? `. Units are ${form.units.join(', ')}` : ', without a unit'}.`,
      isValidWithUnit ? [reporter.replacement(`Write ${respelled}`, value.span, respelled)] : [],
    );
  }
  return validateRange(name, schema, result, value, reporter);
}

/** Maximum number of readings to offer. */
const maxReadings = 4;

function validReadings(schema: NumberSchema, text: string): readonly string[] {
  const amounts = readingsOf(text).flatMap(({ value, unit }) => toBaseUnit(schema, value, unit) ?? []);
  const write = writers[schema.type] ?? String;
  return distinct(amounts.filter((amount) => isWithin(schema, amount)))
    .slice(0, maxReadings)
    .map((amount) => write(amount));
}

function dynamicMemoryAdvice(text: string): string {
  return isRange(text) ? ' Dynamic memory of a virtual machine also has minimum_memory and maximum_memory.' : '';
}

const schedules = new Map(Object.entries({ hourly: '1h', daily: '1d', nightly: '1d', weekly: '7d' }));

/** What a value can mean, and the end of a sentence that begins with the name of its attribute. */
interface IntendedValue {
  readonly reason: string;
  readonly texts: readonly string[];
}

/** Translates times in parts, and the notation of backup products. Units ignore case, so `MBps` would be read as bits and `1M` as a minute. */
function intendedValue(name: string, schema: NumberSchema, value: Value, written: string): IntendedValue | undefined {
  if (!('text' in value)) return undefined;
  const sum = schema.type === 'duration' && value.kind === 'string' && joinedDuration(value.text);
  if (sum) return { reason: `is written with one unit: ${sum}`, texts: [sum] };
  const times = schema.type === 'duration' ? foreignTimes(value.text).map(writeDuration) : [];
  if (times.length > 0) return { reason: `is written as ${times.join(' or ')}`, texts: times };
  if (schema.type === 'speed') return intendedSpeed(name, value, written);
  if (name !== 'interval') return undefined;
  if (value.kind === 'number' && value.unit === 'M')
    return {
      reason: `= ${value.text} can mean minutes or months. Use m or d`,
      texts: [`${value.value}m`, `${Math.ceil(value.value * 31)}d`],
    };
  const time = schedules.get(value.text.toLowerCase());
  return time === undefined ? undefined : { reason: `is written as a time: ${time}`, texts: [time] };
}

function intendedSpeed(
  name: string,
  value: Extract<Value, { text: string }>,
  written: string,
): IntendedValue | undefined {
  // The parser reads the `G` in `10 G` as a unit of size.
  const text = value.kind === 'number' && !written.includes(',') ? written : value.text;
  const texts = speedsOf(text, name === 'restore_speed');
  const [speed, other] = texts;
  if (speed === undefined || (value.kind === 'number' && value.isAmbiguous)) return undefined;
  if (other !== undefined)
    return { reason: `= ${text} can mean ${formatList(texts, 'or')}, in bits per second`, texts };
  const isReadAlready = value.kind === 'number' && value.text.toLowerCase() === speed.toLowerCase();
  if (isReadAlready) return undefined;
  const how = text.includes(',') ? "with '.' for decimals, and in bits per second" : 'in bits per second';
  return { reason: `is written ${how}: ${speed}`, texts };
}

/** Returns the valid ways to write a number that lacks its unit, the most likely first. */
function withUnits(name: string, schema: NumberSchema, { text, value }: Extract<Value, { kind: 'number' }>): string[] {
  // PowerShell prints sizes in bytes.
  const isBytes = schema.type === 'size' && value >= 64 * sizeUnits.MB && value % sizeUnits.MB === 0;
  if (isBytes && isWithin(schema, value)) return [writeSize(value)];
  const units = new Set([...expectedUnit(name, schema, value), ...forms[schema.type].units]);
  const valid = [...units].filter((unit) => isWithin(schema, toBaseUnit(schema, value, unit) ?? NaN));
  const isWholeGb = schema.type === 'size' && valid[0] === 'MB' && value > 0 && value % 1024 === 0;
  const write = (unit: string): string => (isWholeGb && unit === 'MB' ? writeSize(value * sizeUnits.MB) : text + unit);
  return valid.slice(0, value === 0 ? 1 : undefined).map(write);
}

/** Hyper-V Manager shows memory in MB, and a duration that must be whole hours is probably given in hours. */
function expectedUnit(name: string, schema: NumberSchema, value: number): readonly string[] {
  if (schema.type === 'size') return name.includes('memory') && value >= 1024 ? ['MB'] : [];
  if (schema.type !== 'duration') return [];
  return Object.entries(durationUnits).flatMap(([unit, ms]) => (ms === schema.step ? [unit] : []));
}

function toBaseUnit(schema: NumberSchema, value: number, unit: string | undefined): number | undefined {
  if (schema.type === 'integer') return unit === undefined && Number.isInteger(value) ? value : undefined;
  if (schema.type === 'number') return unit === undefined ? value : undefined;
  if (schema.type === 'percentage') return unit === '%' ? value : undefined;
  const factor = unit === undefined ? undefined : forms[schema.type].factor(unit);
  return factor === undefined ? undefined : Math.round(value * factor);
}

const writers: Partial<Record<NumberSchema['type'], (amount: number) => string>> = {
  size: writeSize,
  duration: writeDuration,
  speed: writeSpeed,
};

function boundsOf(schema: NumberSchema): { readonly min?: number; readonly max?: number } {
  return schema.type === 'percentage' ? { min: 0, max: 100 } : schema;
}

function isWithin(schema: NumberSchema, result: number): boolean {
  const { min = -Infinity, max = Infinity } = boundsOf(schema);
  return result >= min && result <= max && (schema.type === 'number' || Number.isSafeInteger(result));
}

function validateRange(
  name: string,
  schema: NumberSchema,
  result: number,
  value: Value,
  reporter: Reporter,
): number | undefined {
  const show = writers[schema.type] ?? String;
  const { min, max } = boundsOf(schema);
  if (!isWithin(schema, result)) {
    const range = max === undefined ? `${show(min ?? 0)} or more` : `${show(min ?? 0)} to ${show(max)}`;
    reporter.report('language/out-of-range', `${name} must be ${range}.`, value.span);
    return undefined;
  }
  if (schema.type === 'duration' && schema.step !== undefined && result % schema.step !== 0) {
    const unit = schema.step === durationUnits.h ? 'hour' : 'minute';
    const steps = Math.max(1, Math.round(result / schema.step));
    const rounded = writeDuration(steps * schema.step);
    const fix = reporter.replacement(`Round to ${countOf(steps, unit)}`, value.span, rounded, false);
    const message = `${name} must be in whole ${unit}s, for example ${writeDuration(schema.step)}.`;
    reporter.report('language/out-of-range', message, value.span, [fix]);
    return undefined;
  }
  return result;
}
