import { movableGroups } from '../../analysis/moves/moves';
import type { Cluster } from '../../model/cluster';
import type { Group } from '../../model/elements';
import { bytesPerMb, formatMemory } from '../../model/memory';
import { startingMachines } from '../../model/start';
import type { MoveTable, MoveTableRow } from '../../protocol/moves';
import { verdicts } from './verdicts';

/** Maximum number of virtual machines of a group that are named; of the others, only the number is shown. */
const maxNames = 3;

function rowOf(group: Group): MoveTableRow {
  const machines = startingMachines(group);
  if (machines.length === 0) return { group: group.name, detail: 'no VMs' };
  const memory = formatMemory(machines.reduce((sum, { values }) => sum + (values.memory ?? 0), 0) / bytesPerMb);
  const names = machines.map(({ name }) => name).filter((name) => name.toLowerCase() !== group.key);
  const said = names.length > maxNames ? `${String(machines.length)} VMs` : names.join(', ');
  return { group: group.name, detail: said === '' ? memory : `${said}, ${memory}` };
}

/** The table of a design before any move was tried. */
export function tableOf(cluster: Cluster, id: number): MoveTable {
  const groups = movableGroups(cluster);
  return {
    id,
    cluster: cluster.name,
    nodes: cluster.nodes.all.map(({ name }) => name),
    rows: groups.map(rowOf),
    idle: cluster.groups.all.length - groups.length,
    verdicts,
  };
}
