/** What a drain moves where, and what takes time when the roles return. */
import { machineNames } from '../../analysis/maintenance/moves';
import type { Maintenance, MaintenanceStep } from '../../analysis/maintenance/plan';
import type { Cluster } from '../../model/cluster';
import { capitalised, formatSome, paragraph } from '../../util/text';
import { describeSaving, formatLoad, movesByTarget, type DrainTarget } from './sentences';

/** More names for one node, or more nodes, are counted. */
const maxNamed = { roles: 4, targets: 4 } as const;

/** What moves by hand, or in SQL Server, has a step of its own. */
function onlyDrained({ groups }: Cluster, step: MaintenanceStep): MaintenanceStep {
  const names = new Set([
    ...[...step.movedFirst, ...step.failovers].map(({ group }) => group),
    ...step.memoryMoves.map(({ group }) => group.name),
    ...step.measures.switchovers.map(({ name }) => name),
  ]);
  const machines = new Set(machineNames(groups.all.filter(({ name }) => names.has(name))));
  return {
    ...step,
    moves: step.moves.filter(({ machine }) => !machines.has(machine)),
    roleMoves: step.roleMoves.filter(({ group }) => !names.has(group)),
  };
}

/** Returns `A and B (saved) to H2; C to H3`. */
function formatTargets(targets: readonly DrainTarget[]): string {
  if (targets.length > maxNamed.targets) return `to ${targets.length} nodes`;
  const named = targets.map(({ host, services }) => {
    const names = services.map(({ name, mode }) => (mode === 'live' ? name : `${name} (${mode})`));
    return `${formatSome(names, maxNamed.roles)} to ${host}`;
  });
  return named.join('; ');
}

export function describeDeparture(cluster: Cluster, plan: Maintenance, whole: MaintenanceStep): string {
  const step = onlyDrained(cluster, whole);
  const drained = formatTargets(movesByTarget(plan, step.moves, step.roleMoves));
  const late = formatTargets(movesByTarget(plan, step.atShutdown, step.rolesAtShutdown));
  const where = [drained, late && `${late} at the shutdown`].filter((text) => text !== '').join('; ');
  return paragraph(
    where && `${formatLoad(cluster, step)}: ${where}.`,
    step.savingInDrain && `${capitalised(describeSaving(step.savingInDrain))}.`,
  );
}

export function describeReturn({ savingInReturn }: MaintenanceStep): string | undefined {
  return savingInReturn && `${capitalised(describeSaving(savingInReturn))}.`;
}
