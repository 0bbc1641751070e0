/** Gives a new cluster the witness, networks, switches and failure rates that its input lacks. Each is marked as assumed. */
import { failureRates } from '../../checks/edits/failure-rates';
import { speedUnits } from '../../language/schema/units';
import { isAtLeast, type Version } from '../../language/schema/version';
import { formatList, paragraph } from '../../util/text';
import { UniqueNames, type Draft } from './draft';
import type { ImportReport } from './remark';

const gigabits = 10;
const storageGigabits = 25;
const speed = gigabits * speedUnits.Gbps;

const switches = ['Switch1', 'Switch2'] as const;

/** Returns the cluster with a file share witness, and the server of the share. A witness of the input stays. */
function withWitness(cluster: Draft, others: readonly Draft[], report: ImportReport): readonly [Draft, ...Draft[]] {
  const { blocks = [], notes = [] } = cluster;
  if (blocks.some(({ keyword, values }) => keyword === 'quorum' && values?.['witness'])) return [cluster];
  // A virtual machine, role or storage of the same name would count as the computer of the share.
  const taken = others.flatMap((draft) => [draft, ...(draft.blocks ?? [])]).flatMap(({ label }) => label ?? []);
  const server = new UniqueNames(taken).take('WITNESS', 'WITNESS-SERVER');
  const witness = `\\\\${server}\\Quorum`;
  report.withdraw('missing', 'quorum');
  report.add(
    'assumed',
    'quorum',
    `The new cluster has a witness: the file share ${witness}, on a server outside the cluster. Put in your own, and remove assumed.`,
  );
  return [
    {
      ...cluster,
      notes: notes.filter((note) => !note.startsWith('quorum:')),
      blocks: [
        { keyword: 'quorum', values: { witness }, assumed: ['witness'] },
        ...blocks.filter(({ keyword }) => keyword !== 'quorum'),
      ],
    },
    { keyword: 'server', label: server, values: { switch: switches[0] }, notes: ['assumed: holds the witness'] },
  ];
}

/** Returns the networks of the input with a speed, or new ones. */
function networksOf(found: readonly Draft[], hasStorageNetworks: boolean): readonly Draft[] {
  const clients: Draft = { keyword: 'network', label: 'LAN', notes: ['assumed: for clients'] };
  const migration: Draft = {
    keyword: 'network',
    label: 'Migration',
    notes: ['assumed: for live migration'],
    values: { role: 'cluster' },
  };
  const madeUp = hasStorageNetworks ? [clients] : [clients, migration];
  const networks = found.length > 0 ? found.map((one) => ({ ...one, notes: ['assumed: speed'] })) : madeUp;
  return networks.map((one) => ({ ...one, values: { ...one.values, speed } }));
}

/** The nodes of a pool send each write to each other. They get a network and an adapter for that on each switch. */
const storageNetworks = switches.map((name, index): { readonly network: Draft; readonly adapter: Draft } => {
  const label = `Storage${index + 1}`;
  return {
    network: {
      keyword: 'network',
      label,
      notes: ['assumed: for the pool and live migration'],
      values: { role: 'cluster', speed: storageGigabits * speedUnits.Gbps },
    },
    adapter: { keyword: 'adapter', label: `SMB${index + 1}`, values: { switch: name, networks: [label] } },
  };
});

function reportNetworks(names: readonly string[], hasStorageNetworks: boolean, report: ImportReport): void {
  report.withdraw('missing', 'cluster networks');
  report.add(
    'assumed',
    'networks',
    paragraph(
      `Each new node has a cable to each of two switches, with ${formatList(names)} on both at ${gigabits} Gbps.`,
      hasStorageNetworks && `A further cable to each switch carries a storage network at ${storageGigabits} Gbps.`,
      'Change this to what you plan.',
    ),
  );
}

/** Returns the defaults of the new hardware: the adapters of each node, and published failure rates. */
function defaultsWith(adapters: readonly Draft[], report: ImportReport): Draft {
  report.add(
    'assumed',
    'mtbf',
    'New nodes and switches fail as often as large operators have published (mtbf). Put in your own figures.',
  );
  const blocks = failureRates.map(({ keyword, mtbf, source }): Draft => ({
    keyword,
    notes: [...(keyword === 'node' ? ['assumed: the adapters'] : []), `assumed: mtbf. ${source.join(' ')}`],
    values: { mtbf: { written: mtbf } },
    blocks: keyword === 'node' ? adapters : [],
  }));
  return { keyword: 'defaults', blocks };
}

/** Adds the infrastructure to a design with new nodes. The adapters are in `defaults`, so that further nodes have them, too. */
export function withInfrastructure(
  cluster: Draft,
  blocks: readonly Draft[],
  version: Version,
  report: ImportReport,
): readonly Draft[] {
  const others = blocks.filter(({ keyword }) => keyword !== 'network');
  const nodes = others.filter(({ keyword }) => keyword === 'node');
  // Before 2012 R2, a witness always has a vote, so it only helps an even number of nodes.
  const isUseful = nodes.length > 1 && (nodes.length % 2 === 0 || isAtLeast(version, '2012R2'));
  const [settings, ...servers] = isUseful ? withWitness(cluster, others, report) : [cluster];
  const found = blocks.filter(({ keyword }) => keyword === 'network');
  const hasStorageNetworks = found.length === 0 && includesPool(others);
  const ofStorage = hasStorageNetworks ? storageNetworks : [];
  const networks = networksOf(found, hasStorageNetworks);
  const names = networks.map(({ label = '' }) => label);
  reportNetworks(names, hasStorageNetworks, report);
  const adapters = switches.map((name, index): Draft => ({
    keyword: 'adapter',
    label: `NIC${index + 1}`,
    values: { switch: name, networks: names },
  }));
  return [
    settings,
    defaultsWith([...adapters, ...ofStorage.map(({ adapter }) => adapter)], report),
    ...nodes,
    ...servers,
    ...switches.map((label): Draft => ({ keyword: 'switch', label, notes: ['assumed: with a cable to each node'] })),
    ...networks,
    ...ofStorage.map(({ network }) => network),
    ...others.filter(({ keyword }) => keyword !== 'node'),
  ];
}

export function includesPool(drafts: readonly Draft[]): boolean {
  return drafts.some(({ values }) => values?.['kind'] === 'storage_spaces_direct');
}
