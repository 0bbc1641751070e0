import fc from 'fast-check';
import { readFileSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { causesOfVerdict, coverableElements, coveredElements, runScenario } from '../../src/analysis/scenarios';
import type { Cluster } from '../../src/model/cluster';
import { problemsOfInput } from '../../src/run/input';
import type { Run } from '../../src/run/trace';
import { simulate } from '../../src/simulation/simulate';
import { headOf, inputOf, machineGroup, runOf } from '../simulation/support';
import { clusterOf } from '../support/design';

const examples = path.resolve(import.meta.dirname, '../../examples');

const twoMachines = [
  headOf({ version: '2016', nodes: 3 }),
  machineGroup({ name: 'V', group: 'owner = "HV-01"' }),
  machineGroup({ name: 'W', group: 'owner = "HV-02"', machine: 'possible_owners = ["HV-02"]' }),
].join('\n');

function scenarioRun(design: string, scenario: string): { cluster: Cluster; run: Run } {
  const cluster = clusterOf(`${design}\nscenario "S" {\n${scenario}\n}\n`);
  const [only] = cluster.scenarios.all;
  const trial = only && runScenario(cluster, only);
  if (!trial || !('run' in trial)) throw new Error(`It was not run: ${trial?.refused ?? 'no scenario'}`);
  return { cluster, run: trial.run };
}

describe('a scenario', () => {
  it.each([
    ['at 0s fail node "HV-09"', "There is no node 'HV-09' in this design.", 'at 0s fail node "HV-09"'],
    ['at 0s fail node "HV-01"\nexpect X online', "'X'", 'expect X online'],
  ])('that names an undeclared element (%s) is refused at its line', (lines, message, at) => {
    const cluster = clusterOf(`${twoMachines}\nscenario "S" {\n${lines}\n}\n`);
    const [only] = cluster.scenarios.all;
    const trial = only && runScenario(cluster, only);
    if (!trial || 'run' in trial) throw new Error('It was run.');
    expect(trial.refused).toContain(message);
    const { declaration, span } = trial.place;
    expect(declaration.text.slice(span.start, span.end).trim()).toBe(at);
  });
});

describe('the causes of a verdict', () => {
  it.each([
    [
      'the last thing that happened to its subject and why',
      'at 0s fail node "HV-02"\nexpect W online at 10m',
      [/Role W waits/, /HV-02/],
    ],
    ['the event that began an outage', 'at 0s crash virtual_machine V\nexpect no outage of V', [/V/, /crash/]],
    ['nothing where nothing happened to it', 'at 0s fail witness\nexpect V offline', []],
  ])('is %s', (_, lines, texts) => {
    const { cluster, run } = scenarioRun(twoMachines, lines);
    expect(run.verdicts.map(({ passed }) => passed)).toEqual([false]);
    const behind = causesOfVerdict(cluster, run, 0).map(({ text }) => text);
    if (texts.length === 0) expect(behind).toEqual([]);
    else {
      expect(behind[0]).toMatch(texts[0] ?? /./);
      expect(behind.at(-1)).toMatch(texts[1] ?? /./);
    }
  });

  it('never include later events', () => {
    const { cluster, run } = scenarioRun(
      twoMachines,
      'at 0s fail node "HV-02"\nexpect W online at 10m\nat 1h repair node "HV-02"\nexpect W online at 2h',
    );
    expect(run.verdicts.map(({ passed }) => passed)).toEqual([false, true]);
    const [nearest] = causesOfVerdict(cluster, run, 0);
    expect(nearest?.time_ms).toBeLessThanOrEqual(600_000);
  });
});

function exercised(cluster: Cluster, run: Run): readonly string[] {
  const all = coverableElements(cluster);
  return coveredElements(cluster, run).map(
    (position) => `${all[position]?.subject.kind} ${all[position]?.subject.name}`,
  );
}

describe('the coverage of a run', () => {
  const cluster = clusterOf(twoMachines);

  it('has the changed elements, their parents, and the candidates of decisions', () => {
    const names = exercised(cluster, runOf(cluster, ['0s fail node "HV-01"']));
    expect(names).toEqual(
      expect.arrayContaining(['node HV-01', 'node HV-02', 'node HV-03', 'group V', 'resource V', 'disk V disk']),
    );
    expect(names).not.toContain('group W');
    expect(names).not.toContain('disk W disk');
    expect(names).not.toContain('storage SAN');
  });

  it('is only the witness if only the witness fails', () => {
    const names = exercised(cluster, runOf(cluster, ['0s fail witness']));
    expect(names).toContain('witness Witness');
    expect(names.filter((name) => /^(?:node|group|resource)/.test(name))).toEqual([]);
  });

  it.each(['switch ToR1', 'server DC1'])('has the %s that fails, and not the other one', (element) => {
    const devices = clusterOf(`${twoMachines}\nswitch ToR1\nserver DC1\n`);
    const names = exercised(devices, runOf(devices, [`0s fail ${element}`]));
    expect(names.filter((name) => /^(?:switch|server)/.test(name))).toEqual([element]);
  });

  it('counts the node of a guest cluster as its virtual machine', () => {
    const guests = clusterOf(readFileSync(path.join(examples, 'guests.hacluster'), 'utf8'));
    const names = exercised(guests, runOf(guests, ['0s crash virtual_machine "SQL-1"']));
    expect(names).toEqual(expect.arrayContaining(['resource SQL-1', 'group SQL-1']));
  });

  it('has only declared elements, is sorted, and is the same every time', () => {
    const nodes = cluster.nodes.all.map(({ name }) => name);
    const actions = ['fail node', 'stop node', 'pause node', 'isolate node', 'repair node'];
    const line = fc.tuple(fc.nat(600), fc.constantFrom(...actions), fc.constantFrom(...nodes));
    fc.assert(
      fc.property(fc.array(line, { maxLength: 5 }), (lines) => {
        const sorted = [...lines].sort(([a], [b]) => a - b).map(([time, form, node]) => `${time}s ${form} "${node}"`);
        const input = inputOf(sorted);
        fc.pre(problemsOfInput(cluster, input).length === 0);
        const positions = coveredElements(cluster, simulate(cluster, input));
        expect(positions).toEqual([...new Set(positions)].sort((a, b) => a - b));
        expect(positions.every((position) => coverableElements(cluster)[position] !== undefined)).toBe(true);
        expect(coveredElements(cluster, simulate(cluster, input))).toEqual(positions);
      }),
      { numRuns: 40 },
    );
  });
});

describe('the elements of a design', () => {
  it.each(readdirSync(examples).filter((file) => file.endsWith('.hacluster')))('of %s are each listed once', (file) => {
    const all = coverableElements(clusterOf(readFileSync(path.join(examples, file), 'utf8')));
    const places = all.map(({ declaration, block }) => [declaration, block.span.start] as const);
    const distinct = new Set(all.map(({ subject }) => `${subject.kind} ${subject.name.toLowerCase()}`));
    expect(distinct.size).toBe(all.length);
    expect(places.length).toBeGreaterThan(5);
  });
});
