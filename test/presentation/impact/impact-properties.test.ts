import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { faultAction, possibleFaults } from '../../../src/analysis/failures/faults';
import { servicesOf } from '../../../src/analysis/failures/services';
import { idOfSubject } from '../../../src/diagram/subjects';
import type { ImpactNode } from '../../../src/diagram/preview';
import type { Cluster } from '../../../src/model/cluster';
import { faultKinds } from '../../../src/model/kinds';
import { sumBy } from '../../../src/util/arrays';
import { anyDesign } from '../../analysis/any-design';
import { anyActions } from '../../analysis/any-scenario';
import { anyDesignWithTargets } from '../../analysis/laws/any-targets';
import { examples, exampleText } from '../../diagram/examples';
import { fitProblems } from '../../diagram/fit';
import { clusterOf } from '../../support/design';
import { hasFixedCases, propertyRuns } from '../../support/property-runs';
import { impactAfter, pictureOf } from './graphs';

function leadsToFailure({ part, causes }: ImpactNode): boolean {
  return part === 'failed' || causes.some(leadsToFailure);
}

function expectTrueOfRun(cluster: Cluster, actions: readonly string[]) {
  const { run, graph } = impactAfter(cluster, actions);
  const { nodes } = graph;
  const message = actions.join(', ');
  const first = run.events.find(({ kind }) => kind === 'action')?.id ?? Infinity;
  const caused = run.outages.filter(({ began }) => (began ?? 0) >= first);
  const outagesOf = (id: string) => caused.filter(({ subject }) => idOfSubject(cluster, subject) === id);
  expect(new Set(nodes.map(({ id }) => id)).size, message).toBe(nodes.length);
  expect(
    nodes.filter((node) => !leadsToFailure(node)),
    message,
  ).toEqual([]);

  for (const service of [...servicesOf(cluster), ...cluster.applications.all]) {
    const id = idOfSubject(cluster, service);
    const node = nodes.find((candidate) => candidate.id === id);
    const outages = outagesOf(id);
    if (node?.part !== 'failed') expect(node !== undefined, `${id}: ${message}`).toBe(outages.length > 0);
    if (outages.some(({ to_ms }) => to_ms === null))
      expect(node?.effect.level, `${id}: ${message}`).not.toBe('interrupted');
  }
  return graph;
}

async function expectDrawnOrCounted(cluster: Cluster, actions: readonly string[]): Promise<void> {
  const graph = expectTrueOfRun(cluster, actions);
  const picture = await pictureOf(cluster, graph);
  expect(picture === undefined).toBe(graph.nodes.every(({ part }) => part === 'failed'));
  if (!picture) return;
  const disks = new Set(graph.nodes.filter(({ part }) => part === 'disk').map(({ id }) => id));
  const named = picture.shapes.filter(({ element, isReference }) => element && !isReference && !disks.has(element));
  const counts = picture.shapes.filter(({ id, toggle }) => toggle && !disks.has(id.replace('impact:', '')));
  expect(named.length + sumBy(counts, ({ name }) => Number(name.replaceAll(/\D/g, '')))).toBe(
    graph.nodes.length - disks.size,
  );
  expect(fitProblems({ ...picture, view: 'dependencies' }), actions.join()).toEqual([]);
}

function singleFailures(cluster: Cluster): readonly string[] {
  return possibleFaults(cluster, faultKinds).map((fault) => `0s ${faultAction(fault, 0).text}`);
}

describe('the impact graph has each service with an outage and no other, each with a path to what has failed', () => {
  it.runIf(hasFixedCases).each(examples)('in the example %s', (name) => {
    const cluster = clusterOf(exampleText(name));
    for (const action of singleFailures(cluster)) expectTrueOfRun(cluster, [action]);
  });

  it('in random designs, after each single failure, two at once, and a scenario', async () => {
    const designs = fc.oneof(
      anyDesign,
      anyDesignWithTargets.map(([text]) => text),
    );
    const property = fc.asyncProperty(designs, anyActions, fc.nat(), fc.nat(), async (text, actionsFor, ...picks) => {
      const cluster = clusterOf(text);
      const failures = singleFailures(cluster);
      for (const action of failures) expectTrueOfRun(cluster, [action]);
      await expectDrawnOrCounted(
        cluster,
        picks.flatMap((pick) => failures[pick % failures.length] ?? []),
      );
      await expectDrawnOrCounted(
        cluster,
        actionsFor(cluster).map((line) => line.replace('at ', '')),
      );
    });
    await fc.assert(property, { numRuns: propertyRuns(40) });
  });
});
