import { fitted } from '../language/row';
import type { Declared, DeclaredElements } from './bind/declaration';
import { ofEach, together } from './each';
import { isDiskResource, isVirtualMachine } from './elements';
import type { DiskResource, Group, Resource, VirtualMachine, Volume, Workload } from './elements';

/** The elements of a declaration, by collection of the cluster. */
export interface Parts {
  readonly cluster: readonly DeclaredElements['cluster'][];
  readonly networks: readonly DeclaredElements['network'][];
  readonly unnumberedNodes: readonly DeclaredElements['node'][];
  readonly sites: readonly DeclaredElements['site'][];
  readonly racks: readonly DeclaredElements['rack'][];
  readonly switches: readonly DeclaredElements['switch'][];
  readonly servers: readonly DeclaredElements['server'][];
  readonly adapters: DeclaredElements['node']['adapters'];
  readonly storages: readonly DeclaredElements['storage'][];
  readonly disks: readonly DeclaredElements['disk'][];
  readonly volumes: readonly Volume[];
  readonly groups: readonly Group[];
  readonly affinityRules: readonly DeclaredElements['affinity_rule'][];
  readonly resources: readonly Resource[];
  readonly diskResources: readonly DiskResource[];
  readonly virtualMachines: readonly VirtualMachine[];
  /** The virtual machines outside groups, which are in `virtualMachines` too. */
  readonly looseMachines: readonly VirtualMachine[];
  readonly workloads: readonly (Workload & { readonly machine: string })[];
  readonly guestClusters: readonly DeclaredElements['guest_cluster'][];
  readonly nlbClusters: readonly DeclaredElements['nlb_cluster'][];
  readonly scenarios: readonly DeclaredElements['scenario'][];
}

function workloadOf(workload: Workload, machine: string): Parts['workloads'][number] {
  const { kind, name, key, values, block, declaration } = workload;
  return { kind, name, key, values, block, declaration, machine };
}

const none: readonly never[] = [];

/** Groups the elements of top-level blocks. Most declarations have only one element. */
export function partsIn(declared: readonly Declared[]): Parts {
  const byKind: ElementsByKind = {};
  for (const one of declared) add(byKind, one.kind, one.element);
  const { group: groups = none, guest_cluster: guestClusters = none, disk: disks = none } = byKind;
  const allGroups = together(
    groups,
    ofEach(guestClusters, (guest) => guest.groups),
  );
  const resources = ofEach(allGroups, (group) => group.resources);
  const grouped = ofEach(groups, (group) => fitted(group.resources.filter(isVirtualMachine)));
  const looseMachines = byKind.virtual_machine ?? none;
  const virtualMachines = together(grouped, looseMachines);
  return {
    cluster: byKind.cluster ?? none,
    networks: byKind.network ?? none,
    unnumberedNodes: byKind.node ?? none,
    sites: byKind.site ?? none,
    racks: byKind.rack ?? none,
    switches: byKind.switch ?? none,
    servers: byKind.server ?? none,
    adapters: byKind.node?.flatMap((node) => node.adapters) ?? none,
    storages: byKind.storage ?? none,
    disks,
    volumes: ofEach(disks, (disk) => disk.volumes),
    groups,
    affinityRules: byKind.affinity_rule ?? none,
    resources,
    diskResources: fitted(resources.filter(isDiskResource)),
    virtualMachines,
    looseMachines,
    workloads: ofEach(virtualMachines, ({ key, workloads }) => workloads.map((one) => workloadOf(one, key))),
    guestClusters,
    nlbClusters: byKind.nlb_cluster ?? none,
    scenarios: byKind.scenario ?? none,
  };
}

type ElementsByKind = { [K in keyof DeclaredElements]?: DeclaredElements[K][] };

function add<K extends keyof DeclaredElements>(byKind: ElementsByKind, kind: K, element: DeclaredElements[K]): void {
  const known = byKind[kind];
  if (known) known.push(element);
  else byKind[kind] = [element] as ElementsByKind[K];
}
