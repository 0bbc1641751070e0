import { expect, it } from 'vitest';
import { checkDesign } from '../../src/checks/check';
import { deleteElements } from '../../src/checks/edits/delete-element';
import { designOf } from '../support/design';

const share = String.raw`"\\Filer\Data"`;

function design(volume: string, quorum: string, rest: string): string {
  return `cluster C { version = "2022"  ${quorum} }
node A { memory = 64GB }
storage Array { kind = ${volume === share ? 'smb' : 'sas'} }
disk Data { storage = Array  volume ${volume} }
group VM1 { virtual_machine VM1 { memory = 4GB } }
${rest}`;
}

it.each<readonly [string, string, boolean]>([
  ['nothing', design('"F:"', '', ''), false],
  ['the share of the witness', design(share, `quorum { witness = ${share} }`, ''), true],
  [
    'the share of a guest witness',
    design(share, '', `guest_cluster G { members = [VM1]  quorum { witness = ${share} } }`),
    true,
  ],
  [
    'a file on a share',
    design(share, '', String.raw`virtual_machine V { memory = 1GB  host = A  vhd "\\Filer\Data\v.vhdx" }`),
    true,
  ],
  ['a program', design('"F:"', '', String.raw`group R { generic_application P { command_line = "F:\p.exe" } }`), true],
])('a disk that holds %s is unused exactly if it can be deleted', (_, text, isUsed) => {
  const read = designOf(text);
  const isReported = checkDesign(read).some(
    ({ code, place }) =>
      code === 'language/unused' && place.declaration === read.cluster.disks.get('data')?.declaration,
  );
  expect({ isReported, isRefused: 'refused' in deleteElements(read, read.cluster.disks.all) }).toEqual({
    isReported: !isUsed,
    isRefused: isUsed,
  });
});
