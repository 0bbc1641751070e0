/** Holds the examples, and designs that are too rare for the generators, against some laws. */
// @module-tag slow

import { describe, expect, it } from 'vitest';
import { lazy } from '../../src/util/memoize';
import { examples, exampleText } from '../diagram/examples';
import { twoLocations } from '../support/questions';
import { ruleExamples } from '../support/rule-pages';
import { Answers } from './answers';
import { violationsOf } from './law';
import { Sample } from './sample';
import { preferredFixesOf, remediesAfter } from './subjects/advice';
import { harmsOf } from './subjects/harm';
import { theImpactOfEachFailureIsThatOfItsRun } from './subjects/impact';
import { whatStayedDownStillDoesWithoutAFact } from './subjects/omissions';
import { aRunShowsWhatAFindingPredicts } from './subjects/predictions';
import {
  maintenanceStaysPossibleWithCautiousValues,
  targetsStayMetWithCautiousValues,
  theNodesOfCapacitySufficeWithCautiousValues,
  verifyStaysGreenWithCautiousValues,
} from './subjects/questions';
import { theShortcutsOfARecoveryPlanChangeNoFigure } from './subjects/shortcuts';
import { allDisplaysAgreeWithTheOutages, displaysAgreeAfter, singleFailures } from './subjects/statuses';

describe.each(examples)('the example %s', (name) => {
  const sample = lazy(() => new Sample(exampleText(name), [3, 1, 4, 0, 5, 2, 6]));
  it.each(
    [
      verifyStaysGreenWithCautiousValues,
      targetsStayMetWithCautiousValues,
      maintenanceStaysPossibleWithCautiousValues,
      theNodesOfCapacitySufficeWithCautiousValues,
      theImpactOfEachFailureIsThatOfItsRun,
      allDisplaysAgreeWithTheOutages,
    ].map((law) => [law.name, law] as const),
  )('obeys %s', async (_, law) => {
    expect(await violationsOf(law, sample())).toEqual([]);
  });
});

const virtualSan = `cluster C { version = "2022" }
switch Office  network LAN  network Storage { role = cluster }
defaults { node { adapter A1 { switch = Office  networks = [LAN] }  adapter A2 { networks = [Storage] } } }
node A  node B
storage VSAN { kind = iscsi  mirrored = [A, B]  networks = [Storage] }`;

it.each([...ruleExamples().map(({ code, incorrect }) => [code, incorrect]), ['a virtual SAN', virtualSan]])(
  'no run refutes a finding in the example of %s',
  async (_, text) => {
    expect(await violationsOf(aRunShowsWhatAFindingPredicts, new Sample(text))).toEqual([]);
  },
);

it.each(ruleExamples())('no advice does harm in the example of $code', ({ incorrect }) => {
  const sample = new Sample(incorrect);
  const advice = [...preferredFixesOf(sample), ...remediesAfter(sample, sample.faults().slice(0, 1))];
  expect(
    advice.flatMap(({ title, text }) => harmsOf(sample, sample.copy(text)).map((harm) => `${title}: ${harm}`)),
  ).toEqual([]);
});

it.each([
  ['its preferred owner', 'preferred_owners = [B]', []],
  ['another owner', 'owner = B', ['node B is no longer survived']],
])('the harm if the host of the witness moves to %s', (_, placement, harms) => {
  const designWith = (role: string, second: string): string =>
    `cluster C { version = "2019"  quorum { witness = "\\\\V\\Witness" } }
    defaults { node { memory = 32GB } }  node A  ${second}
    storage SAN  disk CSV { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\Volume1" }
    virtual_machine Local { host = A  memory = 2GB  vhd "C:\\ClusterStorage\\Volume1\\Local.vhdx" }
    group V { ${role}  virtual_machine V { memory = 2GB } }`;
  const before = designWith('preferred_owners = [B]', 'node B { features = ["Hyper-V"] }');
  expect(harmsOf(new Answers(before), new Answers(designWith(placement, 'node B')))).toEqual(harms);
});

/** One location decides the verdict. They have few other facts, so several orders of the choices reach it. */
const withDecidingLocation = ['site', 'rack'].flatMap((kind) =>
  [`${kind} = East`, 'mirrored = true'].flatMap((storage) => {
    const equipment = `storage SAN { ${storage} }\nserver DC1 { ${kind} = West }\nserver DC2 { ${kind} = West }`;
    return [[0], [1, 0], [2, 1, 0]].map((choices) => [twoLocations(kind, equipment), choices] as const);
  }),
);

it.each(withDecidingLocation)('what stayed down still does without a location (%#)', async (text, choices) => {
  expect(await violationsOf(whatStayedDownStillDoesWithoutAFact, new Sample(text, choices))).toEqual([]);
});

it('all displays agree if a scale-out file server loses its owner in the instant in which a role moves', async () => {
  const text = `cluster C { version = "2022" }
      site East  site West  switch InEast { site = East }  switch InWest { site = West  uplinks = [InEast] }
      network LAN { virtual_switches = [External] }  network Heartbeat { role = cluster }
      defaults { node { memory = 32GB  site = East  adapter NIC { switch = InEast  networks = [LAN] } } }
      node A { adapter NIC { switch = InWest } }  node B { site = West }  node D
      group Shares { owner = B  file_server SOFS { scale_out = true } }
      group V { owner = A  virtual_machine V { memory = 4GB  virtual_switches = [External] } }`;
  const law = ({ cluster }: Sample) => displaysAgreeAfter(cluster, singleFailures(cluster));
  expect(await violationsOf(law, new Sample(text))).toEqual([]);
});

/** A repair does not bring back what is never restarted, however long the restore takes. */
const withoutRestarts = String.raw`cluster C { version = "2012R2" reaction_time = 15m domain_controllers = [V] quorum { witness = "\\FS\w" } }
site Main { mttr = 2h } site Away server DC { site = Away } server Vault { site = Away }
network LAN { role = cluster_and_client subnet = "10.0.0.0/24" }
node N1 { memory = 16GB site = Main boot_time = 0s }
node N2 { memory = 64GB site = Main boot_time = 0s }
node N3 { memory = 16GB site = Main boot_time = 0s }
storage Array { kind = sas site = Main mttr = 2h }
disk One { storage = Array shared_volume = true volume "C:/ClusterStorage/One" }
backup Daily { destination = Vault restore_speed = 1Gbps }
tier T { rto = 2d disaster_rpo = 1d disaster_rto = 12h }
group V { owner = N3 protected_by = [Daily] virtual_machine V { memory = 8GB vhd "C:/ClusterStorage/One/v.vhdx" { size = 50GB } } }
group M1 { owner = N1 protected_by = [Daily]  virtual_machine M1 { memory = 4GB restart_action = none vhd "C:/ClusterStorage/One/1.vhdx" { size = 500GB } } }
group M2 { owner = N2 protected_by = [Daily]  virtual_machine M2 { memory = 4GB boot_time = 20m vhd "C:/ClusterStorage/One/2.vhdx" { size = 500GB } } }
group M3 { owner = N3 protected_by = [Daily]  virtual_machine M3 { memory = 4GB boot_time = 20m vhd "C:/ClusterStorage/One/3.vhdx" { size = 500GB } } }
guest_cluster G { members = [M1, M2, M3] quorum { witness = "\\FS\g" } group App { tier = T  ip_address IP { address = "10.0.0.9" } network_name NN { depends_on = IP  } generic_service S { possible_owners = [M1]  restart_action = none } } }`;

it('the shortcuts of a recovery plan change no figure of what is never restarted', async () => {
  expect(await violationsOf(theShortcutsOfARecoveryPlanChangeNoFigure, new Sample(withoutRestarts))).toEqual([]);
});
