/** Completes a time that is written as Windows stores it: a figure without a unit, under the name of its property. */

import { millisecondsOf } from '../../language/schema/units';
import type { AttributeSchema } from '../../language/schema/types';
import type { Attribute } from '../../language/tree';
import type { Reporter } from './report';

const unitsOfProperties = [
  {
    unit: 'ms',
    name: 'milliseconds',
    properties: `SameSubnetDelay CrossSubnetDelay CrossSiteDelay RestartPeriod RestartDelay RetryPeriodOnFailure
      PendingTimeout DeadlockTimeout LooksAlivePollInterval IsAlivePollInterval`,
  },
  {
    unit: 's',
    name: 'seconds',
    properties: `ResiliencyDefaultPeriod ResiliencyPeriod QuarantineDuration ReplicationFrequencySec PDORemovePeriod
      MaxRequestHoldTime SessTimeout`,
  },
  { unit: 'm', name: 'minutes', properties: 'AutomaticCriticalErrorActionTimeout' },
  { unit: 'h', name: 'hours', properties: 'FailoverPeriod' },
];

/** In Windows, this figure means a default, or no limit. */
export const noFigure = 0xffffffff;

interface WindowsTime {
  /** As the language writes it, such as `1000ms`. */
  readonly text: string;
  readonly unitName: string;
}

/** Returns a figure without a unit as a time in the unit of Windows; undefined if another unit can be meant. */
export function windowsTime(
  item: Attribute,
  schema: AttributeSchema,
  { declaration }: Reporter,
): WindowsTime | undefined {
  const { name, value } = item;
  if (schema.type !== 'duration' || value?.kind !== 'number' || value.unit !== undefined) return undefined;
  if (value.value === 0 || value.value === noFigure || !Number.isInteger(value.value) || value.isAmbiguous)
    return undefined;
  const ownProperties = schema.property?.split(', ') ?? [];
  const row = unitsOfProperties.find(({ properties }) =>
    properties.split(/\s+/).some((property) => ownProperties.includes(property)),
  );
  const isWithin = (unit: string, { min = 0, max = Infinity }: { min?: number; max?: number }): boolean => {
    const ms = value.value * (millisecondsOf(unit) ?? NaN);
    return min <= ms && ms <= max;
  };
  if (!row || !isWithin(row.unit, schema) || !isWithin(row.unit, schema.plausible ?? {})) return undefined;
  // The tree has the standard name.
  const written = declaration.text.slice(name.span.start, name.span.end).toLowerCase();
  const hasWindowsName = ownProperties.some((property) => property.toLowerCase() === written);
  const isOnlyValidUnit = unitsOfProperties.every(({ unit }) => unit === row.unit || !isWithin(unit, schema));
  return hasWindowsName || isOnlyValidUnit ? { text: `${value.value}${row.unit}`, unitName: row.name } : undefined;
}

/** Reports a time without a unit, if only that of Windows can be meant. Returns whether it did. */
export function reportWindowsTime(item: Attribute, schema: AttributeSchema, reporter: Reporter): boolean {
  const time = windowsTime(item, schema, reporter);
  if (!item.value || !time) return false;
  const message = `${item.name.text} needs a unit. Windows counts it in ${time.unitName}: write ${time.text}.`;
  const fix = reporter.replacement(`Write ${time.text}`, item.value.span, time.text);
  reporter.report('language/wrong-type', message, item.value.span, [fix]);
  return true;
}
