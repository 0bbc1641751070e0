/** The two hosts of the server's tests, with a differencing disk and a workload to draw. */
import { twoNodes as plain } from '../server/two-nodes-2008';
import { edited } from '../support/infrastructure';

export const twoNodes = edited(
  plain.slice(0, plain.indexOf('scenario')),
  ['volume "G:" { }', 'volume "G:" { guid = "{6f1e1d0c-2f3b-4d0e-9a39-0d0ed1c1a001}" }'],
  ['VM1\\os.vhd" { size = 40GB }', 'VM1\\os.vhd" { size = 60GB }'],
  [
    'VM2\\os.vhd" { size = 40GB }',
    String.raw`VM2\os.vhd" { size = 40GB }
    vhd "G:\VM2\data.vhd" { kind = differencing  parent = "G:\Base\data.vhd" size = 8GB }
    workload "Order entry" { monitored = true }`,
  ],
);
