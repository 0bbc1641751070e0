/** Random switches, adapters, storage paths, replicas and domain controllers for the designs of any-design.ts. */
import fc from 'fast-check';
import { anyNeeds, needsText } from './any-needs';

const rates = 'mtbf = 200d  mttr = 8h';

/** The adapters of every node: each as its switch, empty for a direct cable, and its networks. */
const cablings = {
  none: [],
  converged: ['A: LAN, Heartbeat, ISCSI', 'B: LAN, Heartbeat, ISCSI'],
  'one switch': ['A: LAN', 'A: Heartbeat, ISCSI'],
  'one switch for each network': ['A: LAN', 'B: Heartbeat, ISCSI'],
  'a team for clients': ['A: LAN, Heartbeat', 'B: LAN, ISCSI'],
  switchless: ['A: LAN, ISCSI', ': Heartbeat'],
} as const satisfies Readonly<Record<string, readonly string[]>>;

/** One of the texts in half of the designs. */
function perhaps(...texts: readonly string[]): fc.Arbitrary<string> {
  return fc.oneof(fc.constant(''), fc.constantFrom(...texts));
}

/** The choices for one design. */
export const anyInfrastructure = fc.record({
  cabling: fc.constantFrom(...Object.values(cablings)),
  uplinks: perhaps('uplinks = [A]', 'uplinks = [Core]'),
  isMiscabled: fc.boolean(),
  paths: perhaps('networks = [ISCSI]', 'networks = [ISCSI, Heartbeat]', 'networks = [ISCSI]  path_timeout = 5s'),
  controllers: perhaps('FILES', 'FILES, V1', 'V1', 'V1, V2'),
  server: fc.constantFrom('', 'switch = A', 'switch = B  boot_time = 2m'),
  isServerLocated: fc.boolean(),
  diskReplica: perhaps('', '{ }', '{ mode = asynchronous }', '{ failover_mode = manual }'),
  databaseReplica: perhaps('', '{ }', '{ mode = asynchronous }', '{ failover_mode = manual }'),
  isScaleOut: fc.constantFrom(false, false, true),
  needs: anyNeeds,
});

export type InfrastructureChoices = typeof anyInfrastructure extends fc.Arbitrary<infer T> ? T : never;

/** What the rest of the design is like. */
interface Context {
  readonly version: string;
  readonly nodes: number;
  readonly machines: number;
  /** Returns the site or rack of the element at a position, as an attribute. */
  readonly location: (position: number) => string;
}

/** Attributes and blocks to add to a design with the networks LAN, Heartbeat and ISCSI. */
export interface InfrastructureText {
  readonly cluster: string;
  readonly firstNode: string;
  readonly storage: string;
  readonly disk: string;
  readonly declarations: string;
}

export const noInfrastructure: InfrastructureText = {
  cluster: '',
  firstNode: '',
  storage: '',
  disk: '',
  declarations: '',
};

function adapterText(adapter: string, position: number): string {
  const [to = '', networks = ''] = adapter.split(': ');
  return `adapter NIC${position + 1} { ${to && `switch = ${to}`}  networks = [${networks}] }`;
}

function databaseText(replica: string, nodes: number): string {
  const third = nodes > 2 ? 'replica H3 { mode = asynchronous }' : '';
  return `group Sales { owner = H1  ip_address SalesAddress { network = LAN }
  network_name Listener { depends_on = SalesAddress }
  availability_group AG { depends_on = Listener  replica H1  replica H2 ${replica}  ${third} } }`;
}

const scaleOutText = `group Shares { owner = H2  file_server SOFS { scale_out = true }
  file_share Profiles { path = "C:\\ClusterStorage\\Volume1\\Profiles"  depends_on = SOFS } }`;

/** Writes the choices as far as the design allows them. */
export function infrastructureText(choices: InfrastructureChoices, context: Context): InfrastructureText {
  const { version, nodes, machines, location } = context;
  const { cabling, uplinks, controllers, databaseReplica } = choices;
  const adapters = cabling === cablings.switchless && nodes > 2 ? cablings.converged : cabling;
  const hasCore = uplinks.includes('Core');
  const diskReplica = version >= '2016' ? choices.diskReplica : '';
  const hasControllers = controllers !== '' && (machines > 1 || !controllers.includes('V'));
  return {
    cluster: hasControllers ? `domain_controllers = [${controllers}]` : '',
    firstNode: choices.isMiscabled && adapters.length > 0 ? 'adapter NIC1 { switch = B }' : '',
    storage: choices.paths,
    disk: diskReplica && `replica Mirror ${diskReplica}`,
    declarations: [
      `switch A { ${hasCore ? uplinks : ''}  ${location(0)} }`,
      `switch B { ${uplinks}  ${location(1)}  ${rates} }`,
      hasCore ? 'switch Core' : '',
      `server FILES { ${choices.server}  ${choices.isServerLocated ? location(1) : ''}  ${rates} }`,
      adapters.length > 0 ? `defaults { node { ${adapters.map(adapterText).join('  ')} } }` : '',
      diskReplica && `storage Mirror { nodes = [H2${nodes > 3 ? ', H4' : ''}] }`,
      databaseReplica && databaseText(databaseReplica, nodes),
      choices.isScaleOut && version >= '2012' ? scaleOutText : '',
      needsText(choices.needs, version, location(1)),
    ]
      .filter((line) => line !== '')
      .join('\n'),
  };
}
