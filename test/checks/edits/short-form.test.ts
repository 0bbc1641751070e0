import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { checkDesign } from '../../../src/checks/check';
import { useShortForm, expandShortForm } from '../../../src/checks/edits/short-form';
import { applyEdits } from '../../../src/checks/fix';
import { createDocument } from '../../../src/language/document';
import { readDesign, type Design } from '../../../src/model/design';
import { machinesOf } from '../../../src/model/owners';
import { runOf } from '../../simulation/support';
import { findingsOf } from '../support';

const baseDesign = `cluster C { version = "2022"  quorum { witness = Witness } }
network N1 { role = cluster_and_client }
network N2 { role = cluster }
node A { memory = 256GB }
node B { memory = 256GB }
storage SAN { }
disk Witness { storage = SAN  size = 1GB }
disk LUN1 { storage = SAN  volume "F:" }
disk LUN2 { storage = SAN  volume "G:" }
disk LUN3 { storage = SAN }
disk Csv { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\Volume1" }
`;

describe('virtual machines in short form', () => {
  it('twelve of three lines, each with its own disk, cause nothing worse than a hint', () => {
    const groups = Array.from({ length: 12 }, (_, index) => {
      const [name, letter] = [`VM${String(index + 1)}`, String.fromCharCode(72 + index)];
      return `disk ${name} { storage = SAN  size = 100GB  volume "${letter}:" }
group ${name} {
  virtual_machine ${name} {
    memory = 4GB
    vhd "${letter}:\\${name}\\os.vhdx" { size = 40GB }
  }
}
`;
    });
    const { findings } = findingsOf(baseDesign + groups.join(''));
    expect(findings.filter(({ severity }) => severity === 'error' || severity === 'warning')).toEqual([]);
  });

  it.each<readonly [string, string, readonly string[]]>([
    ['a local disk', 'vhd "C:\\VMs\\«a.vhdx"', ['storage/path-not-clustered']],
    ['a volume that is not there', 'vhd "X:\\a.vhdx"', ['storage/unknown-volume']],
    ['a share of nobody', 'vhd "F:\\a.vhdx"', []],
  ])('one mistake causes one finding, placed at the written text: %s', (_, inner, codes) => {
    const text = `${baseDesign}group G { virtual_machine V { memory = 1GB  ${inner.replace('«', '')} } }\n`;
    const errors = findingsOf(text).findings.filter(({ severity }) => severity === 'error');
    expect(errors.map(({ code }) => code)).toEqual(codes);
  });

  it('two groups on one disk are one finding, and its fix resolves it', () => {
    const text = `${baseDesign}group G { virtual_machine V { memory = 1GB  vhd "F:\\v.vhdx" } }
group H { virtual_machine W { memory = 1GB  vhd "F:\\w.vhdx"  vhd "G:\\w.vhdx" } }
`;
    const { document, findings } = findingsOf(text);
    const errors = findings.filter(({ severity }) => severity === 'error');
    expect(errors.map(({ code }) => code)).toEqual(['storage/shared-disk-groups']);
    const after = findingsOf(applyEdits(document, errors[0]?.fixes[0]?.edits ?? []));
    expect(after.findings.filter(({ severity }) => severity === 'error')).toEqual([]);
    expect(after.document.text()).not.toContain('depends_on');
  });
});

/** A group with virtual machines in the short form, which can have comments. */
const group = fc
  .record({
    files: fc.array(
      fc.subarray(
        [
          'vhd "F:\\v.vhdx"',
          'vhd "G:\\V\\w.vhdx"',
          'passthrough_disk LUN3',
          'vhd "C:\\ClusterStorage\\Volume1\\x.vhdx"',
        ],
        {
          minLength: 1,
        },
      ),
      { minLength: 1, maxLength: 2 },
    ),
    disk: fc.constantFrom('', '  physical_disk LUN2\n', '  physical_disk LUN1 # its disk\n'),
    oneLine: fc.boolean(),
    service: fc.boolean(),
  })
  .map(({ files, disk, oneLine, service }) => {
    const machines = files.map((own, index) => {
      const name = index === 0 ? 'V' : '"V 2"';
      const disks = own.map((file) => (index === 0 ? file : file.replace('.vhdx', `${String(index)}.vhdx`)));
      const statements = ['memory = 4GB', ...(index > 0 ? disks.filter((one) => !one.startsWith('pass')) : disks)];
      return oneLine
        ? `  virtual_machine ${name} { ${statements.join('  ')} }\n`
        : `  virtual_machine ${name} {\n${statements.map((one) => `    ${one}\n`).join('')}  }\n`;
    });
    return `${baseDesign}group G {\n${disk}${machines.join('')}${service ? '  generic_service S\n' : ''}}\n`;
  });

function read(text: string): Design {
  return readDesign([createDocument('a', text)]);
}

/** Returns the events of a run and all findings, without places. */
function outcome(design: Design): unknown {
  const { cluster } = design;
  const run = runOf(cluster, ['0s fail node A', '10m move group G to B']);
  return {
    findings: checkDesign(design).map(({ code, message }) => `${code} ${message}`),
    events: run.events.map(({ text }) => text),
  };
}

describe('both forms of a virtual machine', () => {
  it(
    'property: after expanding and shortening again, a group has the same resources, findings and runs',
    { tags: 'slow' },
    () => {
      fc.assert(
        fc.property(group, (text) => {
          const short = read(text);
          const own = short.cluster.groups.get('g');
          const [document] = short.documents;
          if (!own || !document) throw new Error('no group');
          const edits = expandShortForm(short.cluster, own, machinesOf(own));
          if (!edits) return;
          const long = read(applyEdits(document, edits));
          expect(long.cluster.resources.all.every(({ isImplied }) => isImplied !== true)).toBe(true);
          expect(outcome(long)).toEqual(outcome(short));
          const written = long.cluster.groups.get('g');
          const [next] = long.documents;
          const back = written && useShortForm(long.cluster, long.documents, written, machinesOf(written));
          expect(back).toBeDefined();
          const again = read(applyEdits(next ?? document, back ?? []));
          expect(outcome(again)).toEqual(outcome(short));
          expect(again.documents[0]?.text()).not.toContain('virtual_machine_configuration');
        }),
        { numRuns: 60 },
      );
    },
  );
});
