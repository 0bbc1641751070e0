import { expect, it } from 'vitest';
import { checkDesign } from '../../../src/checks/check';
import { blocksSimulation } from '../../../src/checks/codes';
import { fixAll } from '../../../src/checks/fix';
import { designOf, documentOf } from '../../support/design';

it.each([
  ['network N { role = clustr }', true],
  ['network N { role = no_cluster }', false],
  ['network N { role = no_client }', false],
  ['group G { owner = HV1 }', true],
  ['group G { owner = HV02 }', false],
])('only a corrected spelling is a preferred fix: %s', (text, expected) => {
  const findings = checkDesign(designOf(`cluster C { version = "2022" }\nnode HV01 { memory = 64GB }\n${text}`));
  const fixes = findings.filter(({ code }) => code.startsWith('language/')).flatMap((finding) => finding.fixes);
  expect(fixes.length).toBeGreaterThan(0);
  expect(fixes.some(({ preferred }) => preferred)).toBe(expected);
});

const vm = (text: string): string => `group G { virtual_machine V { memory = 1GB  ${text} } }`;

it.each([
  ['group G { strats_after = [H] }', 'group G { starts_after = [H] }'],
  ['group G { owners = HV01 }'],
  ['storage S { kind = iscis }', 'storage S { kind = iscsi }'],
  ['gruop G', 'group G'],
  ['group G { starts_before = [H] }'],
  ['group G { no_failback = true }'],
  ['group G { manual_failback = true }'],
  ['group G { non_preferred_owners = [HV01] }'],
  ['group G { affinity_class_names = ["A"] }'],
  ['group G { owners = [HV01, HV01] }'],
  [vm('dynamic_mac_address = true')],
  [vm('impossible_owners = [HV01]')],
  [vm('online_action = save')],
  [vm('tpm = true')],
  ['disk D { storage = SAN  unclustered = true }'],
  ['storage S { mtbf = 100d  mttf = 100d }'],
  ['storage S { kind = NAS }'],
  ['storage S { kind = SAN }'],
  ['disk D { storage = SAN  replica SAN { mode = unsynchronous } }'],
  ['guest_cluster G { members = []  version = "2003" }'],
  ['no_affinity_rule R { kind = same_node  groups = [H] }'],
  ['cluster D { rule R { } }'],
])('what can mean something else is not fixed automatically: %s', (typed, meant = typed) => {
  const around = 'node HV01 { memory = 64GB }\nstorage SAN\ngroup H\n';
  const certain = checkDesign(designOf(around + typed))
    .filter(({ code }) => code.startsWith('language/unknown') || code === 'language/wrong-type')
    .some(({ fixes }) => fixes.some(({ preferred }) => preferred));
  expect(certain).toBe(meant !== typed);
  expect(fixAll([documentOf(around + typed)], blocksSimulation).documents[0]?.text()).toBe(around + meant);
});

it('a virtual machine that becomes a role does not take a guessed setting with it', () => {
  const text = String.raw`cluster C { version = "2022" }
node N { memory = 64GB }
storage SAN
disk D { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
virtual_machine V { memory = 1GB  host = N  no_failback = true  vhd "C:\ClusterStorage\Volume1\v.vhdx" }`;
  const edits = checkDesign(designOf(text)).flatMap(({ fixes }) => fixes.flatMap((fix) => fix.edits));
  expect(edits.map(({ newText }) => newText).join()).toMatch(/^(?!.*auto_failback).*group V/s);
});
