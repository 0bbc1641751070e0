import { describe, expect, it } from 'vitest';
import { checkDesign } from '../../../src/checks/check';
import { designOf, editedDesign } from '../../support/design';

/** Returns a design with a network for each of `ofNetworks`, and a virtual machine for each list in `ofMachines`. */
function textOf(ofNetworks: readonly string[], ofMachines: readonly (readonly string[])[]): string {
  return [
    'cluster C { version = "2022" }\nnode A { memory = 8GB }',
    ...ofNetworks.map((name, index) => `network N${index} { virtual_switches = ["${name}"] }`),
    ...ofMachines.map(
      (names, index) => `group V${index} { virtual_machine V${index} { virtual_switches = ${JSON.stringify(names)} } }`,
    ),
  ].join('\n');
}

describe('the fix for a virtual switch without a network', () => {
  it.each([
    ['takes a similar name', ['Office', 'DMZ'], [['Ofice']], [['Office']]],
    ['takes the only switch', ['LAN'], [['vSwitch']], [['LAN']]],
    ['corrects all virtual machines from one finding', ['LAN'], [['LAM'], ['LAM']], [['LAN'], ['LAN']]],
    ['is missing if several could be meant', ['Office', 'DMZ'], [['vSwitch']], undefined],
    ['is missing if the virtual machine has the only switch', ['LAN'], [['LAN', 'Lab']], undefined],
  ])('%s', (_, ofNetworks, ofMachines, expected) => {
    const design = designOf(textOf(ofNetworks, ofMachines));
    const findings = checkDesign(design).filter(({ code }) => code === 'vm/switch-without-network');
    const results = findings.map(({ fixes: [fix] }) => fix && editedDesign(design, fix.edits).documents[0]?.text());
    expect(results).toEqual([expected && textOf(ofNetworks, expected)]);
  });
});
