import { expect, it } from 'vitest';
import { windowsPath } from '../../src/model/bind/read-value';

const rows = String.raw`C:\\ClusterStorage\\Volume1 | C:\ClusterStorage\Volume1
C:\VMs\\a/os.vhdx | C:\VMs\a\os.vhdx
\\\\NAS\\VMs | \\NAS\VMs
\\NAS\\VMs | \\NAS\VMs
//NAS/VMs | \\NAS\VMs
\\NAS\VMs | \\NAS\VMs
\\\\?\\Volume{1}\\os.vhdx | \\?\Volume{1}\os.vhdx
https://account/container | https://account/container`;

it.each(rows.split('\n'))('%s', (row) => {
  const [written = '', expected] = row.split(' | ');
  expect(windowsPath(written)).toBe(expected);
});
