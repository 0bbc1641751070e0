/** Scenarios as tests: running one, the events behind its verdicts, and the declarations that it covers. */
import type { Declaration, Place } from '../language/declaration';
import type { Block } from '../language/tree';
import type { Cluster } from '../model/cluster';
import type { Scenario } from '../model/elements';
import { inputOfScenario, problemsOfInput, type RunInput } from '../run/input';
import type { Verdict } from '../run/outcome';
import { candidatesOf, type PlacementHistory } from '../run/placements';
import { declaredSubjects, findSubject, type DeclaredSubject } from '../run/subjects';
import { causesOf, type Run, type Subject, type SubjectKind, type TraceEvent } from '../run/trace';
import { simulateInSlices, type RunProgress } from '../simulation/simulate';
import { runToEnd } from '../util/slices';

/** The result of a scenario: its run, with the verdicts; or why it cannot be run, with the place of the problem. */
export type ScenarioRun = { readonly run: Run } | { readonly refused: string; readonly place: Place };

/** Why the input of a scenario cannot be run, with its place; undefined if it can. */
function refusalOf(cluster: Cluster, scenario: Scenario, input: RunInput): ScenarioRun | undefined {
  const [problem] = problemsOfInput(cluster, input);
  const header = { declaration: scenario.declaration, span: scenario.block.header };
  return problem && { refused: problem.message, place: problem.place ?? header };
}

/**
 * Runs a scenario and judges what it expects, in slices of some milliseconds. The one function behind `hacluster test` and the Test
 * Explorer: they cannot disagree. Whether the design as a whole can be simulated is for the caller to know.
 */
export function* tryInSlices(cluster: Cluster, scenario: Scenario): Generator<RunProgress, ScenarioRun, undefined> {
  const input = inputOfScenario(scenario);
  return refusalOf(cluster, scenario, input) ?? { run: yield* simulateInSlices(cluster, input) };
}

/** The same, at once. */
export function tryScenario(cluster: Cluster, scenario: Scenario): ScenarioRun {
  return runToEnd(tryInSlices(cluster, scenario));
}

/** An element that a run can be about, and where it is declared. */
export interface Declared {
  readonly subject: Subject;
  readonly declaration: Declaration;
  readonly block: Block;
}

/** Kinds in the order they are listed in. */
const order: readonly SubjectKind[] = [
  ...(['cluster', 'witness', 'node', 'site', 'rack', 'network', 'storage', 'disk'] as const),
  ...(['group', 'resource', 'virtual_machine', 'workload', 'guest_cluster', 'nlb_cluster'] as const),
];

const known = new WeakMap<Cluster, readonly Declared[]>();

function rowOf(cluster: Cluster, kind: SubjectKind): readonly DeclaredSubject[] {
  if (kind === 'virtual_machine') return cluster.virtualMachines.all.filter(({ group }) => group === '');
  if (kind === 'resource') return cluster.resources.all.filter(({ isImplied }) => isImplied !== true);
  return declaredSubjects[kind](cluster).all;
}

function collect(cluster: Cluster): readonly Declared[] {
  return order.flatMap((kind) =>
    rowOf(cluster, kind).map(({ name, declaration, block }) => ({ subject: { kind, name }, declaration, block })),
  );
}

/**
 * The elements of a design that a run can be about, each once, by kind and in the order of the file. A virtual machine in a group is
 * listed as its resource, without the resources it implies. Computed once for each version of a design.
 */
export function declaredOf(cluster: Cluster): readonly Declared[] {
  const found = known.get(cluster) ?? collect(cluster);
  known.set(cluster, found);
  return found;
}

/** What the declaration of a subject goes by: a machine by its resource, a node of a guest cluster by the machine it is. */
export function declaredKeys({ kind, name, cluster }: Subject): readonly string[] {
  const key = name.toLowerCase();
  if (kind === 'node' && cluster !== undefined) return [`resource ${key}`, `virtual_machine ${key}`];
  if (kind === 'witness' && cluster !== undefined) return [`guest_cluster ${cluster.toLowerCase()}`];
  if (kind === 'virtual_machine') return [`resource ${key}`, `virtual_machine ${key}`];
  return [`${kind} ${key}`];
}

/** Keys of what an expectation is about: its subject, and the group of that, which has the owner. */
function aboutOf(cluster: Cluster, run: Run, index: number): ReadonlySet<string> {
  const term = run.input.expectations[index]?.statement.term;
  if (!term) return new Set();
  const whole: Subject = { kind: 'cluster', name: cluster.name };
  const subject = term.kind === 'cluster' ? whole : findSubject(cluster, term.subject);
  if (!subject) return new Set();
  const group = subject.kind === 'resource' ? cluster.resources.get(subject.name.toLowerCase())?.group : undefined;
  const machine = subject.kind === 'workload' ? cluster.workloads.get(subject.name.toLowerCase())?.machine : undefined;
  return new Set([
    ...declaredKeys(subject),
    ...(group ? [`group ${group}`] : []),
    ...(machine === undefined ? [] : [`resource ${machine}`, `virtual_machine ${machine}`]),
  ]);
}

/** The last event up to a time that was about any of these or changed one of them. */
function lastAbout({ events }: Run, about: ReadonlySet<string>, until_ms: number): TraceEvent | undefined {
  const concerns = (subject: Subject): boolean => declaredKeys(subject).some((key) => about.has(key));
  return events.findLast(
    ({ time_ms, subject, changes }) =>
      time_ms <= until_ms && (concerns(subject) || changes.some((change) => concerns(change.subject))),
  );
}

/**
 * The events that led to a verdict, the latest first: the event that left its subject as it was found, the cause of that, and so on. `index` is
 * its position in the run. Empty where nothing had happened to the subject.
 */
export function behindVerdict(cluster: Cluster, run: Run, index: number): readonly TraceEvent[] {
  const verdict: Verdict | undefined = run.verdicts[index];
  const last = verdict && lastAbout(run, aboutOf(cluster, run, index), verdict.settled_ms);
  return last ? causesOf(run.events, last) : [];
}

/** By the key of a declaration, those of which it is a part: what happens to a part happens to the whole. */
function wholesOf(cluster: Cluster): ReadonlyMap<string, string> {
  const groups = [...cluster.groups.all, ...cluster.guestClusters.all.flatMap((guest) => guest.groups)];
  return new Map([
    ...groups.flatMap((group) =>
      group.resources.map(({ key }): [string, string] => [`resource ${key}`, `group ${group.key}`]),
    ),
    ...cluster.workloads.all.map(({ key, machine }): [string, string] => [`workload ${key}`, `resource ${machine}`]),
  ]);
}

/** Keys of everything a run was about: subjects of its events, what they changed, and the nodes weighed in a decision. */
function touchedBy({ events }: Run): ReadonlySet<string> {
  const touched = new Set<string>();
  const weighed = new Set<PlacementHistory>();
  const touch = (subject: Subject): void => {
    for (const key of declaredKeys(subject)) touched.add(key);
  };
  for (const event of events) {
    touch(event.subject);
    for (const { subject } of event.changes) touch(subject);
    const history = event.placement?.history;
    // Every node of a cluster is a candidate in each of its decisions.
    if (!history || weighed.has(history)) continue;
    weighed.add(history);
    for (const { node } of candidatesOf(event)) touched.add(`node ${node.toLowerCase()}`);
  }
  return touched;
}

/**
 * Which declarations a run has exercised, as positions in `declaredOf`, ascending: those whose state or owner changed, or that of a
 * part of them; those an event was about; and the nodes that were candidates of a decision, chosen or not.
 */
export function exercisedBy(cluster: Cluster, run: Run): readonly number[] {
  const touched = new Set(touchedBy(run));
  const wholes = wholesOf(cluster);
  for (const key of touched) {
    const whole = wholes.get(key);
    // What is added to a set while it is gone through is gone through as well: a part of a part counts too.
    if (whole !== undefined) touched.add(whole);
  }
  return declaredOf(cluster).flatMap(({ subject }, position) =>
    declaredKeys(subject).some((key) => touched.has(key)) ? [position] : [],
  );
}
