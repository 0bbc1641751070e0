/** The visible state of a cluster before the first event. */
import type { ClusterNode } from '../../model/elements';
import { quorumSetup } from '../../model/quorum';
import type { Setting } from '../../run/recorder';
import { at, noProperties } from '../../run/state';
import type { MutableClusterState, Properties, Source } from '../../run/state';
import { subjectOf } from '../../run/trace';
import type { GroupState, ResourceState, StateProperty, StateValue, Subject, SubjectKind } from '../../run/trace';
import { tallySettings, votesSettings } from '../cluster/quorum';
import { derivedState, isActive } from '../questions/groups';
import { storageState, ungroupedDiskState } from '../questions/storage';
import type { Engine } from '../state/engine';
import type { GroupPart, ResourcePart } from '../structure/groups';
import type { Structure } from '../structure/structure';
import type { Start, StartVotes } from './start';

type Setter = (subject: Subject, property: StateProperty, value: StateValue) => void;

function setInfrastructure(engine: Engine, set: Setter): void {
  const { cluster } = engine;
  set(subjectOf('cluster', cluster.name), 'state', engine.running ? 'running' : 'stopped');
  for (const { node, subject, member } of engine.nodeList) {
    set(subject, 'state', member ? node.values.state : 'down');
    set(subject, 'present', member);
  }
  for (const { name } of cluster.networks.all) set(subjectOf('network', name), 'state', 'up');
  for (const { name, key } of cluster.storages.all) set(subjectOf('storage', name), 'state', storageState(engine, key));
}

function setVotes(engine: Engine, { counted, tally, hasWitness }: StartVotes, set: Setter): void {
  const settings: readonly Setting[] = [...votesSettings(engine, counted), ...tallySettings(engine, tally)];
  for (const { subject, property, value } of settings) set(subject, property, value);
  const { witness } = quorumSetup(engine.cluster);
  if (witness !== undefined) set(subjectOf('witness', witness), 'state', hasWitness ? 'online' : 'failed');
}

/** Writes the state of the cluster itself before the first event: nodes, networks, storages, votes and disks in no group. */
export function writeInitialState(engine: Engine, count: StartVotes, state: MutableClusterState): void {
  const set: Setter = (subject, property, value) => {
    state.set(subject, property, value);
  };
  setInfrastructure(engine, set);
  for (const { key, subject, owner } of engine.ungroupedDisks) {
    set(subject, 'state', ungroupedDiskState(engine, key));
    set(subject, 'owner', owner?.subject.name ?? null);
  }
  setVotes(engine, count, set);
}

function stateOf({ group, order }: ResourcePart, start: Start): ResourceState {
  return start.groupStart(group).states[order] ?? 'offline';
}

function ownerOf(group: GroupPart, start: Start): string | null {
  return start.groupStart(group).owner?.name ?? null;
}

function groupStateOf({ parts }: GroupPart, start: Start, owner: ClusterNode | undefined): GroupState {
  return derivedState(
    parts.map((part) => ({ part, state: stateOf(part, start) })),
    owner,
  );
}

function groupAt(group: GroupPart, start: Start): Properties {
  const properties = noProperties();
  properties[at.state] = groupStateOf(group, start, start.groupStart(group).owner);
  properties[at.owner] = ownerOf(group, start);
  return properties;
}

function resourceAt(part: ResourcePart, start: Start): Properties {
  const properties = noProperties();
  const state = stateOf(part, start);
  properties[at.state] = state;
  properties[at.on] = isActive({ state }) ? ownerOf(part.group, start) : null;
  return properties;
}

/** Returns the properties of a disk in a group, which follow its resource. */
function diskAt(part: ResourcePart, start: Start): Properties {
  const properties = noProperties();
  properties[at.state] = stateOf(part, start);
  properties[at.owner] = ownerOf(part.group, start);
  return properties;
}

function guestAt({ resources }: Structure, start: Start, machine: string): Properties {
  const part = resources.get(machine);
  const clustered = part?.machine !== undefined && stateOf(part, start) === 'online';
  const properties = noProperties();
  properties[at.state] = clustered || start.localsUp.has(machine) ? 'serving' : 'stopped';
  return properties;
}

/** Returns the properties of groups and their contents at the start, by kind and key; computed on demand, because most runs need few. */
export function propertiesAtStart(structure: Structure, start: Start): Source<Properties> {
  const finders: Partial<Record<SubjectKind, (key: string) => Properties | undefined>> = {
    group: (key) => {
      const part = structure.groups.get(key);
      return part && groupAt(part, start);
    },
    resource: (key) => {
      const part = structure.resources.get(key);
      return part && resourceAt(part, start);
    },
    disk: (key) => {
      const part = structure.diskResource(key);
      return part && diskAt(part, start);
    },
    virtual_machine: (key) => (structure.machines.has(key) ? guestAt(structure, start, key) : undefined),
    workload: (key) => {
      const machine = structure.workloads.get(key)?.machine;
      return machine === undefined ? undefined : guestAt(structure, start, machine);
    },
  };
  return (kind, key) => finders[kind]?.(key);
}

/** Writes these properties for a guest cluster to the state of the whole run; it has few groups. */
export function writeGroups(structure: Structure, start: Start, state: MutableClusterState): void {
  for (const group of structure.groups.values()) {
    const { owner } = start.groupStart(group);
    const name = owner?.name ?? null;
    state.set(group.subject, 'state', groupStateOf(group, start, owner));
    state.set(group.subject, 'owner', name);
    for (const part of group.parts) {
      const own = stateOf(part, start);
      state.set(part.subject, 'state', own);
      state.set(part.subject, 'on', isActive({ state: own }) ? name : null);
      if (!part.disk?.subject) continue;
      state.set(part.disk.subject, 'state', own);
      state.set(part.disk.subject, 'owner', name);
    }
  }
}
