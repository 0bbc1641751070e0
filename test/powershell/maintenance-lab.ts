/** Writes a checklist, and the cluster in memory on which it runs. */
import { planMaintenance } from '../../src/analysis/maintenance/planner';
import { machinesOf } from '../../src/model/owners';
import { availabilityGroupType, availabilityResourcesOf } from '../../src/model/replicas';
import { runToEnd } from '../../src/util/slices';
import { maintenanceScript } from '../../src/presentation/maintenance/script';
import { clusterOf } from '../support/design';

/** How the cluster and its administrator differ from the design. `maintenance.psm1` reads it. */
export interface Lab {
  readonly nodes?: readonly string[];
  readonly groups?: readonly { name: string; owner: string; resource: string; type: string }[];
  /** The real owners of roles, and those of low priority. */
  readonly owners?: Readonly<Record<string, string>>;
  readonly low?: readonly string[];
  /** With this, the log has what the administrator does in guests, and what their users lose. */
  readonly guests?: {
    readonly roles?: readonly { name: string; owner: string }[];
    readonly nlb?: readonly string[];
    readonly unclustered?: readonly { name: string; node: string }[];
    /** A role of the hosts that moves when this answer is first given. */
    readonly move?: { answer: string; group: string; to: string };
  };
  readonly states?: Readonly<Record<string, string>>;
  readonly storage?: 'pool' | 'replica';
  /** What is typed first. */
  readonly answers?: readonly string[];
  /** A cmdlet that writes an error. */
  readonly fails?: string;
  readonly drainStatus?: string;
  /** The roles that a drain cannot move. */
  readonly stuck?: readonly string[];
  /** The state of the witness, or `none`. */
  readonly witness?: string;
  /** The answer by which a node has restarted, if that is not `updated`. */
  readonly restartsAt?: string;
  readonly outdated?: number;
  readonly neverRepaired?: true;
  readonly roleFails?: true;
  readonly forgetsFailover?: true;
  /** Whether PowerShell's own `Read-Host` is used. */
  readonly console?: true;
  /** Where the checklist runs. With this, a command has to be sent to a node whose cluster service runs. */
  readonly computer?: string;
  /** The guests that refuse to shut down. */
  readonly locked?: readonly string[];
  /** A pattern for the question at which `stop` is typed. */
  readonly stopsAt?: string;
  /** With this, a checklist that has stopped is started again, and gets this answer for its steps. */
  readonly goesOnWith?: 'begin' | 'resume';
  readonly witnessName?: string;
  /** Another design, whose plan is used. */
  readonly planOf?: string;
}

/** `of`: the elements to take out of service; undefined for the patch night. */
export function filesOf(
  name: string,
  design: string,
  lab: Lab,
  of?: readonly string[],
): Readonly<Record<string, string>> {
  const cluster = clusterOf(design);
  const plan = runToEnd(
    planMaintenance(lab.planOf === undefined ? cluster : clusterOf(lab.planOf), {
      of,
      order: undefined,
      update_ms: 1_200_000,
      moveFirst: true,
    }),
  );
  const nodes = cluster.nodes.all.map((node) => node.name);
  const groups = cluster.groups.all.map((group) => {
    const [database] = availabilityResourcesOf(group);
    const otherType = machinesOf(group).length > 0 ? 'Virtual Machine' : 'Other';
    const type = database ? availabilityGroupType : otherType;
    const owner = lab.owners?.[group.name] ?? group.values.owner?.name;
    const priority = group.values.priority === 'low' || lab.low?.includes(group.name) ? 1000 : 2000;
    return { name: group.name, owner, resource: database?.name, type, priority };
  });
  const machines = cluster.virtualMachines.all
    .filter(({ group }) => group !== '' || !lab.guests)
    .map(({ name, group, values }) => ({ name, role: cluster.groups.get(group)?.name, node: values.host?.name }));
  const volumes = cluster.disks.all
    .filter(({ values }) => values.shared_volume)
    .map(({ name, replica, volumes: [volume] }) => ({
      name,
      owner: lab.owners?.[name] ?? nodes[0],
      path: volume?.path?.text,
      mode: replica && (replica.isSynchronous ? 'Synchronous' : 'Asynchronous'),
    }));
  const witnessName = cluster.quorum?.values.witness?.text;
  return {
    [`${name}.ps1`]: maintenanceScript(cluster, plan),
    [`${name}.json`]: JSON.stringify({
      version: cluster.version,
      nodes,
      groups,
      machines,
      volumes,
      witnessName,
      answers: [],
      ...lab,
    }),
  };
}
