/** What a second failure would stop during a maintenance plan. */
import { worstFirst } from '../../analysis/failures/outcome';
import { timeWithoutReserve, type Maintenance } from '../../analysis/maintenance/plan';
import { distinct, present } from '../../util/arrays';
import { formatSome, paragraph } from '../../util/text';
import type { MachineWord } from '../capacity/sentences';
import { describeRisk, formatSeconds } from './sentences';

/** Names the steps in which a second failure keeps roles down, and describes the worst. */
function describeSecondNode(plan: Maintenance, machine: MachineWord): string | undefined {
  const steps = plan.steps.filter(({ host }) => !plan.breakdowns.some((breakdown) => breakdown.host === host));
  const risks = steps.flatMap(({ host, risk, repairRisk }) =>
    [...present(risk), ...present(repairRisk)].map((own) => ({ host, risk: own })),
  );
  const [worst] = risks.toSorted((left, right) => worstFirst(left.risk, right.risk));
  if (!worst) return undefined;
  const needsWitness = risks.some(({ risk }) => risk.needsWitness);
  const hosts = distinct(risks.map(({ host }) => host));
  const when = hosts.length > 1 ? `during the maintenance of ${worst.host}` : undefined;
  const data = distinct(risks.flatMap(({ risk }) => risk.dataAtRisk));
  return paragraph(
    `For ${formatSeconds(timeWithoutReserve({ ...plan, steps }))}, while ${formatSome(hosts, 3, 'or')} is updated, a second failure would keep roles down.`,
    `${describeRisk({ ...worst.risk, needsWitness }, machine, when)}.`,
    data.length > 0 && `Data may be lost in ${formatSome(data)}.`,
  );
}

/** Says what must not fail during a plan: a second node, or a drive. */
export function riskLines(plan: Maintenance, machine: MachineWord): readonly string[] {
  const exposed = plan.steps.filter(({ driveRisk }) => driveRisk);
  const volumes = formatSome(distinct(exposed.flatMap(({ driveRisk }) => driveRisk?.volumes ?? [])));
  const hosts = formatSome(exposed.map(({ host }) => host));
  const ofDrives = `One failed drive in another node can stop ${volumes} during the maintenance of ${hosts}.`;
  return [...present(describeSecondNode(plan, machine)), ...(exposed.length > 0 ? [ofDrives] : [])];
}
