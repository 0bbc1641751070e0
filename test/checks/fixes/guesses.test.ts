import { expect, it } from 'vitest';
import { disks, fabric, findingOf } from '../support';

const machine = (state: string): string =>
  `virtual_machine V { host = HV-01  memory = 1GB  state = ${state}  vhd "F:\\V.vhd" }`;

const services = (name: string): string =>
  `group G { generic_service Web1  generic_service Web2  generic_service Mail  generic_service S { depends_on = ${name} } }`;

// prettier-ignore
it.each<[code: string, addition: string, preferred: boolean]>([
  ['vm/not-highly-available', machine('off'), true],
  ['vm/not-highly-available', machine('running'), false],
  ['dependency/unknown', services('Mall'), true],
  ['dependency/unknown', services('Web3'), false],
  ['language/unresolved-reference', 'storage Far { site = London }', true],
  ['language/unresolved-reference', 'disk Far { storage = Elsewhere }', false],
])('the fix of %s in %s is preferred: %s', (code, addition, preferred) => {
  const { finding } = findingOf(fabric.replace('2008', '2022') + disks + addition, code);
  expect(finding.fixes.map((fix) => fix.preferred)).toEqual([preferred]);
});
