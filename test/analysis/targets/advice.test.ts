import { expect, it } from 'vitest';
import { run } from '../../cli/run';
import { edited } from '../../support/infrastructure';
import { clinic } from '../../support/targets';

const design = `${edited(clinic, ['64GB', '64GB  site = Main'], ['12h', '2h'])}site Main { mttr = 1d }
site Annex
server Vault { site = Annex  mttr = 1h }
server Spare { site = Annex  memory = 24GB }
backup Daily { destination = Vault  restore_speed = 1Gbps }
replication Mirror { destination = Spare }
defaults { group { protected_by = [Mirror, Daily] } }
`;
const tooLarge = `cluster C { quorum { witness = "account" } }
node A { memory = 192GB }
node B { memory = 128GB }
tier Gold { rto = 30m }
group DB { owner = A  tier = Gold  virtual_machine DB { memory = 128GB } }`;
const onlyBackup = edited(design, ['Mirror, ', ''], ['2h', '5d']);

// prettier-ignore
it.each([
  ['gives a server what its replicas need', edited(design, ['24GB', '20GB']), /Give Spare 24 GB of memory for replicas/],
  ['moves a lost replica', edited(design, ['Spare { site = Annex', 'Spare { site = Main']), /replica on Spare is lost with site Main[^]*Put Spare in site Annex/],
  ['moves a lost backup', edited(onlyBackup, ['Vault { site = Annex', 'Vault { site = Main']), /backup on Vault is lost with site Main[^]*Put Vault in site Annex/],
  ['offers nothing that leaves it down', edited(onlyBackup, ['C:/ClusterStorage/Two/SQL', '//Vault/vms/SQL']), /^(?![^]*Then Records stays down)[^]*cannot be recovered/],
  ['says why it waits for a repair, and shrinks a VM last', tooLarge, /Until a repair, DB stays down: no node has enough free memory[^]*Give all nodes[^]*DB: \d+ GB instead/],
  ['rounds a lower bound down', edited(design, ['Mirror, ', ''], ['restore_speed = 1Gbps', '']), /at least 1 d {2}/],
])('the answer %s', async (_, text, expected) => {
  expect((await run(['targets', '-'], text)).stdout).toMatch(expected);
});
