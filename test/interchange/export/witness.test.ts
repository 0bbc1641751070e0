import { describe, expect, it } from 'vitest';
import { buildScript } from '../../../src/interchange/export/powershell/script';
import { designOf } from '../../support/design';

describe('a build script', () => {
  const share = String.raw`witness = "\\FS\W"`;

  it.each<readonly [version: string, quorum: string, reason: RegExp | undefined]>([
    ['2025', share, undefined],
    ['2025', '', undefined],
    ['2025', `${share}  assumed = ["witness"]`, /is marked as assumed\. Put your own .* remove assumed/],
    ['2025', 'assumed = ["witness"]', /is marked as assumed/],
    ['2025', 'model = node_and_disk_majority', /node_and_disk_majority needs a witness/],
    ['2025', 'witness = Gone', /is not a disk of the design/],
    ['2025', 'model = node_and_file_share_majority  witness = "Share"', /Write it as "\\\\SERVER\\Share"/],
    ['2025', 'witness = "Cloud Witness"', /is not the name of a storage account/],
    ['2012R2', 'witness = "account"', /needs Windows Server 2016 or later/],
  ])('says why it leaves out a witness: %s, %s', (version, quorum, reason) => {
    const design = designOf(`cluster C { version = "${version}"  quorum { ${quorum} } }\nnode A { memory = 8GB }`);
    const notes = buildScript(design).missing.filter((note) => note.startsWith('Quorum:'));
    expect(notes).toEqual(reason ? [expect.stringMatching(reason)] : []);
  });
});
