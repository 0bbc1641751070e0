/** A saved run shows what it showed when it was saved, whatever has happened to its design since. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { runResult } from '../../src/analysis/result/result';
import { shownStatusesAt } from '../../src/analysis/result/statuses';
import { stateViewOf } from '../../src/diagram/state-view';
import type { SavedTrace } from '../../src/interchange/hatrace/schema';
import { parseSavedTrace } from '../../src/interchange/hatrace/read';
import { replayedCluster, replayedRun } from '../../src/interchange/hatrace/replay';
import { savedTrace, writeTrace } from '../../src/interchange/hatrace/write';
import type { Cluster } from '../../src/model/cluster';
import { kindsWithState } from '../../src/model/kinds';
import { providersBehind } from '../../src/model/needs/storage';
import { describeResult } from '../../src/presentation/result/headline';
import { historyOf } from '../../src/run/history';
import { isImpaired } from '../../src/run/status/states';
import { declaredSubjects } from '../../src/run/subjects';
import { subjectKey, subjectOf, type Run, type Subject } from '../../src/run/trace';
import { stateWords } from '../../src/server/features/inline-state';
import { anyDesign, anyDesignWithInfrastructure } from '../analysis/any-design';
import { anyActions } from '../analysis/any-scenario';
import { clusterOf } from '../support/design';
import { propertyRuns } from '../support/property-runs';
import { runOf } from '../support/result';
import { runViewOf } from '../support/run-view';

type Shown = readonly [Cluster, Run];

function reopened([cluster, run]: Shown, changedText: string, lacking: object = {}): Shown {
  const trace: SavedTrace = { ...savedTrace(cluster, run, ''), ...lacking };
  const parsed = parseSavedTrace(writeTrace(trace));
  if ('problem' in parsed) throw new Error(parsed.problem);
  const shownWith = replayedCluster(parsed.trace, clusterOf(changedText));
  return [shownWith, replayedRun(parsed.trace, shownWith, true)];
}

const withoutStart: object = { initial: undefined, continues: undefined };

function subjectsOf(cluster: Cluster): readonly Subject[] {
  return kindsWithState.flatMap((kind) => declaredSubjects[kind](cluster).all.map(({ name }) => subjectOf(kind, name)));
}

/** Returns the words at each element, and the node of each virtual machine. */
function shownAt([cluster, run]: Shown, step: number): Readonly<Record<string, string | undefined>> {
  const state = historyOf(run).at(step);
  const wordsOf = stateWords(cluster, { run, state, step });
  const owners = stateViewOf(cluster, state);
  return Object.fromEntries([
    ...subjectsOf(cluster).map((subject) => [subjectKey(subject), wordsOf(subject)?.text] as const),
    ...cluster.virtualMachines.all.map((machine) => [`host of ${machine.name}`, owners.hostOf(machine)] as const),
  ]);
}

function someSteps({ events }: Run): readonly number[] {
  return [0, 0.2, 0.4, 0.6, 0.8, 1].map((share) => Math.round(share * events.length));
}

function impairedAt([cluster, run]: Shown, step: number): readonly string[] {
  const statuses = shownStatusesAt(cluster, run, step);
  const impaired = subjectsOf(cluster).filter((subject) => {
    const status = statuses.of(subject);
    return status && isImpaired(status);
  });
  return impaired.map(subjectKey);
}

const vm = (name: string, owner: string, more = ''): string =>
  `group ${name} { owner = ${owner}  virtual_machine ${name} {
    memory = 4GB  vhd "C:\\ClusterStorage\\Volume1\\${name}.vhdx"  ${more} } }\n`;
const design = `cluster C { version = "2022"  quorum { witness = "account" } }
  node N1 { memory = 64GB }  node N2 { memory = 64GB }  node N3 { memory = 64GB }
  storage SAN  storage Spare
  disk CSV1 { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\Volume1" }
  disk CSV2 { storage = Spare  shared_volume = true  volume "C:\\ClusterStorage\\Volume2" }
  ${vm('Web', 'N1')}${vm('Jira', 'N2')}${vm('Lab', 'N3', 'state = off')}
  virtual_machine Local { host = N3  memory = 2GB }
  application Shop { needs = Web }\n`;
const saved = runOf(design, 'at 0s fail node N1; at 0s fail storage Spare');
const end = saved[1].events.length;

describe('a saved run', () => {
  it.each([
    ['another owner', 'owner = N2', 'owner = N1'],
    ['another host', 'host = N3', 'host = N1'],
    ['another volume', 'Volume1\\Jira', 'Volume2\\Jira'],
    ['another storage', 'storage = SAN', 'storage = Spare'],
    ['more memory', 'memory = 4GB', 'memory = 400GB'],
    ['a smaller node', 'N2 { memory = 64GB', 'N2 { memory = 1GB'],
    ['a node that is down', 'N2 { memory', 'N2 { state = down  memory'],
    ['a virtual machine that is turned on', 'state = off', ''],
    ['a virtual machine that is turned off', 'Web.vhdx"', 'Web.vhdx"  state = off'],
    ['a role that is offline', 'owner = N1', 'owner = N1  state = offline'],
    ['another name of the cluster', 'cluster C', 'cluster D'],
  ])('shows the same with %s', (_, before, after) => {
    const shown = reopened(saved, design.replaceAll(before, after));
    for (let step = 0; step <= end; step += 1) expect(shownAt(shown, step)).toEqual(shownAt(saved, step));
    expect(describeResult(...shown).headline).toBe(describeResult(...saved).headline);
    const ids = { run: '', session: '' };
    expect(runViewOf(...shown, ids).rows).toEqual(runViewOf(...saved, ids).rows);
  });

  it.each([
    ['a new virtual machine', design + vm('New', 'N1'), 'virtual_machine New'],
    ['a new node', `${design}node N4`, 'node N4'],
    ['a new disk', `${design}disk New { storage = Spare }`, 'disk New'],
    ['a new application', `${design}application New { needs = Web }`, 'application New'],
    ['a renamed virtual machine', design.replaceAll('Web', 'Portal'), 'virtual_machine Portal'],
    ['a renamed application', design.replaceAll('Shop', 'Store'), 'application Store'],
    ['a virtual machine in a renamed role', design.replace('group Jira', 'group Tickets'), 'virtual_machine Jira'],
    ['a renamed node', design.replaceAll('N1', 'N9'), 'node N9'],
  ])('has no state for %s, and keeps its outages', (_, text, key) => {
    const shown = reopened(saved, text);
    expect(shownAt(shown, end)[key]).toBe('not recorded');
    expect(describeResult(...shown).headline).toBe(describeResult(...saved).headline);
    expect(runResult(...shown).affected.map(({ subject }) => subject.name)).toEqual(['Web']);
  });

  it('keeps a virtual machine on its volume', () => {
    const [cluster] = reopened(saved, design.replace('Volume1\\Jira', 'Volume2\\Jira'));
    const role = cluster.groups.get('jira');
    expect(role && [...providersBehind(cluster, role)].map(({ name }) => name)).toEqual(['CSV1']);
  });

  it('keeps the owner of a volume if that node is renamed', () => {
    const ownersAt = ([cluster, run]: Shown) =>
      cluster.disks.all.map((disk) => stateViewOf(cluster, historyOf(run).at(0)).ownerOfDisk(disk));
    expect(ownersAt(reopened(saved, design.replaceAll(/N([123])/g, 'M$1')))).toEqual(ownersAt(saved));
  });

  it.each([
    ['the same design', '', '', 'online on N2'],
    ['a changed design', 'owner = N2', 'owner = N1', 'not recorded'],
  ])('without a start shows what its events do not name, with %s', (_, before, after, expected) => {
    const [cluster, run] = saved;
    const trace: SavedTrace = { ...savedTrace(cluster, run, ''), ...withoutStart };
    const current = before === '' ? cluster : replayedCluster(trace, clusterOf(design.replace(before, after)));
    const shown = shownAt([current, replayedRun(trace, current, true)], end);
    expect(shown['group Jira']).toBe(expected);
    expect(shown['group Web']).toBe(shownAt(saved, end)['group Web']);
  });
});

it('a saved run without a start shows a mirror as online, although it does not name its arrays and their nodes', () => {
  const mirrored = `network Sync { role = none }\n${design.replace('storage SAN', '$& { mirrored = [N1, N2]  networks = [Sync] }')}`;
  const original = runOf(mirrored, 'at 0s disconnect node N3 from network Sync');
  const shown = reopened(original, mirrored.replace('owner = N2', 'owner = N1'), withoutStart);
  expect(shownAt(shown, original[1].events.length)['storage SAN']).toBe('online');
});

/** Gives the `owner` and `host` attributes of a design other nodes. */
function withOtherOwners(text: string, choices: readonly number[]): string {
  const { nodes } = clusterOf(text);
  let count = 0;
  return text.replaceAll(/\b(owner|host) += "?([\w-]+)"?/g, (written, attribute: string, name: string) => {
    count += 1;
    const other = nodes.all[(choices[count % choices.length] ?? 0) % nodes.all.length];
    return other && nodes.get(name.toLowerCase()) ? `${attribute} = "${other.name}"` : written;
  });
}

const cases = fc
  .tuple(fc.oneof(anyDesign, anyDesignWithInfrastructure), anyActions, fc.array(fc.nat(9), { minLength: 1 }))
  .map(([text, actionsFor, choices]) => ({
    text,
    actions: actionsFor(clusterOf(text)).join('\n'),
    changed: withOtherOwners(text, choices),
  }));

describe('after any change of owners', { tags: 'slow' }, () => {
  it('a saved run shows the states that it showed when it was saved', () => {
    const property = fc.property(cases, ({ text, actions, changed }) => {
      const original = runOf(text, actions);
      const shown = reopened(original, changed);
      for (const step of someSteps(original[1])) expect(shownAt(shown, step)).toEqual(shownAt(original, step));
      expect(describeResult(...shown).headline).toBe(describeResult(...original).headline);
    });
    fc.assert(property, { numRuns: propertyRuns(100) });
  });

  it('a saved run without a start shows no problem that it did not show', () => {
    const property = fc.property(cases, ({ text, actions, changed }) => {
      const original = runOf(text, actions);
      const shown = reopened(original, changed, withoutStart);
      for (const step of someSteps(original[1]))
        expect(impairedAt(original, step)).toEqual(expect.arrayContaining([...impairedAt(shown, step)]));
    });
    fc.assert(property, { numRuns: propertyRuns(100) });
  });
});
