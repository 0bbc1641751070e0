/** The impact graph has each service with an outage and no other, each with a path to what has failed. */
import { faultAction } from '../../../src/analysis/failures/faults';
import { servicesOf } from '../../../src/analysis/failures/services';
import type { ImpactNode } from '../../../src/diagram/preview';
import { idOfSubject } from '../../../src/diagram/subjects';
import type { Cluster } from '../../../src/model/cluster';
import { formatAction } from '../../../src/presentation/verdict';
import { writeAction } from '../../../src/run/input';
import { distinct, sumBy } from '../../../src/util/arrays';
import { fitProblems } from '../../diagram/fit';
import { impactAfter, pictureOf } from '../../presentation/impact/graphs';
import { holds, none, same } from '../law';
import type { Sample } from '../sample';

function leadsToFailure({ part, causes }: ImpactNode): boolean {
  return part === 'failed' || causes.some(leadsToFailure);
}

function* isTrueOfRun(cluster: Cluster, { run, graph: { nodes } }: ReturnType<typeof impactAfter>) {
  const after = `after ${run.input.actions.map(writeAction).join('; ')}`;
  const first = run.events.find(({ kind }) => kind === 'action')?.id ?? Infinity;
  const caused = run.outages.filter(({ began }) => (began ?? 0) >= first);
  const ids = nodes.map(({ id }) => id);
  yield same(`the ids ${after}`, ids, distinct(ids));
  yield none(
    `without a cause ${after}`,
    nodes.filter((node) => !leadsToFailure(node)).map(({ id }) => id),
  );
  for (const service of [...servicesOf(cluster), ...cluster.applications.all]) {
    const id = idOfSubject(cluster, service);
    const node = nodes.find((candidate) => candidate.id === id);
    const outages = caused.filter(({ subject }) => idOfSubject(cluster, subject) === id);
    if (node?.part !== 'failed') yield same(`${id} is in the graph ${after}`, node !== undefined, outages.length > 0);
    if (outages.some(({ to_ms }) => to_ms === null))
      yield holds(`${id} stays down ${after}`, node?.effect.level !== 'interrupted');
  }
}

function failureLines({ faults }: Sample): readonly string[] {
  return faults().map((fault) => `0s ${faultAction(fault, 0).text}`);
}

export function* theImpactOfEachFailureIsThatOfItsRun(sample: Sample) {
  for (const line of failureLines(sample)) yield* isTrueOfRun(sample.cluster, impactAfter(sample.cluster, [line]));
}

export async function* theImpactOfSeveralActionsIsDrawnOrCounted(sample: Sample) {
  const { cluster } = sample;
  const pair = [20, 21].flatMap((position) => sample.pick(failureLines(sample), position) ?? []);
  for (const lines of [pair, sample.run().input.actions.map(formatAction)]) {
    const impact = impactAfter(cluster, lines);
    const { nodes } = impact.graph;
    yield* isTrueOfRun(cluster, impact);
    const picture = await pictureOf(cluster, impact.graph);
    yield same(
      'there is no picture',
      picture === undefined,
      nodes.every(({ part }) => part === 'failed'),
    );
    if (!picture) continue;
    const disks = new Set(nodes.filter(({ part }) => part === 'disk').map(({ id }) => id));
    const named = picture.shapes.filter(({ element, isReference }) => element && !isReference && !disks.has(element));
    const counts = picture.shapes.filter(({ id, toggle }) => toggle && !disks.has(id.replace('impact:', '')));
    const shown = named.length + sumBy(counts, ({ name }) => Number(name.replaceAll(/\D/g, '')));
    yield same(`elements after ${lines.join('; ')}`, shown, nodes.length - disks.size);
    yield none(`problems of the picture after ${lines.join('; ')}`, fitProblems({ ...picture, view: 'dependencies' }));
  }
}
