import { capitalised, formatState } from '../../model/words';
import type { Subject, SubjectKind, TraceEvent } from '../../run/trace';
import { groupAt } from '../at-hand';
import type { ObservedStep } from '../expression/moment';
import type { Recording } from '../recording';
import { pendingLines } from './pending';
import { stepLines } from './step';
import { propertyVariables, elementVariable } from './things';
import { fewLines, variableLines, noLines } from './variable';
import type { Variable, VariableScope } from './variable';

interface Named {
  readonly name: string;
}

/** The lists of elements in the *Cluster* section. Empty lists are not shown. */
const lists: readonly (readonly [title: string, kind: SubjectKind, all: (moment: ObservedStep) => readonly Named[]])[] =
  [
    ['Nodes', 'node', ({ cluster }) => cluster.nodes.all],
    ['Groups', 'group', ({ cluster }) => cluster.groups.all],
    ['Disks', 'disk', ({ cluster }) => cluster.disks.all],
    ['Storages', 'storage', ({ cluster }) => cluster.storages.all],
    ['Networks', 'network', ({ cluster }) => cluster.networks.all],
    ['Workloads', 'workload', ({ cluster }) => cluster.workloads.all],
    ['Guest clusters', 'guest_cluster', ({ cluster }) => cluster.guestClusters.all],
    ['NLB clusters', 'nlb_cluster', ({ cluster }) => cluster.nlbClusters.all],
  ];

function clusterVariables(moment: ObservedStep): readonly Variable[] {
  return lists.flatMap(([name, kind, allOf]) => {
    const all = allOf(moment);
    if (all.length === 0) return [];
    const children = variableLines(all, (one) => elementVariable(moment, { kind, name: one.name }));
    return [{ name, value: String(all.length), children }];
  });
}

function votesOf(moment: ObservedStep): readonly Variable[] {
  const { cluster, state } = moment;
  const witness = cluster.quorum?.values.witness?.text;
  const voters: readonly Subject[] = [
    ...cluster.nodes.all.map(({ name }): Subject => ({ kind: 'node', name })),
    ...(witness === undefined ? [] : [{ kind: 'witness', name: witness } as const]),
  ];
  return [
    ...propertyVariables(moment, { kind: 'cluster', name: cluster.name }),
    ...voters.flatMap((subject) => {
      const votes = state.get(subject.kind, subject.name, 'votes');
      return votes === null
        ? []
        : [{ name: subject.name, value: String(votes), point: { subject, property: 'votes' } as const }];
    }),
  ];
}

/** Returns the node on which an event happens: the node in the event, or else the owner of the group. */
function nodeAt(
  { cluster, state }: ObservedStep,
  { node, subject }: TraceEvent,
  group: Subject | undefined,
): Subject | undefined {
  // Nodes of guest clusters are virtual machines. Those have a section of their own.
  const owner = node ?? (group && subject.cluster === undefined ? state.get('group', group.name, 'owner') : null);
  const found = typeof owner === 'string' ? cluster.nodes.get(owner.toLowerCase()) : undefined;
  return found && { kind: 'node', name: found.name };
}

/** Returns a section for the subject of an event, its group and its node, without duplicates. */
function sectionsOfEvent(moment: ObservedStep, event: TraceEvent): readonly VariableScope[] {
  const { subject } = event;
  const group = groupAt(moment.cluster, subject);
  const known = [subject, group, nodeAt(moment, event, group)].filter((one) => one !== undefined);
  const byKind = new Map(known.toReversed().map((one) => [one.kind, one]));
  return known
    .filter((one) => byKind.get(one.kind) === one)
    .map((one) => {
      const { children } = elementVariable(moment, one);
      return { name: `${capitalised(formatState(one.kind))} ${one.name}`, lines: children ?? noLines };
    });
}

/** Returns the sections of the Variables view at a step. `event` belongs to the selected stack frame. */
export function scopesOf(recording: Recording, step: number, event: TraceEvent | undefined): readonly VariableScope[] {
  const moment = recording.observe(step);
  return [
    ...(event ? [{ name: 'Current step', lines: stepLines(moment, event) }, ...sectionsOfEvent(moment, event)] : []),
    { name: 'Cluster', lines: fewLines(() => clusterVariables(moment)) },
    { name: 'Votes', lines: fewLines(() => votesOf(moment)) },
    { name: 'Timers', lines: pendingLines(recording.run.events, step), late: true },
  ];
}
