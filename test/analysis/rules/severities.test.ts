import { expect, it } from 'vitest';
import { simulationFindings } from '../../../src/analysis/rules/rules';
import { checkDesign, errorFindings } from '../../../src/checks/check';
import { blocksDesign } from '../../../src/checks/codes';
import { runToEnd } from '../../../src/util/slices';
import { designOf } from '../../support/design';

const base = String.raw`
node A { memory = 64GB }
node B { memory = 64GB }
storage SAN
disk CSV { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\V" }
group Web { owner = A  virtual_machine Web { memory = 4GB  vhd "C:\ClusterStorage\V\web.vhdx" } }
`;

const parts: Readonly<Record<string, string>> = {
  witness: 'quorum { witness = "account" }',
  tpm: 'group Key { owner = A  virtual_machine Key { memory = 4GB  generation = 2  virtual_tpm = local } }',
  pair: 'group Two { owner = B  virtual_machine Two { memory = 4GB } }  affinity_rule R { kind = different_node  groups = [Web, Two] }',
  local: 'virtual_machine Cache { memory = 4GB  host = B }  application Shop { needs = Web and Cache }',
  pinned: 'group Pin { virtual_machine Pin { memory = 4GB  possible_owners = [B] } }  application Shop { needs = Pin }',
  files: 'server Files  application Shop { needs = Web and Files }',
  tier: 'tier Gold { rto = 10s }  application Shop { tier = Gold  needs = Web }',
  sql: String.raw`group S { resource S { type = "SQL Server"  path = "C:\Data" } }`,
  copier: String.raw`group S { resource S { type = "SQL Server"  path = "C:\Data" }  resource V { type = "Copier" } }`,
  closed: 'network N { subnet = "10.0.0.0/24"  role = cluster }',
  address: 'group I { ip_address I { address = "10.0.0.5" } }',
  farm: 'nlb_cluster Farm { members = [Web]  minimum = 2 }',
};

function expand(text: string): string {
  return text.replaceAll(/\$(\w+)/g, (_, name: string) => parts[name] ?? name);
}

/** settings of the cluster | further declarations | code | severity */
const table = `
  tolerates = 1 | | quorum/not-tolerant | error
  must_survive = [node] | | quorum/not-tolerant | error
  | | quorum/not-tolerant | none
  tolerates = 1 $witness | $tpm | design/not-tolerant | error
  $witness | $tpm | design/not-tolerant | none
  tolerates = 1 $witness | $pair | affinity/unsatisfiable | error
  $witness | $pair | affinity/unsatisfiable | warning
  tolerates = 1 $witness | $local | design/not-tolerant | error
  tolerates = 1 $witness | $pinned | design/not-tolerant | error
  $witness | $local | design/not-tolerant | warning
  must_survive = [server] $witness | $files | design/not-tolerant | error
  must_survive = [storage] $witness | | design/not-tolerant | error
  must_survive = [storage, rack] $witness | | design/not-tolerant | error
  must_survive = [rack] $witness | | design/not-tolerant | warning
  $witness | $tier | design/target-not-met | error
  quorum { witness = "File Share Witness" } | | quorum/witness-unsuitable | error
  $witness | $sql | storage/folder-unavailable | error
  $witness | $copier | storage/folder-unavailable | warning
  $witness | $closed | network/role-mismatch | warning
  $witness | $closed $address | network/role-mismatch | error
  $witness | $farm | guest/too-few | error`;

it.each(table.trim().split(/\n\s*/))('%s', (row) => {
  const [settings, declarations, code, severity] = expand(row).split(/ ?\| ?/);
  const design = designOf(`cluster C { version = "2022"  ${settings} }${base}${declarations}`);
  const checked = checkDesign(design);
  const findings = [...checked, ...runToEnd(simulationFindings(design, checked))];
  expect(findings.filter(blocksDesign).map(({ message }) => message)).toEqual([]);
  expect(findings.find((finding) => finding.code === code)?.severity ?? 'none').toBe(severity);
  expect(errorFindings(design)).toEqual(checked.filter((finding) => finding.severity === 'error'));
});
