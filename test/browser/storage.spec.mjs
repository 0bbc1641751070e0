// Dragging a virtual machine between the cells of the Storage view, in a cluster of six nodes.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { shape, showDiagram } from './driver/diagram.mjs';
import { openFile } from './driver/editor.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

const name = 'six-nodes.hacluster';
/** @param {number} count */
const numbers = (count) => Array.from({ length: count }, (_, index) => index + 1);
const design = [
  'cluster C { version = "2022" }',
  ...numbers(6).map((node) => `node HV${node} { memory = 256GB }`),
  'storage SAN { kind = fibre_channel }',
  ...numbers(3).map(
    (lun) =>
      `disk CSV${lun} { storage = SAN  lun = ${lun}  shared_volume = true  volume "C:\\ClusterStorage\\V${lun}" }`,
  ),
  ...numbers(36).map(
    (number) => `group APP-${number} { owner = HV${1 + (number % 6)}
  virtual_machine APP-${number} { memory = 4GB  vhd "C:\\ClusterStorage\\V${Math.ceil(number / 12)}\\APP-${number}.vhdx" } }`,
  ),
  '',
].join('\n');

describe('the Storage view of six nodes', () => {
  const window = useWindow({
    own: { isResized: true, designs: { [name]: design }, settings: { 'files.autoSave': 'afterDelay' } },
  });

  it('moves a virtual machine that is dragged into a cell to its node and its volume', async () => {
    const { page, folder } = window();
    await page.setViewportSize({ width: 1440, height: 900 });
    await openFile(page, name);
    const frame = await showDiagram(page, 'storage');
    const before = shape(frame, 'disk:CSV1>resource:APP-4');
    await before.hover();
    await page.mouse.down();
    await shape(frame, 'disk:CSV3>resource:APP-26').hover({ force: true });
    await frame.getByText('Move it to HV3, and its files to CSV3').waitFor();
    await screenshot(page, 'dragging between cells');
    await page.mouse.up();
    await until(
      'the saved text',
      () => readFileSync(path.join(folder, name), 'utf8'),
      (text) =>
        text === design.replace('V1\\APP-4.', 'V3\\APP-4.').replace('APP-4 { owner = HV5', 'APP-4 { owner = HV3'),
    );
    await before.waitFor({ state: 'detached' });
    const node = await shape(frame, 'node:HV3').boundingBox();
    const moved = await shape(frame, 'disk:CSV3>resource:APP-4').boundingBox();
    assert.ok(node && moved && node.x <= moved.x && moved.x + moved.width / 2 <= node.x + node.width);
  });
});
