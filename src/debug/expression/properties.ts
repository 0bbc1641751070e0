import { findGroup } from '../../model/guest-clusters';
import { bytesPerMb, machineMb, nodeMb } from '../../model/memory';
import type { StateProperty, StateValue, Subject, SubjectKind } from '../../run/trace';
import { freeMbOf } from './memory';
import type { ObservedStep } from './moment';
import { memoryValue, textValue } from './values';
import type { ExpressionValue } from './values';

/** The properties in the state of a run, by kind of element, in display order. */
export const stateProperties: Readonly<Record<SubjectKind, readonly StateProperty[]>> = {
  node: ['state', 'status', 'votes', 'reason'],
  group: ['state', 'owner', 'status', 'reason'],
  resource: ['state', 'on', 'status', 'reason'],
  disk: ['state', 'owner', 'reachable'],
  virtual_machine: ['state'],
  workload: ['state', 'on'],
  cluster: ['state', 'votes', 'present', 'needed'],
  guest_cluster: ['state', 'votes', 'present', 'needed'],
  nlb_cluster: ['state', 'present', 'needed'],
  network: ['state'],
  storage: ['state'],
  witness: ['state', 'votes'],
  site: ['state'],
  rack: ['state'],
};

type Derived = (moment: ObservedStep, subject: Subject) => ExpressionValue | undefined;

function groupOf({ cluster }: ObservedStep, name: string): string | undefined {
  return findGroup(cluster, cluster.resources.get(name.toLowerCase())?.group)?.name;
}

/** A resource has the owner of its group. A virtual machine outside groups runs on its declared host. */
const ownerOfResource: Derived = (moment, { name }) => {
  const group = groupOf(moment, name);
  if (group !== undefined) return valueOf(moment, moment.state.get('group', group, 'owner'));
  return valueOf(moment, moment.cluster.virtualMachines.get(name.toLowerCase())?.values.host?.name ?? null);
};

const memoryOfMachine: Derived = ({ cluster }, { name }) => {
  const machine = cluster.virtualMachines.get(name.toLowerCase());
  return machine && memoryValue(machineMb(machine) * bytesPerMb);
};

const groupOfResource: Derived = (moment, { name }) => {
  const group = groupOf(moment, name);
  return group === undefined ? undefined : { kind: 'thing', subjects: [{ kind: 'group', name: group }] };
};

/** Properties that are computed from the state and the design. */
const derived: Readonly<Partial<Record<SubjectKind, Readonly<Record<string, Derived>>>>> = {
  node: {
    memory: ({ cluster }, { name }) => {
      const node = cluster.nodes.get(name.toLowerCase());
      return node && memoryValue(nodeMb(node) * bytesPerMb);
    },
    free_memory: ({ cluster, state }, { name }) => {
      const node = cluster.nodes.get(name.toLowerCase());
      return node && memoryValue(freeMbOf(cluster, state, node) * bytesPerMb);
    },
  },
  resource: { owner: ownerOfResource, group: groupOfResource, memory: memoryOfMachine },
  virtual_machine: { owner: ownerOfResource, group: groupOfResource, memory: memoryOfMachine },
};

/** Converts a value of the state. The name of a node becomes the node itself. */
function valueOf({ declarations }: ObservedStep, value: StateValue): ExpressionValue {
  if (value === null) return { kind: 'none' };
  if (typeof value === 'number') return { kind: 'number', value, unit: undefined };
  if (typeof value === 'boolean') return { kind: 'boolean', value };
  const node = declarations.named(value, 'node');
  return node ? { kind: 'thing', subjects: [node.subject] } : textValue(value);
}

/** Returns the names of all properties of a kind. */
export function expressionProperties(kind: SubjectKind): readonly string[] {
  return [...stateProperties[kind], ...Object.keys(derived[kind] ?? {}), 'name'];
}

/** Checks whether the state of a run contains this property for this kind. */
export function isStateProperty(kind: SubjectKind, word: string): word is StateProperty {
  return stateProperties[kind].some((property) => property === word);
}

/** Returns the value of a property, or undefined if elements of this kind do not have it. */
export function expressionPropertyOf(
  moment: ObservedStep,
  subject: Subject,
  property: string,
): ExpressionValue | undefined {
  const { kind, name, cluster } = subject;
  const own = derived[kind];
  if (own && Object.hasOwn(own, property)) return own[property]?.(moment, subject) ?? { kind: 'none' };
  if (property === 'name') return textValue(name);
  if (!isStateProperty(kind, property)) return undefined;
  const value = moment.state.get(kind, name, property, cluster);
  return property === 'owner' || property === 'on' ? valueOf(moment, value) : plain(value);
}

function plain(value: StateValue): ExpressionValue {
  if (value === null) return { kind: 'none' };
  if (typeof value === 'number') return { kind: 'number', value, unit: undefined };
  return typeof value === 'boolean' ? { kind: 'boolean', value } : textValue(value);
}
