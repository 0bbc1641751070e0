/** What a second failure would stop during a maintenance plan. */
import { worstFirst } from '../../analysis/failures/outcome';
import { timeWithoutReserve } from '../../analysis/maintenance/obstacles';
import type { Maintenance } from '../../analysis/maintenance/plan';
import type { Cluster } from '../../model/cluster';
import { distinct, present } from '../../util/arrays';
import { formatSome, paragraph } from '../../util/text';
import { formatWorkElements } from './reasons';
import { describeSecondLosses, formatSeconds } from './sentences';

/** Returns `while HV-01 or HV-02 is updated`, `during the work on site North`. */
function formatWhile(cluster: Cluster, { isPatchNight, steps }: Maintenance, hosts: readonly string[]): string {
  if (isPatchNight) return `while ${formatSome(hosts, 3, 'or')} is updated`;
  return `during the work on ${formatWorkElements(
    cluster,
    steps.filter(({ host }) => hosts.includes(host)),
  )}`;
}

/** Undefined unless a second failure costs quorum while the witness is off, and a site is left that could hold it. */
function describeAbsentWitness(cluster: Cluster, steps: Maintenance['steps']): string | undefined {
  const exposed = steps.filter(
    ({ isWitnessOff, measures, risk }) =>
      (isWitnessOff || measures.removesWitness) && risk?.lost.some(({ why }) => why === 'quorum'),
  );
  const sites = cluster.sites.all
    .map(({ name }) => name)
    .filter((name) => !exposed.some(({ measures: { element } }) => element.kind === 'site' && element.name === name));
  if (exposed.length === 0 || sites.length === 0) return undefined;
  return `The witness is off meanwhile. To keep its vote, first move it to a share in ${formatSome(sites, 3, 'or')} that stays on.`;
}

/** Says in one line for how long a second failure keeps roles down, and what the worst one does. */
function describeSecondNode(cluster: Cluster, plan: Maintenance): string | undefined {
  const steps = plan.steps.filter(({ host }) => !plan.breakdowns.some((breakdown) => breakdown.host === host));
  const risks = steps.flatMap(({ host, risk, repairRisk }) =>
    [...present(risk), ...present(repairRisk)].map((own) => ({ host, risk: own })),
  );
  const [worst] = risks.toSorted((left, right) => worstFirst(left.risk, right.risk));
  if (!worst) return undefined;
  const needsWitness = risks.some(({ risk }) => risk.needsWitness);
  const hosts = distinct(risks.map(({ host }) => host));
  const when = hosts.length < plan.steps.length ? `, ${formatWhile(cluster, plan, hosts)}` : '';
  const isNodeOff = steps.some(({ risk, measures }) => risk && measures.nodes.length > 0);
  const withoutFigures = worst.risk.lost.map((loss) => ({ ...loss, shortage: undefined }));
  const data = distinct(risks.flatMap(({ risk }) => risk.dataAtRisk));
  return paragraph(
    `For ${formatSeconds(timeWithoutReserve({ ...plan, steps }))}${when}, no ${isNodeOff ? 'second ' : ''}node${needsWitness ? ' or witness' : ''} may fail.`,
    `If ${worst.risk.host} does, ${describeSecondLosses({ ...worst.risk, lost: withoutFigures })}.`,
    describeAbsentWitness(cluster, steps),
    data.length > 0 && `Data may be lost in ${formatSome(data)}.`,
  );
}

/** Says what must not fail during a plan: a second node, or a drive. */
export function riskLines(cluster: Cluster, plan: Maintenance): readonly string[] {
  const exposed = plan.steps.filter(({ driveRisk }) => driveRisk);
  const volumes = formatSome(distinct(exposed.flatMap(({ driveRisk }) => driveRisk?.volumes ?? [])));
  const hosts = formatSome(exposed.map(({ host }) => host));
  const ofDrives = `One failed drive in another node can stop ${volumes} during the maintenance of ${hosts}.`;
  return [...present(describeSecondNode(cluster, plan)), ...(exposed.length > 0 ? [ofDrives] : [])];
}
