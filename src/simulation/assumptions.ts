/** What the simulation assumes where Microsoft's documentation is silent. docs/simulation.md lists it (`npm run generate`). */
import { sources, type Source } from '../language/sources';

/** Sections of docs/simulation.md, by their headings; times, defaults and assumptions are listed there. */
export const manualSections = [
  'Node failure',
  'Quorum',
  'Placement',
  'Failover and failback',
  'Networks',
  'Resources',
  'Virtual machines',
  'Storage',
  'Replicas',
  'Domain controllers',
  'Guest clusters and NLB clusters',
] as const;

export type ManualSection = (typeof manualSections)[number];

/**
 * An assumption: what the simulation does where Microsoft's documents are silent, disagree or describe a random choice.
 */
interface AssumptionDefinition {
  readonly section: ManualSection;
  readonly text: string;
  /** The document that leaves the question open. */
  readonly source: Source;
}

/** All assumptions. `details.rule` of an event names the one that decided it; these ids are part of the JSON output. */
export const assumptionRules = {
  'beats-from-the-fault': {
    section: 'Node failure',
    text: 'Missed heartbeats are counted from the instant of the failure, so detection always takes the same time.',
    source: sources.heartbeats,
  },
  'regroup-keeps-who-hears-most': {
    section: 'Node failure',
    text: 'If some nodes cannot communicate with each other, the nodes that have lost the most connections are removed first; among equals the one with the highest number.',
    source: sources.clusterProperties,
  },
  'isolated-block-storage': {
    section: 'Node failure',
    text: 'A virtual machine on an isolated node is paused unless all its files are on SMB file shares.',
    source: sources.computeResiliency,
  },
  'quarantine-after-isolation': {
    section: 'Node failure',
    text: 'Crashes and lost connections both count towards quarantine; a clean stop does not. The quarantine begins as soon as the node is removed. Its virtual machines move when it can communicate again, or fail over after the resiliency period.',
    source: sources.systemEvents,
  },
  'restarts-at-once': {
    section: 'Node failure',
    text: 'Microsoft publishes no time for the restart of a node: by default, it takes none.',
    source: sources.clusterProperties,
  },
  'paused-keeps-vote': {
    section: 'Node failure',
    text: 'A paused node keeps its vote and its roles. No role fails over to it.',
    source: sources.quorum,
  },
  'witness-race': {
    section: 'Quorum',
    text: 'If both sides of a partition reach the witness, the side that owned it keeps it if that side has at least half of the node votes; otherwise the other side gets it. If a link between sites with equal votes fails, the site that the action names first gets it.',
    source: sources.clusterProperties,
  },
  'witness-owner': {
    section: 'Quorum',
    text: 'Any node can own the witness. The simulation gives it to the first node, unless the witness needs the domain or an action moves it.',
    source: sources.clusterProperties,
  },
  'witness-arbitration': {
    section: 'Quorum',
    text: 'Nodes that need the vote of the witness and have lost its owner wait 6 s for it before anything fails over. Assumed from 2012 on, for every kind of witness.',
    source: sources.clusterProperties,
  },
  'failed-witness-keeps-vote': {
    section: 'Quorum',
    text: 'With two voting nodes left, a failed witness keeps its vote: the loss or restart of either node stops the cluster. This was observed on 2012; for later releases the sources disagree, and the simulation takes the worse outcome.',
    source: sources.quorum,
  },
  'witness-restart': {
    section: 'Quorum',
    text: 'A repaired witness only votes again when its resource is restarted. The intervals count from its failure, however short that was.',
    source: sources.clusterProperties,
  },
  'service-restart': {
    section: 'Quorum',
    text: 'A cluster service that has stopped for lack of quorum starts again after 1 min at the earliest, unless an administrator starts it or the node restarts. This is an estimate: Microsoft publishes no figure.',
    source: sources.systemEvents,
  },
  'vote-highest-number': {
    section: 'Quorum',
    text: 'If one node must lose its vote, Windows chooses at random; the simulation takes the node with the highest number.',
    source: sources.poolQuorum,
  },
  'next-by-number': {
    section: 'Placement',
    text: '2008: without preferred owners Windows may choose any node; the simulation takes the next one by number.',
    source: sources.failoverWithThreeOrMoreNodes,
  },
  'fewest-groups-tie': {
    section: 'Placement',
    text: '2008 R2: the node with the fewest roles is chosen; among equals the next one by number.',
    source: sources.virtualMachineFailover,
  },
  'ranked-2012': {
    section: 'Placement',
    text: 'From 2012 on: preferred owners first, then most free memory, fewest roles, lowest node number.',
    source: sources.virtualMachineFailover,
  },
  'same-site-first': {
    section: 'Placement',
    text: 'In a failover, sites rank above preferred owners: first the site of the previous owner, then the preferred site of the role or cluster (preferred_site).',
    source: sources.groupProperties,
  },
  'affinity-rules': {
    section: 'Placement',
    text: 'Affinity rules only influence which node the cluster selects: one on which they hold, if possible. Of these rules, failback only obeys different_node.',
    source: sources.affinityRules,
  },
  'preempt-lowest-first': {
    section: 'Placement',
    text: 'If no node has enough memory, roles of the lowest priority are preempted: as few and as small as possible.',
    source: sources.clusterProperties,
  },
  'possible-owners-only': {
    section: 'Placement',
    text: 'A role never moves to a node that cannot own the resources it needs; it stays where it is. One of several resources joined by “or” is enough.',
    source: sources.moveGroup,
  },
  'start-order-timeout': {
    section: 'Failover and failback',
    text: 'A role that waits for others to be online first (starts_after) starts without them after 10 minutes.',
    source: sources.clusterProperties,
  },
  'node-loss-not-counted': {
    section: 'Failover and failback',
    text: 'A failover after the loss of a node does not count towards the failover threshold, and only a threshold of 0 prevents it.',
    source: sources.groupProperties,
  },
  'resume-by-policy': {
    section: 'Failover and failback',
    text: 'After a drained node is resumed, roles that may fail back return to it, each within its failback window.',
    source: sources.resume,
  },
  'no-partner': {
    section: 'Networks',
    text: 'If the sites of a cluster have separate subnets for clients and one node is left in each, the loss of one connection makes the IP addresses of both nodes fail: the cluster cannot tell which node clients still reach. The roles stay failed until someone brings them online, or until their next retry. Two nodes in each site prevent this. The same is assumed for a node that is alone in its site when all other nodes have lost their network for clients.',
    source: sources.clientNetworkLoss,
  },
  'partition-cuts-off': {
    section: 'Networks',
    text: 'If a partition separates one node from two or more, that node counts as having lost the network.',
    source: sources.clientNetworkLoss,
  },
  'leaves-lost-network': {
    section: 'Networks',
    text: 'A virtual machine whose network fails on a node leaves this node at once, and avoids such nodes.',
    source: sources.networkAdapter,
  },
  'traffic-finds-path': {
    section: 'Networks',
    text: 'A team changes its adapter at once and always uses a path that works. A switch without a way to the outside counts as a lost link. If all storage networks of a pool are down, any other cluster network carries its traffic.',
    source: sources.hostNetwork,
  },
  'machines-stop-with-cluster': {
    section: 'Networks',
    text: 'When the cluster stops, its virtual machines are turned off, and boot when it forms again. From 2016 on they may only be paused, so a short outage may be overstated.',
    source: sources.computeResiliency,
  },
  'retry-series': {
    section: 'Resources',
    text: 'A resource that stays failed is restarted again after its retry period, with a new set of attempts each time.',
    source: sources.resourceFailure,
  },
  'polls-from-online': {
    section: 'Resources',
    text: 'Health checks are timed from when the resource came online; the next check detects the failure.',
    source: sources.resourceFailure,
  },
  'share-hosts': {
    section: 'Resources',
    text: 'A file share is unavailable while clients cannot use the server, node, virtual machine or role that its path names, and to a node that does not reach it over a network for clients. A scale-out file server serves all its shares or none. A virtual machine needs the files of its configuration like those of its disks; any other resource without its files fails at its next health check.',
    source: sources.virtualMachine,
  },
  'unnamed-storage': {
    section: 'Resources',
    text: 'All roles of a guest cluster need a storage that it lists, unless they name their disks there. A scale-out file server that has no share with a path needs every Cluster Shared Volume. A role with a virtual machine, SQL Server instance or share that names no files and no disk is on the only storage that has a Cluster Shared Volume or a share.',
    source: sources.guestClustering,
  },
  'storage-switches': {
    section: 'Resources',
    text: 'A storage without switches is connected to the switches of its site that carry its networks, or else to every switch that does.',
    source: sources.multipath,
  },
  'scale-out': {
    section: 'Resources',
    text: 'A scale-out file server has no outage while clients reach one of its nodes and the volumes of its shares are available, or if that is so again within 60 s.',
    source: sources.scaleOutFileServer,
  },
  'starts-per-node': {
    section: 'Virtual machines',
    text: 'The limit of 32 virtual machines that start at the same time is published for Windows Server 2008 R2, and assumed for later releases.',
    source: sources.virtualMachineFailover,
  },
  'enough-processors': {
    section: 'Virtual machines',
    text: 'A virtual machine does not start on a node with fewer logical processors than it has virtual ones, and the cluster does not select such a node.',
    source: sources.hyperVLimits,
  },
  'local-tpm': {
    section: 'Virtual machines',
    text: 'With virtual_tpm = local, a virtual machine starts only on the owner that it has at the start of the run, and the cluster does not select another node for it.',
    source: sources.machineSecurity,
  },
  'assigned-devices': {
    section: 'Virtual machines',
    text: 'A virtual machine with assigned devices waits for a node on which they are free, and no other is preempted for a device. Before Windows Server 2025 it starts only on its first owner.',
    source: sources.assignedDevices,
  },
  'drain-order': {
    section: 'Virtual machines',
    text: 'Roles leave a drained node by priority, memory, and order of the file.',
    source: sources.drain,
  },
  'live-first': {
    section: 'Virtual machines',
    text: 'A virtual machine moves to a node where it can continue, by live migration or from its saved state, even if another node ranks higher.',
    source: sources.liveMigration,
  },
  'load-balancing': {
    section: 'Virtual machines',
    text: 'From the fullest node, the smallest virtual machine that is enough moves to the emptiest node in its site. Only memory counts, not processor load.',
    source: sources.loadBalancing,
  },
  'live-migration-speed': {
    section: 'Virtual machines',
    text: 'A live migration uses the fastest cluster network that both nodes can use. Live migrations of a node over the same network share its speed equally.',
    source: sources.liveMigration,
  },
  'live-migrations-at-once': {
    section: 'Virtual machines',
    text: 'A node takes part in two live migrations at a time from 2012 to 2019, and in one from 2022 on. Others wait.',
    source: sources.liveMigration,
  },
  'volumes-spread': {
    section: 'Storage',
    text: 'A Cluster Shared Volume moves to the node that owns the fewest of them; among equals to the next one by node number.',
    source: sources.clusterSharedVolumes,
  },
  'pool-spares': {
    section: 'Storage',
    text: 'A Storage Spaces Direct pool tolerates the loss of one node, or of two if it has five or more nodes, or four and a witness. If all its nodes are in two racks (from 2025 on), it tolerates the loss of a rack and, with two or more nodes in each, one more node. The cluster needs its own quorum, too.',
    source: sources.poolQuorum,
  },
  'pool-racks': {
    section: 'Storage',
    text: 'A pool whose nodes are all in three or more racks counts racks instead of nodes: a three-way mirror tolerates failures in any two racks, and a two-way mirror in one. The pool needs half of its nodes, and with four nodes in all, three unless there is a witness. The half was seen in one lab, with time between the failures. The cluster needs its own quorum, too.',
    source: sources.volumeResiliency,
  },
  'repair-first': {
    section: 'Storage',
    text: 'While a node of a pool is down, its copies of the volumes become outdated. They count again when the node has returned and the repair is done: until then, a further loss can make volumes unavailable.',
    source: sources.poolMaintenance,
  },
  'held-io': {
    section: 'Storage',
    text: 'A node without a path holds I/O for path_timeout. Held I/O that continues, on any path or redirected, is not an outage. If it fails, the outage counts from the loss of the path.',
    source: sources.multipath,
  },
  'replica-outdated': {
    section: 'Replicas',
    text: 'A replica is outdated from 10 s after the primary has lost contact with it until repair_time after contact has returned; meanwhile it does not take over by itself. After a forced failover, an administrator resumes the other replicas at once.',
    source: sources.failoverModes,
  },
  'replica-takeover': {
    section: 'Replicas',
    text: 'The replica of a disk needs 30 s to take over, and does not wait for a domain controller. During a forced failover that may lose data, the disk is unavailable even if its source works. An asynchronous one is always behind, so by default it waits for an administrator. A disk that is not a Cluster Shared Volume only comes online at its replica after a reversal, which an asynchronous or outdated one does not allow.',
    source: sources.storageReplica,
  },
  'follows-volume': {
    section: 'Replicas',
    text: 'From 2016 on, 10 min after the source of a replicated Cluster Shared Volume has changed its site, its virtual machines move there live, each to the node with the most free memory. One stays if no node there can take it then, or if another of its volumes has its source in its site. The time is an estimate, the longer of two that were observed.',
    source: sources.faultDomains,
  },
  'needs-domain': {
    section: 'Domain controllers',
    text: 'Without a domain controller, open connections continue. Live migrations are refused, virtual machines on SMB shares do not start, and clients cannot use a role whose network name comes online meanwhile. A member of a guest cluster reaches the controllers that its host reaches.',
    source: sources.domainControllers,
  },
  'witness-needs-domain': {
    section: 'Domain controllers',
    text: 'Without a domain controller, a share or cloud witness is unavailable when the cluster starts, and to a node that takes it over. A share with local_account needs none. At the start, a node that fails together with a domain controller owns the witness, because that is the worst case.',
    source: sources.fileShareWitness,
  },
  'guests-share-networks': {
    section: 'Guest clusters and NLB clusters',
    text: 'Guest nodes communicate over the networks of their virtual switches or, if these are not declared, of their hosts.',
    source: sources.heartbeats,
  },
  'frozen-node': {
    section: 'Guest clusters and NLB clusters',
    text: 'A paused guest node keeps its roles until the other nodes have missed too many of its heartbeats; then it rejoins.',
    source: sources.heartbeats,
  },
  'nlb-convergence': {
    section: 'Guest clusters and NLB clusters',
    text: 'Microsoft publishes no figure for the convergence of an NLB cluster.',
    source: sources.nlbHeartbeats,
  },
} as const satisfies Readonly<Record<string, AssumptionDefinition>>;
