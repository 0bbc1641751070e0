/** What the simulation assumes where Microsoft's documentation is silent. docs/assumptions.md lists it (`npm run generate`). */
import { sources, type Source } from '../language/sources';

/** Sections of docs/assumptions.md, by their headings; times, defaults and assumptions are listed there. */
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
    text: 'If some nodes cannot communicate with each other, the cluster first removes the node that has lost the most connections. In a tie, it removes the node with the highest number.',
    source: sources.clusterProperties,
  },
  'isolated-block-storage': {
    section: 'Node failure',
    text: 'A virtual machine on an isolated node is paused unless all its files are on SMB file shares.',
    source: sources.computeResiliency,
  },
  'quarantine-after-isolation': {
    section: 'Node failure',
    text: 'Crashes and lost connections count towards quarantine, but a clean stop does not. The quarantine begins as soon as the node is removed from the cluster. The virtual machines of the node move away when the node can communicate again. Otherwise they fail over after the resiliency period.',
    source: sources.systemEvents,
  },
  // The id stands for a restart without boot_time. Scripts rely on its spelling.
  'restarts-at-once': {
    section: 'Node failure',
    text: 'A node or server that restarts is away for 5 minutes unless you set its boot_time.',
    source: sources.clusterProperties,
  },
  'paused-keeps-vote': {
    section: 'Node failure',
    text: 'A paused node keeps its vote and its roles. No role fails over to it, and it starts none that is offline.',
    source: sources.quorum,
  },
  'witness-race': {
    section: 'Quorum',
    text: 'If the cluster is split and both sides reach the witness, the side that owned the witness keeps it. If that side has less than half of the node votes, the other side gets the witness. If you disconnect two sites with equal votes, the site that you name first gets the witness.',
    source: sources.clusterProperties,
  },
  'witness-owner': {
    section: 'Quorum',
    text: 'Any node can own the witness. The simulation starts with the first node as the owner. Some witnesses need a domain controller. For these, the simulation takes the worst case: it starts with an owner that can fail together with a domain controller. To choose the owner, use the action “move witness”.',
    source: sources.clusterProperties,
  },
  'witness-arbitration': {
    section: 'Quorum',
    text: 'If the owner of the witness is lost and the other nodes need the vote of the witness, they wait 6 s before anything fails over. This is assumed for every kind of witness, from 2012 on.',
    source: sources.clusterProperties,
  },
  'failed-witness-keeps-vote': {
    section: 'Quorum',
    text: 'If only two voting nodes are left, a failed witness keeps its vote. The cluster then stops if either node fails or restarts. This was observed on 2012. For later releases the sources disagree, so the simulation takes the worse outcome.',
    source: sources.quorum,
  },
  'witness-restart': {
    section: 'Quorum',
    text: 'A repaired witness does not vote until the cluster restarts the witness resource. The cluster tries this at fixed intervals after the failure, even if the failure was short.',
    source: sources.clusterProperties,
  },
  'service-restart': {
    section: 'Quorum',
    text: 'If the cluster service stops for lack of quorum, it waits at least 1 min before it starts again. It starts sooner if an administrator starts it or the node restarts. The minute is an estimate.',
    source: sources.systemEvents,
  },
  'vote-highest-number': {
    section: 'Quorum',
    text: 'If dynamic quorum must take the vote from one node, Windows chooses the node at random. The simulation takes the node with the highest number.',
    source: sources.poolQuorum,
  },
  'next-by-number': {
    section: 'Placement',
    text: 'On 2008, a role without preferred owners can fail over to any node. The simulation takes the node with the next number.',
    source: sources.failoverWithThreeOrMoreNodes,
  },
  'fewest-groups-tie': {
    section: 'Placement',
    text: 'On 2008 R2, a role fails over to the node with the fewest roles. In a tie, the simulation takes the node with the next number.',
    source: sources.virtualMachineFailover,
  },
  'ranked-2012': {
    section: 'Placement',
    text: 'From 2012 on, a role goes to a preferred owner if it can. Otherwise it goes to the node with the most free memory. In a tie, the node with the fewest roles wins, and then the node with the lowest number.',
    source: sources.virtualMachineFailover,
  },
  'same-site-first': {
    section: 'Placement',
    text: 'In a failover, the site matters more than the preferred owners. A role stays in its current site if it can. Its second choice is the preferred_site of the role or of the cluster.',
    source: sources.groupProperties,
  },
  'affinity-rules': {
    section: 'Placement',
    text: 'An affinity rule that keeps roles apart is strict: a role stays offline, and a move or drain is refused, rather than break it. Microsoft documents this for moves and starts; no log of such a failover was found. If a rule is soft or keeps roles together, the cluster takes another node if it must. Failback obeys strict rules, and soft rules of the type different_node.',
    source: sources.affinityRules,
  },
  'preempt-lowest-first': {
    section: 'Placement',
    text: 'If no node has enough memory for a role, the cluster preempts roles of lower priority. It begins with the lowest priority, and takes as few and as small roles as possible.',
    source: sources.clusterProperties,
  },
  'possible-owners-only': {
    section: 'Placement',
    text: 'A role only moves to a node that is a possible owner of the resources that the role needs. If there is no such node, the role stays where it is. If a dependency joins resources with “or”, one of these resources is enough.',
    source: sources.moveGroup,
  },
  'start-order-timeout': {
    section: 'Failover and failback',
    text: 'A role waits at most 10 minutes for the roles in its starts_after. Then it starts without them.',
    source: sources.clusterProperties,
  },
  'node-loss-not-counted': {
    section: 'Failover and failback',
    text: 'A failover after the loss of a node does not count towards the failover threshold. Only a threshold of 0 prevents such a failover.',
    source: sources.groupProperties,
  },
  'resume-by-policy': {
    section: 'Failover and failback',
    text: 'When you resume a drained node, the roles that allow failback return to it. A role with a failback window waits for that window.',
    source: sources.resume,
  },
  'no-partner': {
    section: 'Networks',
    text: 'Two sites can have separate subnets for clients, and only one running node each. If one of these nodes loses its client network, the IP addresses fail on both nodes, because the cluster cannot tell which node clients still reach. The roles stay failed until their next retry, or until you bring them online. Two nodes in each site prevent this. If all nodes but one lose their client network, and that node is alone in its site, its IP addresses are assumed to fail too.',
    source: sources.clientNetworkLoss,
  },
  'partition-cuts-off': {
    section: 'Networks',
    text: 'If a partition separates a single node from two or more other nodes, the single node counts as having lost the network.',
    source: sources.clientNetworkLoss,
  },
  'leaves-lost-network': {
    section: 'Networks',
    text: 'If a node loses the network of a virtual machine, the virtual machine leaves the node at once. It avoids other nodes that have lost this network.',
    source: sources.networkAdapter,
  },
  'traffic-finds-path': {
    section: 'Networks',
    text: 'A NIC team switches to a working adapter without delay. If a switch loses all its uplinks, the adapters on that switch count as disconnected. If all storage networks of a Storage Spaces Direct pool are down, the pool uses any other cluster network.',
    source: sources.hostNetwork,
  },
  'machines-stop-with-cluster': {
    section: 'Networks',
    text: 'When the cluster stops, its virtual machines are turned off. They boot when the cluster starts again. From 2016 on, Windows may only pause them, so a short outage can be shorter than simulated.',
    source: sources.computeResiliency,
  },
  'retry-series': {
    section: 'Resources',
    text: 'The cluster tries a failed resource again after each retry period. Each time, the resource gets its full number of restarts.',
    source: sources.resourceFailure,
  },
  'progress-reports': {
    section: 'Resources',
    text: 'A resource that starts or stops reports its progress at least every three minutes. So only a timeout below three minutes can end a slow start. A virtual machine never times out.',
    source: sources.resourceProperties,
  },
  'polls-from-online': {
    section: 'Resources',
    text: 'Health checks run at fixed intervals from the time when the resource came online. The first check after a failure detects the failure.',
    source: sources.resourceFailure,
  },
  'share-hosts': {
    section: 'Resources',
    text: 'A file share is down while clients cannot use the server, node, virtual machine or role in its path. A node reaches a share over a client network. A scale-out file server serves all its shares or none. A virtual machine needs its configuration files as well as its virtual hard disks. Any other resource that loses its files fails at its next health check.',
    source: sources.virtualMachine,
  },
  'unnamed-storage': {
    section: 'Resources',
    text: 'If a guest cluster lists a storage, all its roles need that storage, unless they name their own disks on it. If no share of a scale-out file server has a path, the file server needs every Cluster Shared Volume. If only one storage has Cluster Shared Volumes or shares, that storage is assumed to hold every virtual machine, SQL Server instance and share that names neither files nor a disk.',
    source: sources.guestClustering,
  },
  'storage-switches': {
    section: 'Resources',
    text: 'If you do not list the switches of a storage, it is connected to every switch in its site that carries one of its networks. If its site has no such switch, it is connected to these switches in all sites.',
    source: sources.multipath,
  },
  'scale-out': {
    section: 'Resources',
    text: 'A scale-out file server serves while clients reach one of its nodes and the volumes of its shares are available. An interruption of up to 60 s is not an outage unless it exceeds an RTO, because SMB clients wait that long.',
    source: sources.smbTimeouts,
  },
  'starts-per-node': {
    section: 'Virtual machines',
    text: 'A node starts at most 32 virtual machines at the same time. Microsoft published this limit for 2008 R2. It is assumed for later releases, too.',
    source: sources.virtualMachineFailover,
  },
  'enough-processors': {
    section: 'Virtual machines',
    text: 'A virtual machine needs a node with at least as many logical processors as it has virtual processors. The cluster does not select a smaller node.',
    source: sources.hyperVLimits,
  },
  'local-tpm': {
    section: 'Virtual machines',
    text: 'A virtual machine with virtual_tpm = local only starts on the node that owns it at the start of the run. The cluster does not select another node.',
    source: sources.machineSecurity,
  },
  'assigned-devices': {
    section: 'Virtual machines',
    text: 'A virtual machine with assigned devices waits for a node on which these devices are free. The cluster preempts no virtual machine to free a device. Before Windows Server 2025, such a virtual machine only starts on its first owner.',
    source: sources.assignedDevices,
  },
  'drain-order': {
    section: 'Virtual machines',
    text: 'Roles leave a drained node in the order of their priority. Within a priority, the role with the most memory goes first. Equal roles go in the order of the design.',
    source: sources.drain,
  },
  'live-first': {
    section: 'Virtual machines',
    text: 'In a planned move, a virtual machine prefers a node on which it does not have to boot again. That is a node that can take it by live migration or from its saved state.',
    source: sources.liveMigration,
  },
  'load-balancing': {
    section: 'Virtual machines',
    text: 'The load balancer moves virtual machines from the fullest node to the emptiest node in the same site. It takes the smallest virtual machine that frees enough memory. Processor load is ignored.',
    source: sources.loadBalancing,
  },
  'live-migration-speed': {
    section: 'Virtual machines',
    text: 'A live migration uses the fastest cluster network between the two nodes. If a node runs several live migrations over one network, they share its speed equally.',
    source: sources.liveMigration,
  },
  'live-migrations-at-once': {
    section: 'Virtual machines',
    text: 'From 2012 to 2019, a node takes part in two live migrations at a time. From 2022 on, the default is one. Further live migrations wait.',
    source: sources.parallelMigrations,
  },
  'volumes-spread': {
    section: 'Storage',
    text: 'A Cluster Shared Volume moves to the node that owns the fewest Cluster Shared Volumes. In a tie, it moves to the node with the next number.',
    source: sources.clusterSharedVolumes,
  },
  'pool-spares': {
    section: 'Storage',
    text: 'A Storage Spaces Direct pool tolerates the loss of one node. It tolerates the loss of two nodes if it has at least five nodes, or four nodes and a witness. From 2025 on, a pool in two racks tolerates the loss of one rack. If each rack has at least two nodes, one more node may fail. The cluster must keep its own quorum, too.',
    source: sources.poolQuorum,
  },
  'pool-racks': {
    section: 'Storage',
    text: 'If the nodes of a pool are in three or more racks, each rack is a fault domain. A three-way mirror then tolerates failures in any two racks, and a two-way mirror tolerates failures in one rack. At least half of the nodes must keep running. This was observed in one lab, with time between the failures. A pool of four nodes without a witness needs three nodes. The cluster must keep its own quorum, too.',
    source: sources.volumeResiliency,
  },
  'repair-first': {
    section: 'Storage',
    text: 'While a node of a pool is down, its copies of the data become outdated. When the node returns, the pool repairs these copies. Until the repair is done, another failure can take volumes offline.',
    source: sources.poolMaintenance,
  },
  'pool-drain': {
    section: 'Storage',
    text: 'From 2022 on, the drives of a drained node take no writes until you resume the node. The pool cannot use their copies during this time, and repairs them afterwards. The node keeps its vote in the pool.',
    source: sources.poolMaintenance,
  },
  'failed-drives': {
    section: 'Storage',
    text: 'Failed drives are assumed to hold copies of the same data, which is the worst case. The pool rebuilds the data of a failed drive if its volumes are online and it has the space of a drive free. Otherwise the rebuild begins when you replace the drive.',
    source: sources.volumeResiliency,
  },
  'rebuild-time': {
    section: 'Storage',
    text: 'A pool needs 4 hours to rebuild the data of a failed drive unless you set its rebuild_time. This is a guess: Microsoft publishes no figure.',
    source: sources.volumeResiliency,
  },
  'mirror-arbitration': {
    section: 'Storage',
    text: 'An array of a mirror serves if it is up to date, and reaches the other array or the arbiter. One that already serves alone needs neither. An array that is shut down hands over first. Without an arbiter, only the first array serves alone, or either node of a virtual SAN. If both then run without reaching each other, both may take writes, and data may be lost. With mirrored = true, the first array can be in either place, and the worse case counts. After both were off, the storage serves once both are back, or the one that was off last and the arbiter. Vendors differ, and these are the worst of their rules.',
    source: sources.mirrorFailures,
  },
  'mirror-race': {
    section: 'Storage',
    text: 'If the arrays of a mirror lose each other, either can win if both reach the arbiter, or if either can be the first. The simulation takes the array that the side with quorum does not reach. A witness disk on the mirror goes with the array that wins.',
    source: sources.mirrorFailures,
  },
  'mirror-tie': {
    section: 'Storage',
    text: 'If the arrays of a virtual SAN lose each other and nothing favors one, either can continue. The simulation takes the array on the node that owns the witness, otherwise the first. Verdicts try the witness on both nodes, and take the worse outcome.',
    source: sources.mirrorFailures,
  },
  'mirror-access': {
    section: 'Storage',
    text: 'Every node reaches both arrays of a mirror while the link between their sites works. The nodes keep their paths while one array takes over.',
    source: sources.mirrorFailures,
  },
  'held-io': {
    section: 'Storage',
    text: 'A node holds I/O for the path_timeout if it loses its last path to a storage, or if a storage other than a pool fails. Its starts, stops and outgoing live migrations wait too if they need the storage. I/O to a Cluster Shared Volume also waits from the loss of its owner until another node owns it, but that delays no start or move. Any node that could own the volume counts as its owner if it fails or is cut off. Files that a design does not name count as being on such a volume, unless the design only has other places for them. I/O that continues or is redirected within 60 s is not an outage by itself, unless it exceeds an RTO. Otherwise the outage counts from the failure.',
    source: sources.multipath,
  },
  'resumes-after-file-server': {
    section: 'Storage',
    text: 'A virtual machine that was paused without a stand-alone file server is assumed to resume when that server is back. This is only described for Cluster Shared Volumes and scale-out file servers. The virtual machine may have to boot again instead.',
    source: sources.storageResiliency,
  },
  'replica-outdated': {
    section: 'Replicas',
    text: 'A replica becomes outdated 10 s after the primary has lost contact with it. If the primary is not yet sure to keep quorum, its writes wait for a synchronous replica instead, like held I/O. When contact returns, the replica needs its repair_time to catch up. An outdated replica does not take over automatically. After a forced failover, an administrator is assumed to resume the other replicas at once.',
    source: sources.failoverModes,
  },
  'replica-takeover': {
    section: 'Replicas',
    text: 'The replica of a disk takes over in 30 s, and needs no domain controller for that. An asynchronous replica is always behind, so by default it waits for an administrator. During a forced failover, the disk is unavailable even if its source still works. If the disk is not a Cluster Shared Volume, its role can only move to the other storage by reversing the replication. That needs a synchronous replica that is not outdated.',
    source: sources.storageReplica,
  },
  'follows-volume': {
    section: 'Replicas',
    text: 'From 2016 on, virtual machines follow a replicated Cluster Shared Volume to the other site 10 min after the volume has moved. Each virtual machine is live migrated to the node with the most free memory. A virtual machine stays if no node there can take it, or if it also uses a volume in its current site. The 10 min are an estimate: the longer of two observed times.',
    source: sources.faultDomains,
  },
  'needs-domain': {
    section: 'Domain controllers',
    text: 'While no domain controller is reachable, open connections keep working. Live migrations are refused. Virtual machines on SMB shares do not start. If a network name comes online during this time, clients cannot use its role. A node of a guest cluster reaches the same domain controllers as its host.',
    source: sources.domainControllers,
  },
  'witness-needs-domain': {
    section: 'Domain controllers',
    text: 'A node needs a domain controller to connect to a file share witness or cloud witness. It connects when the cluster starts, and when it takes over the witness. A share with local_account needs no domain controller. If a node can fail together with a domain controller, the run starts with the witness on that node, because that is the worst case.',
    source: sources.fileShareWitness,
  },
  'guests-share-networks': {
    section: 'Guest clusters and NLB clusters',
    text: 'The nodes of a guest cluster communicate over the networks of their virtual switches. If you declare no virtual switches, they use the networks of their hosts.',
    source: sources.heartbeats,
  },
  'frozen-node': {
    section: 'Guest clusters and NLB clusters',
    text: 'If a node of a guest cluster is paused, it keeps its roles until it has missed too many heartbeats. When the node resumes, it joins the guest cluster again.',
    source: sources.heartbeats,
  },
  'shared-vhd': {
    section: 'Guest clusters and NLB clusters',
    text: 'From 2016 on, Hyper-V detaches a lost VHD Set or shared VHDX, and does not pause the members of a guest cluster for it. All their roles are assumed to need the disk. Hyper-V looks for it every 10 min, so the simulation attaches it 10 min after its storage is back. The only source is a book that describes shared VHDX files.',
    source: sources.storageResiliency,
  },
  'nlb-convergence': {
    section: 'Guest clusters and NLB clusters',
    text: 'The time that an NLB cluster needs to converge is an estimate. Microsoft publishes no figure.',
    source: sources.nlbHeartbeats,
  },
} as const satisfies Readonly<Record<string, AssumptionDefinition>>;
