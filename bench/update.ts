/** The preview of *Update from Inventory* in a large design, through the real server and its threads. */
import { join } from 'node:path';
import { updatePreviewRequest } from '../src/protocol/update';
import { generateDesign } from './generate';
import { figureOf, type Figure, type Places } from './measure';
import { startServer, uri } from './serving';

const runs = 3;

const aim_ms = 5000;

/** Returns a list in which 1 % of the virtual machines are replaced by new ones, and 10 % have more memory. */
function laterInventory(machines: number): string {
  const rows = Array.from({ length: machines }, (_, index) => {
    const name = `${index % 100 === 1 ? 'NEW' : 'VM'}${index + 1}`;
    return `${name},${index % 10 === 0 ? 8 : 4},1,60`;
  });
  return ['Name,Memory (GB),vCPU,Storage (GB)', ...rows].join('\r\n');
}

export async function measureUpdate(nodes: number, machines: number, { bundles }: Places): Promise<readonly Figure[]> {
  const file = { name: 'inventory.csv', data: Buffer.from(laterInventory(machines)).toString('base64') };
  const params = { uri, title: file.name, input: { files: [file], cluster: null } };
  const times: number[] = [];
  for (let run = 0; run < runs; run += 1) {
    const server = await startServer(join(bundles, 'server.js'));
    await server.open(generateDesign(nodes, machines));
    const asked = performance.now();
    const answer = await server.connection.sendRequest(updatePreviewRequest, params);
    times.push(performance.now() - asked);
    server.stop();
    if ('refused' in answer) throw new Error(answer.refused);
    if (new Set(answer.preview.changes.map(({ kind }) => kind)).size < 3)
      throw new Error(`The preview lacks new, changed or missing virtual machines: ${answer.preview.headline}`);
  }
  return [figureOf('preview of an update', 'ms', times, aim_ms)];
}
