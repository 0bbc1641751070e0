/** What to do about a maintenance plan that has an outage. */
import type { DriveRisk } from '../../analysis/maintenance/drive-failure';
import type { Maintenance, MaintenanceStep } from '../../analysis/maintenance/plan';
import { outageHeadline } from '../../interchange/export/checklist';
import { formatMemory } from '../../model/memory';
import { formatCriticalNodes } from '../../model/pool-copies';
import { distinct } from '../../util/arrays';
import { formatSome } from '../../util/text';
import { describeObstacles } from './sentences';

function memoryAdvice(steps: readonly MaintenanceStep[]): readonly string[] {
  const shortages = steps.flatMap(({ host, shortage }) => (shortage ? [{ host, ...shortage }] : []));
  const helped = shortages.filter(({ movesHelp }) => movesHelp).map(({ host }) => host);
  const [worst] = shortages
    .filter(({ movesHelp }) => !movesHelp)
    .toSorted((one, other) => other.missingMb - one.missingMb);
  const moves = `Live moves before the drain of ${formatSome(helped)} free the memory that it lacks`;
  // The moves change where the roles are in the later steps, which can end their shortage too.
  const isReal = worst && (worst.missingMb > 0 || helped.length === 0);
  return [...(helped.length > 0 ? [moves] : []), ...(isReal ? describeShortage(worst) : [])];
}

function describeShortage(
  worst: NonNullable<MaintenanceStep['shortage']> & { readonly host: string },
): readonly string[] {
  if (worst.missingMb > 0) {
    return [
      `While ${worst.host} is off, the other nodes lack ${formatMemory(worst.missingMb)} of memory`,
      'Add memory or a node, or stop virtual machines',
    ];
  }
  return [
    `While ${worst.host} is off, the other nodes have enough free memory together, but no node that can take ${formatSome(worst.groups)} has enough`,
    worst.movesHelp === undefined
      ? 'Moves that free it were not tried: move roles yourself, or put this node earlier in the order'
      : 'No live moves were found that free it: add memory or a node, or distribute the roles differently',
  ];
}

/** Returns the ways out of an outage, as sentences without a period; none for a possible plan. */
export function describeAdvice(plan: Maintenance): readonly string[] {
  const { isPossible, steps, breakdowns, refusedDrains, downAtRest, interrupted } = plan;
  if (isPossible) return [];
  const breaks = (kind: string): boolean => breakdowns.some((one) => one.kind === kind);
  // A breakdown keeps everything from moving.
  const working = steps.filter(({ host }) => !breakdowns.some((one) => one.host === host));
  // What a drain leaves behind can still move live at the shutdown.
  const withOutage = new Set(interrupted.map(({ service }) => service.name));
  const staying = working.flatMap(({ stuck, stuckRoles, shortage }) =>
    [...stuck, ...stuckRoles].filter((name) => withOutage.has(name) && !shortage?.machines.includes(name)),
  );
  const keptApart = distinct(working.flatMap((step) => step.keptApart));
  const advice = [
    downAtRest.length > 0 && 'First correct what does not run without maintenance',
    refusedDrains.length > 0 && 'First start or resume all nodes of the pool, and wait until their data is repaired',
    breaks('quorum') && 'To keep quorum, the other nodes need a majority: check the witness and the votes',
    breaks('storage') && 'Shared storage has to work without any one node: check its paths, copies and replicas',
    ...memoryAdvice(steps),
    keptApart.length > 0 &&
      `Anti-affinity leaves no node for ${formatSome(keptApart)}: add a node, or use a soft rule or a class that is not enforced`,
    staying.length > 0 && `Announce the outage of ${formatSome([...new Set(staying)])}`,
  ].filter((one) => typeof one === 'string');
  return advice.length > 0 ? advice : ['Simulate the plan to see where the outage begins, or try another order'];
}

/** Says which volumes one failed drive would stop during the maintenance of a node, without a period. */
export function describeDriveRisk({ volumes, nodes }: DriveRisk): string {
  return `One failed drive in ${formatCriticalNodes(nodes)} can stop ${formatSome(volumes)} meanwhile`;
}

/** Names the resiliency that survives a failed drive during maintenance; undefined if no volume needs it. */
export function describeResiliencyAdvice({ steps }: Maintenance): string | undefined {
  const risks = steps.flatMap(({ driveRisk }) => driveRisk ?? []);
  if (risks.length === 0) return undefined;
  const volumes = formatSome(distinct(risks.flatMap((risk) => risk.volumes)));
  const resiliency = risks.every(({ poolSize }) => poolSize === 2)
    ? 'nested resiliency (nested_two_way_mirror, from Windows Server 2019 on)'
    : 'at least three copies';
  return `To survive a failed drive during maintenance, create ${volumes} with ${resiliency}. That takes more space.`;
}

/** Returns why a plan has an outage, and what to do, as sentences without a period. */
export function describeWarnings(plan: Maintenance): readonly string[] {
  return [...describeObstacles(plan), ...describeAdvice(plan)];
}

/** Says in one paragraph that a plan has an outage, why, and what to do. */
export function describeImpossible(plan: Maintenance): string {
  return `${[outageHeadline(plan), ...describeWarnings(plan)].join('. ')}.`;
}
