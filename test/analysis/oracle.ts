/** The definition of *survives*, written a second time on plain `simulate`, without the analyses and their shortcuts. */
import { writeArray, type Fault } from '../../src/analysis/failures/faults';
import { obstacleDuring } from '../../src/analysis/failures/losses';
import { inputOfActions } from '../../src/cli/commands/common';
import type { Cluster } from '../../src/model/cluster';
import { isOtherRole, type Group } from '../../src/model/elements';
import { possibleOwners, shouldRun } from '../../src/model/owners';
import { endState } from '../../src/run/state';
import type { Run, Subject } from '../../src/run/trace';
import { simulate } from '../../src/simulation/simulate';

function actionOf({ kind, name, adapter, array, sites }: Fault, minute: number): string {
  if (sites) return `${minute}m disconnect site ${sites.join(' from site ')}`;
  if (adapter) return `${minute}m fail adapter ${adapter.name} on node ${adapter.node}`;
  if (array) return `${minute}m fail ${writeArray(array)}`;
  return `${minute}m fail ${kind} ${kind === 'witness' ? '' : name}`;
}

/** Either site of a link can keep quorum. */
function waysOf([first, ...rest]: readonly Fault[]): readonly (readonly Fault[])[] {
  if (!first) return [[]];
  const own = first.sites ? [first, { ...first, sites: [first.sites[1], first.sites[0]] as const }] : [first];
  return own.flatMap((one) => waysOf(rest).map((others) => [one, ...others]));
}

/** Without any action, a service also counts as down if an obstacle has delayed its start. */
export function downIn({ outages, input }: Run): readonly Subject[] {
  return outages
    .filter((outage) => outage.to_ms === null || (input.actions.length === 0 && obstacleDuring(outage)))
    .filter(({ subject }) => subject.kind !== 'workload' && subject.kind !== 'application')
    .map(({ subject }) => subject);
}

function applicationsDownIn({ outages }: Run): readonly string[] {
  return outages.flatMap(({ subject, to_ms }) =>
    subject.kind === 'application' && to_ms === null ? subject.name : [],
  );
}

export class Oracle {
  readonly #runs = new Map<string, Run>();
  /** In minutes: at once, and three hours later if everything runs until then. */
  readonly starts: readonly number[];

  constructor(readonly cluster: Cluster) {
    this.starts = downIn(this.#run([])).length > 0 ? [0] : [0, 180];
  }

  #run(actions: readonly string[], until_ms?: number): Run {
    const key = `${actions.join()} ${until_ms ?? ''}`;
    const run = this.#runs.get(key) ?? simulate(this.cluster, { ...inputOfActions(actions, '--at'), until_ms });
    this.#runs.set(key, run);
    return run;
  }

  #atOnce(faults: readonly Fault[]): readonly Run[] {
    return this.starts.flatMap((start) => waysOf(faults).flatMap((way) => this.#withEachWinner([], way, start)));
  }

  /** Either array of a virtual SAN can win a tie. The run gives it to the node that owns the witness. */
  #withEachWinner(before: readonly string[], faults: readonly Fault[], minute: number): readonly Run[] {
    const { choices, input } = this.#run([...before, ...faults.map((fault) => actionOf(fault, minute))]);
    const first = (input.actions[0]?.time_ms ?? 0) / 60_000;
    const rivals = choices.flatMap(({ rule, rival }) => (rule === 'mirror-tie' ? (rival ?? []) : []));
    return [before, ...rivals.map((rival) => [`${first}m move witness to node ${rival}`, ...before])].flatMap(
      (earlier) => this.#withEachOwner(earlier, faults, minute),
    );
  }

  /** Any node can own the witness when networks split the cluster. The ways of a link say which site continues. */
  #withEachOwner(before: readonly string[], faults: readonly Fault[], minute: number): readonly Run[] {
    const actions = faults.map((one) => actionOf(one, minute));
    const run = this.#run([...before, ...actions]);
    const isRace = run.events.some(({ details, subject }) => details?.rule === 'witness-race' && !subject.cluster);
    const owners = isRace && !faults.some(({ sites }) => sites) ? this.cluster.nodes.all : [];
    return [
      run,
      ...owners.map(({ name }) => this.#run([...before, `${minute}m move witness to node ${name}`, ...actions])),
    ];
  }

  #inOrder(faults: readonly Fault[], start: number, latest = Infinity): readonly Run[] {
    const actions: string[] = [];
    const next = (): number => (actions.length === 0 ? start : Math.floor(this.#run(actions).end_ms / 60_000) + 1);
    for (const fault of faults.slice(0, -1)) actions.push(actionOf(fault, next()));
    return this.#withEachWinner(actions, faults.slice(-1), Math.min(next(), latest));
  }

  /** Returns the names of what stays down after simultaneous faults, from either start. */
  down(faults: readonly Fault[]): ReadonlySet<string> {
    return new Set(this.#atOnce(faults).flatMap((run) => downIn(run).map(({ name }) => name)));
  }

  /** Returns the names of what stays down after faults that follow each other within some minutes. */
  downInOrder(faults: readonly Fault[], start: number, within: number): ReadonlySet<string> {
    return new Set(
      this.#inOrder(faults, start, start + within)
        .slice(0, 1)
        .flatMap(downIn)
        .map(({ name }) => name),
    );
  }

  survives(faults: readonly Fault[]): boolean {
    return this.#atOnce(faults).every((run) => this.#isSurvived(run));
  }

  /** Checks whether simultaneous faults leave an application down that runs without them. */
  losesApplication(faults: readonly Fault[]): boolean {
    const downAnyway = applicationsDownIn(this.#run([]));
    return this.#atOnce(faults).some((run) => applicationsDownIn(run).some((name) => !downAnyway.includes(name)));
  }

  survivesInOrder(faults: readonly Fault[]): boolean {
    return this.starts.every((start) =>
      waysOf(faults).every((way) => this.#inOrder(way, start).every((run) => this.#isSurvived(run))),
    );
  }

  #groupOf({ kind, name }: Subject): Group | undefined {
    const { groups, virtualMachines } = this.cluster;
    return groups.get(kind === 'group' ? name.toLowerCase() : virtualMachines.get(name.toLowerCase())?.group);
  }

  #isUnprotected(subject: Subject): boolean {
    const group = this.#groupOf(subject);
    if (!group) return subject.kind === 'virtual_machine';
    return group.values.priority === 'no_auto_start' || possibleOwners(this.cluster, group).length < 2;
  }

  #hasProtectedService(): boolean {
    const { virtualMachines, groups, guestClusters, nlbClusters } = this.cluster;
    const subjects: readonly Subject[] = [
      ...virtualMachines.all
        .filter(({ values }) => values.state === 'running')
        .map(({ kind, name }) => ({ kind, name })),
      ...groups.all.filter((group) => isOtherRole(group) && shouldRun(group)).map(({ kind, name }) => ({ kind, name })),
    ];
    return guestClusters.all.length + nlbClusters.all.length > 0 || subjects.some((one) => !this.#isUnprotected(one));
  }

  #isSurvived(run: Run): boolean {
    return downIn(run).every(
      (one) => this.#isUnprotected(one) && this.#hasProtectedService() && this.#lostOnlyItsNode(run, one),
    );
  }

  /** Its node was made to fail, while the cluster and all its disks are still there. */
  #lostOnlyItsNode(run: Run, subject: Subject): boolean {
    const { cluster } = this;
    const group = this.#groupOf(subject);
    const machine = cluster.virtualMachines.get(subject.name.toLowerCase());
    const end = endState(run);
    const from_ms = run.outages.findLast((outage) => outage.subject.name === subject.name)?.from_ms ?? 0;
    const isLost = ({ subject: { kind, name }, property, before }: Run['events'][number]['changes'][number]): boolean =>
      kind === subject.kind &&
      name === subject.name &&
      property === 'state' &&
      (before === 'serving' || before === 'online');
    const at = run.events.findLastIndex(({ time_ms, changes }) => time_ms >= from_ms && changes.some(isLost));
    const before = endState({ initial: run.initial, events: run.events.slice(0, Math.max(at, 0)) });
    const node = String(group ? before.get('group', group.name, 'owner') : machine?.values.host?.name);
    const { site: ownSite, rack } = cluster.nodes.get(node.toLowerCase())?.values ?? {};
    const site = ownSite ?? cluster.racks.get(rack?.key)?.values.site;
    const failures = [`fail node ${node}`, `fail site ${site?.name ?? ''}`, `fail rack ${rack?.name ?? ''}`];
    if (at < 0 || !run.input.actions.some(({ text }) => failures.includes(text))) return false;
    if (end.get('cluster', cluster.name, 'state') !== 'running') return !group;
    const paths = [
      ...(machine?.vhds.map(({ path }) => path) ?? []),
      machine?.values.configuration_path,
      machine?.values.iso,
    ];
    const disks = cluster.disks.all.filter(
      ({ key, volumes }) =>
        (group !== undefined && cluster.diskResources.get(key)?.group === group.key) ||
        paths.some((path) => volumes.some(({ name }) => path?.text.startsWith(name))),
    );
    const isDiskLost = ({ name, values, replica }: (typeof disks)[number]): boolean =>
      end.get(replica ? 'disk' : 'storage', replica ? name : (values.storage?.name ?? ''), 'state') === 'failed' ||
      run.input.actions.some(({ text }) => text === `fail disk ${name}`) ||
      (values.shared_volume && end.get('disk', name, 'state') !== 'online');
    return !disks.some(isDiskLost);
  }
}
