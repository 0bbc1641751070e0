import { nearest } from '../../model/words';
import type { Subject } from '../../run/trace';
import { kindOf } from './kinds';
import type { ObservedStep } from './moment';
import { expressionProperties, expressionPropertyOf } from './properties';
import type { ComparisonOperator, Expression } from './tree';
import { valueText, textValue } from './values';
import type { ExpressionValue } from './values';
import { isStateWord } from './words';

/** The value of an expression, or an error message. */
export type Evaluated = { readonly value: ExpressionValue } | { readonly problem: string };

function boolean(value: boolean): Evaluated {
  return { value: { kind: 'boolean', value } };
}

function clusterItself({ cluster }: ObservedStep): ExpressionValue {
  return { kind: 'thing', subjects: [{ kind: 'cluster', name: cluster.name }] };
}

/** Names with the same meaning in every design. */
const constants: Readonly<Record<string, (moment: ObservedStep) => ExpressionValue>> = {
  true: () => ({ kind: 'boolean', value: true }),
  false: () => ({ kind: 'boolean', value: false }),
  none: () => ({ kind: 'none' }),
  now: ({ time_ms }) => ({ kind: 'number', value: time_ms, unit: 'time' }),
  cluster: clusterItself,
};

function elementNamed(moment: ObservedStep, name: string, of: string | undefined): ExpressionValue | undefined {
  const { cluster, declarations } = moment;
  const found = declarations.allNamed(name, of).map(({ subject }) => subject);
  if (found.length > 0) return { kind: 'thing', subjects: found };
  const isCluster = (of === undefined || of === 'cluster') && name.toLowerCase() === cluster.name.toLowerCase();
  return isCluster ? clusterItself(moment) : undefined;
}

type Name = Extract<Expression, { readonly kind: 'name' }>;

function nameValue(moment: ObservedStep, { of, name, quoted }: Name): Evaluated {
  const { subject, declarations } = moment;
  if (of === undefined && !quoted) {
    const own = subject && expressionPropertyOf(moment, subject, name);
    if (own) return { value: own };
    if (Object.hasOwn(constants, name)) return { value: constants[name]?.(moment) ?? { kind: 'none' } };
  }
  const found = elementNamed(moment, name, of);
  if (found) return { value: found };
  if (of === undefined && (quoted || isStateWord(name))) return { value: textValue(name) };
  const kind = of === undefined ? 'element' : (kindOf(of) ?? of).replaceAll('_', ' ');
  const like = nearest(name, declarations.names);
  const hint = like === undefined ? '' : ` Did you mean “${like}”?`;
  return { problem: `The design has no ${kind} “${name}”.${hint}` };
}

function propertyValue(moment: ObservedStep, subjects: readonly Subject[], property: string): Evaluated {
  let first: ExpressionValue | undefined;
  for (const subject of subjects) {
    const value = expressionPropertyOf(moment, subject, property);
    if (value && value.kind !== 'none') return { value };
    first ??= value;
  }
  if (first) return { value: first };
  const names = new Set(subjects.flatMap(({ kind }) => expressionProperties(kind)));
  return {
    problem: `“${property}” is not a property of ${subjects[0]?.name ?? 'this'}. Use one of ${[...names].join(', ')}.`,
  };
}

/** Converts a value to true or false. Missing values, `false` and 0 are false. */
export function isTrue(value: ExpressionValue): boolean {
  if (value.kind === 'boolean') return value.value;
  if (value.kind === 'number') return value.value !== 0;
  return valueText(value) !== '';
}

const orders: Readonly<Record<Exclude<ComparisonOperator, '==' | '!='>, (difference: number) => boolean>> = {
  '<': (difference) => difference < 0,
  '<=': (difference) => difference <= 0,
  '>': (difference) => difference > 0,
  '>=': (difference) => difference >= 0,
};

function compare(sign: ComparisonOperator, left: ExpressionValue, right: ExpressionValue): Evaluated {
  const equal =
    left.kind === 'number' && right.kind === 'number'
      ? left.value === right.value
      : valueText(left) === valueText(right);
  if (sign === '==' || sign === '!=') return boolean(equal === (sign === '=='));
  if (left.kind !== 'number' || right.kind !== 'number')
    return { problem: `“${sign}” compares only numbers, sizes and times. Use == or != for names and states.` };
  if (left.unit !== right.unit && left.unit !== undefined && right.unit !== undefined)
    return { problem: `“${sign}” cannot compare a size with a time.` };
  return boolean(orders[sign](left.value - right.value));
}

/** Evaluates an expression at a step. Never throws. Only reads the states that the expression refers to. */
export function evaluate(moment: ObservedStep, expression: Expression): Evaluated {
  switch (expression.kind) {
    case 'name':
      return nameValue(moment, expression);
    case 'number':
      return { value: expression };
    case 'property': {
      const of = evaluate(moment, expression.of);
      if ('problem' in of) return of;
      if (of.value.kind === 'thing') return propertyValue(moment, of.value.subjects, expression.property);
      if (of.value.kind === 'none') return of;
      return { problem: `“${expression.property}” cannot be read: the value before it has no properties.` };
    }
    case 'compare': {
      const left = evaluate(moment, expression.left);
      if ('problem' in left) return left;
      const right = evaluate(moment, expression.right);
      return 'problem' in right ? right : compare(expression.sign, left.value, right.value);
    }
    case 'and':
    case 'or': {
      const left = evaluate(moment, expression.left);
      if ('problem' in left) return left;
      if (isTrue(left.value) === (expression.kind === 'or')) return boolean(expression.kind === 'or');
      const right = evaluate(moment, expression.right);
      return 'problem' in right ? right : boolean(isTrue(right.value));
    }
    case 'not': {
      const of = evaluate(moment, expression.of);
      return 'problem' in of ? of : boolean(!isTrue(of.value));
    }
  }
}
