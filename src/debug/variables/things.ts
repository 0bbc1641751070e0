import { isBareName, writeName } from '../../language/tokens';
import type { Group, GuestCluster } from '../../model/elements';
import { findGroup } from '../../model/guest-clusters';
import type { StateProperty, Subject } from '../../run/trace';
import { ownerPoint } from '../breakpoints/data';
import type { DataPoint } from '../breakpoints/data';
import type { ObservedStep } from '../expression/moment';
import { isStateProperty, expressionProperties, expressionPropertyOf } from '../expression/properties';
import { formatValue } from '../expression/values';
import { fewLines } from './variable';
import type { Variable } from './variable';

/** Returns the expression for an element. The kind is included if the name alone means another element. */
export function expressionFor({ declarations }: ObservedStep, { kind, name, cluster }: Subject): string | undefined {
  if (cluster !== undefined) return undefined;
  if (kind === 'cluster') return 'cluster';
  const isFirst = declarations.named(name)?.subject.kind === kind;
  if (isFirst && isBareName(name)) return name;
  return isFirst ? writeName(name) : `${kind} ${writeName(name)}`;
}

function pointOf(moment: ObservedStep, subject: Subject, property: string): DataPoint | undefined {
  if (isStateProperty(subject.kind, property)) return { subject, property };
  return property === 'owner' ? ownerPoint(moment.cluster, subject.name) : undefined;
}

/** Returns the properties of an element that have a value, except its name. */
export function propertyVariables(moment: ObservedStep, subject: Subject): readonly Variable[] {
  const own = expressionFor(moment, subject);
  return expressionProperties(subject.kind).flatMap((name) => {
    const value = name === 'name' ? undefined : expressionPropertyOf(moment, subject, name);
    if (!value || value.kind === 'none') return [];
    const expression = own === undefined ? undefined : `${own}.${name}`;
    return [{ name, value: formatValue(value), expression, point: pointOf(moment, subject, name) }];
  });
}

/** Summarizes an element: state, status and owner. */
export function elementSummary({ state }: ObservedStep, { kind, name, cluster }: Subject): string {
  const word = (property: StateProperty): string | undefined => {
    const value = state.get(kind, name, property, cluster);
    return value === null || value === '' ? undefined : formatValue({ kind: 'text', text: String(value) });
  };
  const owner = word('owner') ?? word('on');
  const states = [word('state'), word('status')].filter((part) => part !== undefined).join(', ');
  if (states === '' && owner === undefined) return 'unchanged';
  if (owner === undefined) return states;
  return states === '' ? `owned by ${owner}` : `${states} on ${owner}`;
}

/** Returns the children of an element: the resources of a group, or the nodes and groups of a guest cluster. */
function insideOf(moment: ObservedStep, { kind, name }: Subject): readonly Variable[] {
  if (kind === 'group') return resourcesOf(moment, findGroup(moment.cluster, name.toLowerCase()));
  if (kind === 'guest_cluster') return guestsOf(moment, moment.cluster.guestClusters.get(name.toLowerCase()));
  return [];
}

function resourcesOf(moment: ObservedStep, group: Group | undefined): readonly Variable[] {
  return (group?.resources ?? []).map(({ name }) => elementVariable(moment, { kind: 'resource', name }));
}

function guestsOf(moment: ObservedStep, guest: GuestCluster | undefined): readonly Variable[] {
  if (!guest) return [];
  const nodes = (guest.values.members ?? []).map(({ name }): Subject => ({ kind: 'node', name, cluster: guest.name }));
  const groups = guest.groups.map(({ name }): Subject => ({ kind: 'group', name }));
  return [...nodes, ...groups].map((subject) => elementVariable(moment, subject));
}

/** Returns the row of an element, which the user can expand. */
export function elementVariable(moment: ObservedStep, subject: Subject): Variable {
  return {
    name: subject.name,
    value: elementSummary(moment, subject),
    expression: expressionFor(moment, subject),
    point: { subject, property: undefined },
    children: fewLines(() => [...propertyVariables(moment, subject), ...insideOf(moment, subject)]),
  };
}
