import { describe, expect, it } from 'vitest';
import { buildScript } from '../../src/interchange/export/powershell/script';
import { quorumSetup } from '../../src/model/quorum';
import { findingsOf } from '../checks/support';
import { clusterOf, designOf } from '../support/design';

describe('a witness in quotes', () => {
  it.each([
    [String.raw`\\NAS\Quorum`, 'node_and_file_share_majority', String.raw`\\NAS\Quorum`],
    ['//NAS/Quorum', 'node_and_file_share_majority', String.raw`\\NAS\Quorum`],
    [String.raw`\\\\NAS\\Quorum`, 'node_and_file_share_majority', String.raw`\\NAS\Quorum`],
    ['contoso1', 'node_and_cloud_majority', 'contoso1'],
    ['Cloud Witness', 'node_and_cloud_majority', 'Cloud Witness'],
    ['None', 'node_majority', undefined],
    ['', 'node_majority', undefined],
    [String.raw`Q:\Quorum`, 'node_majority', undefined],
    [String.raw`NAS\Quorum`, 'node_majority', undefined],
  ])('"%s" gives %s', (text, model, witness) => {
    expect(quorumSetup(clusterOf(`cluster C { quorum { witness = "${text}" } }`))).toMatchObject({ model, witness });
  });
});

describe('a witness', () => {
  const design = (quorum: string): string => `cluster C { version = "2022"
  quorum { ${quorum}
  }
}
node N1 { memory = 64GB }
server FS
storage NAS1 { kind = smb }
group VM1 { virtual_machine VM1 { memory = 1GB } }`;
  const findingsIn = (quorum: string) =>
    findingsOf(design(quorum)).findings.filter(({ code }) => code === 'quorum/witness-unsuitable');

  it.each([
    [String.raw`witness = "\\FS\W"`, true],
    ['witness = "account"', true],
    ['model = node_and_cloud_majority  witness = "vm1"', true],
    [String.raw`witness = "\\\\FS\\W"`, true],
    [String.raw`witness = "\\FS"`, false],
    ['witness = "vm1"', false],
    ['witness = "nas1"', false],
    ['witness = "none"  assumed = ["witness"]', false],
  ])('is usable for the simulation, the finding and the script alike: %s', (quorum, isUsable) => {
    const text = design(quorum);
    expect([
      quorumSetup(clusterOf(text)).witness !== undefined,
      findingsIn(quorum).length === 0,
      !buildScript(designOf(text)).missing.some((note) => note.startsWith('Quorum:')),
    ]).toEqual([isUsable, isUsable, isUsable]);
  });

  it.each([
    'model = node_and_file_share_majority  witness = "File Share Witness"  assumed = ["witness"]',
    'model = node_and_cloud_majority  witness = "Cloud Witness"  # witness: not in the input (Cloud Witness)',
  ])('keeps its vote if an import found it without its path: %s', (quorum) => {
    expect(quorumSetup(clusterOf(design(quorum))).witness).toBeDefined();
  });

  it.each([
    [String.raw`FS\W`, String.raw`\\FS\W`],
    ['Account', 'account'],
    [String.raw`Q:\Quorum`, undefined],
    ['VM1', undefined],
    ['None', undefined],
  ])('"%s" is corrected to %s', (text, meant) => {
    const fix = findingsIn(`witness = "${text}"`)[0]?.fixes.find(({ snippet }) => !snippet);
    expect(fix?.edits[0]?.newText).toBe(meant && `"${meant}"`);
  });
});
