import { describe, expect, it } from 'vitest';
import { testPlaces } from './rules/places';
import { findingsOf, fixed, offsetsOf, unmark } from './support';

const design = (usual: string, third: string, machine: string): string => `cluster C { version = "2022" }
node A { memory = 64GB  ${usual} }
node B { memory = 64GB  ${usual} }
node C { memory = 64GB  ${third} }
${['Mail', 'Web', 'Print'].map((name) => `group ${name} { virtual_machine ${name} { memory = 4GB  ${machine} } }\n`).join('')}`;

const lan = 'virtual_switches = ["Guests"]';
const otherSwitch = design(lan, 'virtual_switches = «["Guests2"]»', lan);
const withCode = (text: string, code: string) => findingsOf(text).findings.filter((finding) => finding.code === code);

describe('one setting that affects several elements', () => {
  it.each([
    ['vm/switch-missing', otherSwitch],
    ['vm/switch-missing', `${design(lan, lan, '')}defaults { virtual_machine { virtual_switches = [«"Gests"»] } }`],
    ['vm/too-many-processors', design('cores = 16', 'cores = «2»', 'processors = 8')],
    [
      'vm/too-many-processors',
      `${design('cores = 2', 'cores = 2', '')}defaults { virtual_machine { processors = «8» } }`,
    ],
    ['vm/processor-generations', design('processor_generation = "New"', 'processor_generation = «"Old"»', '')],
    ['vm/failover-disabled', `${design('', '', '')}defaults { virtual_machine { restart_action = «none» } }`],
    ['node/updates-differ', design('updates = ["KB1"]', 'updates = «["KB2"]»', '')],
    [
      'storage/unknown-volume',
      `${design('', '', 'vhd "C:\\ClusterStorage\\Volume1\\a.vhds"')}storage S\ndisk D { storage = S  shared_volume = true  volume «"C:\\ClusterStorage\\Volum1"» }`,
    ],
  ])('is one %s, with one fix for all', (code, marked) => {
    const { text, spans } = unmark(marked);
    const { document, findings } = findingsOf(text);
    const own = findings.filter((finding) => finding.code === code);
    expect(own.map(({ place }) => offsetsOf(document, place))).toEqual(spans);
    const fix = own[0]?.fixes[0];
    expect(fix && withCode(fixed(document, fix), code)).toEqual([]);
  });

  it.each([
    ['node C', []],
    ['group ', []],
    ['group Mail', ['web', 'print']],
    ['node A', ['mail', 'web', 'print']],
  ])('with a comment above each "%s" is reported for %j', (line, keys) => {
    const text = unmark(otherSwitch).text.replaceAll(line, `# hacluster-disable-next-line vm/switch-missing\n${line}`);
    expect(withCode(text, 'vm/switch-missing').flatMap(({ subjects = [] }) => subjects.map(({ key }) => key))).toEqual(
      keys,
    );
  });
});

const onOneDisk = (header: string, second: string): string => `${design('', '', '')}storage S
${header} { storage = S  clustered = false  volume "E:" }
virtual_machine X { memory = 4GB  host = A  vhd "E:\\x.vhdx" }
virtual_machine Y { memory = 4GB  ${second}  vhd "E:\\y.vhdx" }`;
const code = 'storage/open-on-several-nodes';

testPlaces([
  { code, what: 'two nodes', text: onOneDisk('«disk D»', 'host = B') },
  { code, what: 'one node', text: onOneDisk('disk D', 'host = A') },
  { code, what: 'the second virtual machine is off', text: onOneDisk('disk D', 'host = B  state = off') },
]);
