import { describe, it } from 'vitest';
import { edited } from '../support/infrastructure';
import { checkCase, switchless, virtualDomain, type Case } from './infrastructure-designs';

const powerLoss = ['0s fail node H1', '0s fail node H2'];

const powerReturns = [...powerLoss, '10m repair node H1', '10m repair node H2'];

const shareWitness = edited(virtualDomain, ['witness = Witness', 'witness = "\\\\FS\\Witness"']);

const outside = `${edited(shareWitness, ['[DC]', '[DC1]']).replace(/group DC .*/, '')}server DC1\n`;

const fileServer = `${outside}network LAN
group Files { owner = H2  ip_address Address { network = LAN }  network_name Name { depends_on = Address } }`;

const onShare = `${outside}storage NAS { kind = smb }
disk Share { storage = NAS  volume "\\\\NAS\\VMs" }
group Web { owner = H1  virtual_machine Web { memory = 4GB  vhd "\\\\NAS\\VMs\\web.vhdx" } }`;

const cases: readonly Case[] = [
  {
    says: 'a 2008 R2 cluster never forms again if it hosts its only domain controller',
    design: edited(virtualDomain, ['"2019"', '"2008R2"']),
    actions: powerReturns,
    outages: { DC: [[0, null]], APP: [[0, null]] },
    events: ['600s, no_quorum, node H1, rule needs-domain: cannot form the cluster without a domain controller'],
  },
  {
    says: 'from 2012 on it forms, and the domain controller boots',
    design: virtualDomain,
    actions: powerReturns,
    outages: { DC: [[0, 680.5]], APP: [[0, 680.5]] },
    events: ['600s, cluster, to running', '680.5s, domain_available'],
  },
  {
    says: 'one of two nodes does not form it with a share witness',
    design: shareWitness,
    actions: [...powerLoss, '10m repair node H1'],
    outages: { DC: [[0, null]], APP: [[0, null]] },
    assumes: ['witness-needs-domain'],
  },
  {
    says: 'it does if the share has a local account',
    design: edited(shareWitness, ['Witness" }', 'Witness"  local_account = true }']),
    actions: [...powerLoss, '10m repair node H1'],
    outages: { DC: [[0, 680.5]], APP: [[0, 800.5]] },
  },
  {
    says: 'the other node cannot take over the witness from the host of the domain controller',
    design: shareWitness,
    actions: ['0s fail node H1'],
    outages: { DC: [[0, null]], APP: [[20, null]] },
  },
  {
    says: 'the owner of the witness keeps it without a domain controller',
    design: outside,
    actions: ['0s fail server DC1', '1m fail node H2'],
    outages: { APP: [[60, 400.5]] },
    never: ['cluster, to stopped'],
  },
  {
    says: 'a live migration is refused until a domain controller is back',
    design: outside,
    actions: ['0s fail server DC1', '1m move group APP to H1', '2m repair server DC1', '3m move group APP to H1'],
    outages: {},
    events: ['60s, refused, group APP, reason no_domain', '180s, migration_started, group APP'],
    assumes: ['needs-domain'],
  },
  {
    says: 'no virtual machine leaves a lost network that also led to the domain controllers',
    design: `cluster C { version = "2022"  domain_controllers = [DC] }
site North
site South
server DC { site = South }
network NorthLAN { site = North  virtual_switches = ["VMs"] }
network SouthLAN { site = South  virtual_switches = ["VMs"] }
network Heartbeat { role = cluster }
node H1 { memory = 64GB  site = North }
node H2 { memory = 64GB  site = South }
group APP { owner = H1  virtual_machine APP { memory = 4GB  virtual_switches = ["VMs"] } }`,
    actions: ['0s fail network NorthLAN'],
    outages: { APP: [[0, null]] },
    never: ['migration_started, group APP'],
  },
  {
    says: 'clients cannot use a role whose name has come online without one',
    design: fileServer,
    actions: ['0s fail server DC1', '1m move group Files to H1', '10m repair server DC1'],
    outages: { Files: [[60, 600]] },
  },
  {
    says: 'before 2012 the name fails',
    design: edited(fileServer, ['"2019"', '"2008R2"']),
    actions: ['0s fail server DC1', '1m move group Files to H1'],
    outages: { Files: [[60, null]] },
    events: ['62s, resource Name, to failed, on H1, reason domain: H1 reaches no domain controller'],
  },
  {
    says: 'a virtual machine on a share keeps running without one, but does not start',
    design: onShare,
    actions: ['0s fail server DC1', '1m crash virtual_machine Web'],
    outages: { Web: [[60, null]] },
  },
  {
    says: 'the same holds for a share that the design does not declare',
    design: `${outside}group Mail { owner = H2  virtual_machine Mail { memory = 2GB  vhd "\\\\Files\\VMs\\mail.vhdx" } }`,
    actions: ['0s fail server DC1', '1m crash virtual_machine Mail'],
    outages: { Mail: [[60, null]] },
    assumes: ['needs-domain'],
  },
  {
    says: 'a share witness fails with its server',
    design: switchless,
    actions: ['0s fail server NAS', '1m fail node B'],
    outages: { POS: [[80, null]] },
    events: ['0s, witness \\\\NAS\\Witness, to failed', '80s, cluster, to stopped'],
  },
  {
    says: 'so does the witness of a guest cluster',
    design: `${virtualDomain}server NAS
guest_cluster G { members = [DC, APP]  quorum { witness = "\\\\NAS\\G" }  group DB { generic_service Database } }`,
    actions: ['0s fail server NAS', '1m stop virtual_machine APP'],
    outages: { APP: [[60, null]], G: [[60, null]] },
    events: ['0s, witness \\\\NAS\\G, to failed'],
  },
];

describe('domain controllers and servers', () => it.each(cases)('$says', checkCase));
