/** A design to which every guess applies, and the open questions of a design. */
import { sizeCluster } from '../../src/analysis/capacity/sizing';
import type { Fault } from '../../src/analysis/failures/faults';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { planMaintenance } from '../../src/analysis/maintenance/planner';
import { capacityQuestions } from '../../src/analysis/questions/capacity';
import { maintenanceQuestions } from '../../src/analysis/questions/maintenance';
import { verificationQuestions } from '../../src/analysis/questions/survival';
import { targetQuestions } from '../../src/analysis/questions/targets';
import { factsOf, figureNames, targetsOfDesign } from '../../src/analysis/targets/misses';
import type { TargetsVerdict } from '../../src/analysis/targets/targets';
import { targetsWithDoubts } from '../../src/analysis/targets/verdict';
import { verifyRequired } from '../../src/analysis/tolerance/required';
import type { Cluster } from '../../src/model/cluster';
import { questionViews } from '../../src/presentation/questions/view';
import type { QuestionAnswer } from '../../src/protocol/pages';
import type { QuestionView } from '../../src/protocol/questions';
import { lazy } from '../../src/util/memoize';
import { runToEnd } from '../../src/util/slices';

const usual = {
  witness: 'account',
  /** The design lists its domain controllers. */
  listsDomain: true,
  nodeGb: 128,
  /** The startup memory of WEB. It can grow to `maximumGb`. */
  webGb: 8,
  maximumGb: 8,
  disasterRto: '1d',
  webRto: '1h',
  appRto: '1h',
  sqlRto: '1h',
  nameRto: '1h',
  /** These are further attributes of the elements. */
  node: '',
  machine: '',
  reconnect: 'reconnect_time = 0s',
  web: '',
  workload: '',
  sql: '',
  name: '',
};

export type GuessingOptions = Partial<typeof usual>;

/** Storage Replica and SMB shares need a domain. Its controllers fail neither together nor with a node. */
export const remoteControllers = `site North
site South
server AD1 { site = North  boot_time = 1m }
server AD2 { site = South  boot_time = 1m }`;

/** Two sites with one node each. As it is, it has so much to spare that no guess matters. */
export function guessingDesign(options: GuessingOptions = {}): string {
  const values = { ...usual, ...options };
  const tiers = { Web: values.webRto, App: values.appRto, Sql: values.sqlRto, Name: values.nameRto };
  const domain = values.listsDomain ? 'domain_controllers = [AD1, AD2]' : '';
  return `cluster C { version = "2025"  auto_balancer_mode = off  ${domain}  quorum { witness = "${values.witness}" } }
site East
site West
${values.listsDomain ? remoteControllers : ''}
network EastLAN { subnet = "10.1.0.0/24"  site = East }
network WestLAN { subnet = "10.2.0.0/24"  site = West }
network Heartbeat { role = cluster }
node E { site = East  memory = ${values.nodeGb}GB  ${values.node} }
node W { site = West  memory = ${values.nodeGb}GB  ${values.node} }
storage EastSAN { kind = sas  site = East  nodes = [E] }
storage WestSAN { kind = sas  site = West  nodes = [W] }
disk CSV { storage = EastSAN  shared_volume = true  volume "C:/ClusterStorage/V"  replica WestSAN }
disk Data { storage = EastSAN  volume "F:"  replica WestSAN }
${Object.entries(tiers)
  .map(([name, rto]) => `tier ${name} { rto = ${rto}  disaster_rto = ${values.disasterRto} }`)
  .join('\n')}
group WEB { owner = E  tier = Web  virtual_machine WEB { memory = ${values.webGb}GB  maximum_memory = ${values.maximumGb}GB  ${values.machine}  ${values.reconnect}  ${values.web}  vhd "C:/ClusterStorage/V/WEB.vhdx" } }
group APP { owner = W  tier = App  virtual_machine APP { memory = 32GB  ${values.machine}  ${values.reconnect}  vhd "C:/ClusterStorage/V/APP.vhdx"  workload Ledger { ${values.workload} } } }
group SQL { owner = E  tier = Sql  physical_disk Data  resource Instance { type = "SQL Server"  depends_on = Data  ${values.sql} } }
group AG {
  owner = E
  tier = Name
  ip_address IP1 { address = "10.1.0.9" }
  ip_address IP2 { address = "10.2.0.9" }
  network_name Listener { depends_on = IP1 or IP2  ${values.name} }
  # hacluster-disable-next-line replica/cluster-instance -- The replicas are in stand-alone instances.
  availability_group Sales { depends_on = Listener  replica E  replica W }
}
`;
}

function metIn(targets: TargetsVerdict | undefined): string[] {
  const met = (targets?.results ?? []).filter(({ status }) => status === 'met');
  return met.map(({ holder, scope }) => `${holder.name} ${scope}`);
}

/** Returns the answers of `verify` and `targets`, each with its questions. */
export function answersOf(cluster: Cluster) {
  const simulator = new FailureSimulator(cluster);
  const verification = runToEnd(verifyRequired(simulator, { failures: undefined, kinds: undefined, ordered: false }));
  const targets = runToEnd(targetsOfDesign(simulator));
  const ofSurvival = lazy(() => questionViews(cluster, runToEnd(verificationQuestions(cluster, verification))));
  const ofTargets = lazy(() => questionViews(cluster, runToEnd(targetQuestions(simulator, targets))));
  return {
    survives: verification.counterexamples.length === 0,
    survivedFailures: verification.survived,
    met: metIn(targets),
    /** Those that an answer shows as met. */
    metWithoutDoubt: metIn(targets && targetsWithDoubts(cluster, targets)),
    /** Returns the targets that are unknown for lack of an attribute. */
    unknownWithout: (attribute: string) =>
      (targets?.results ?? [])
        .filter(({ status }) => status === 'unknown')
        .filter((result) =>
          figureNames.some((figure) => factsOf(result[figure], figure).some(({ kind }) => kind === attribute)),
        )
        .map(({ holder, scope }) => `${holder.name} ${scope}`),
    /** Returns the targets that are not met, if their longest downtime follows one of some faults. */
    unmetAfter: (isAmong: (fault: Fault) => boolean) =>
      (targets?.results ?? [])
        .filter(({ status, downtime }) => status !== 'met' && downtime.fault && isAmong(downtime.fault))
        .map(({ holder, scope }) => `${holder.name} ${scope}`),
    get ofSurvival() {
      return ofSurvival();
    },
    get ofTargets() {
      return ofTargets();
    },
  };
}

export function maintenanceOf(cluster: Cluster) {
  const request = { order: undefined, update_ms: 1_800_000 };
  const plan = runToEnd(planMaintenance(cluster, request));
  return {
    plan,
    get questions() {
      return questionViews(cluster, runToEnd(maintenanceQuestions(cluster, request, plan)));
    },
  };
}

export function capacityOf(cluster: Cluster) {
  const { needed } = runToEnd(sizeCluster(cluster));
  return {
    needed,
    get questions() {
      return questionViews(cluster, runToEnd(capacityQuestions(cluster, needed)));
    },
  };
}

/** A pool whose nodes are in these racks, one letter for each node. It has to survive the loss of a rack. */
export function poolInRacks(racks: string, pool = '', volume = ''): string {
  return `cluster C { version = "2025"  must_survive = [node, rack]  domain_controllers = []  quorum { witness = "account" } }
${Array.from(new Set(racks), (rack) => `rack ${rack}`).join('\n')}
${Array.from(racks, (rack, index) => `node N${index} { memory = 128GB  rack = ${rack} }`).join('\n')}
storage Pool { kind = storage_spaces_direct  ${pool} }
disk CSV { storage = Pool  shared_volume = true  ${volume}  volume "C:/ClusterStorage/V" }
group WEB { virtual_machine WEB { memory = 8GB  vhd "C:/ClusterStorage/V/WEB.vhdx" } }
`;
}

/** Two nodes in two sites or racks, whose loss the design has to survive. `equipment` declares SAN, DC1 and DC2. */
export function twoLocations(kind: string, equipment: string): string {
  return `cluster C { version = "2022"  must_survive = [node, ${kind}]  domain_controllers = [DC1, DC2]  quorum { witness = "account" } }
${kind} East
${kind} West
node E { memory = 128GB  ${kind} = East }
node W { memory = 128GB  ${kind} = West }
${equipment}
disk CSV { storage = SAN  shared_volume = true  volume "C:/ClusterStorage/V" }
group WEB { owner = E  virtual_machine WEB { memory = 8GB  vhd "C:/ClusterStorage/V/WEB.vhdx" } }
`;
}

/** Each node has 100 GB for virtual machines of these sizes, which are named `V` with the numbers of the node and their own. */
export function fullNodes(sizes: readonly (readonly number[])[], version = '2022', role = ''): string {
  const blocks = sizes.flatMap((own, node) => [
    `node N${node}`,
    ...own.map(
      (gb, index) =>
        `group V${node}${index} { owner = N${node}  ${role}  virtual_machine V${node}${index} { memory = ${gb}GB } }`,
    ),
  ]);
  return `cluster C { version = "${version}"  domain_controllers = [DC] }
server DC
defaults { node { memory = 108GB  memory_reserve = 8GB } }
${blocks.join('\n')}
`;
}

/** Returns the answer that confirms what was counted for a location, or that takes the offer of a question. */
export function confirmingAnswer({ form, kind }: QuestionView): Pick<QuestionAnswer, 'action' | 'texts'> | undefined {
  if (form.kind === 'locations') return { action: kind === 'storage' ? 'setMirrored' : 'setValue', texts: [] };
  return form.kind === 'change' ? form.offers[0] : undefined;
}
