/** The page *Plan Capacity* for a design in two sites that has just been opened, through the real server. */
import { join } from 'node:path';
import { planRequest } from '../src/protocol/planning';
import { twoSiteDesign } from './generate';
import { figureOf, type Figure, type Places } from './measure';
import { startServer, uri } from './serving';

const runs = 3;

export async function measureCapacityPage(
  _nodes: number,
  _machines: number,
  { bundles }: Places,
): Promise<readonly Figure[]> {
  const times = { hosts: [] as number[], alternatives: [] as number[] };
  for (let run = 0; run < runs; run += 1) {
    const server = await startServer(join(bundles, 'server.js'));
    await server.open(twoSiteDesign(8, 300));
    const asked = performance.now();
    for (const part of ['hosts', 'alternatives'] as const) {
      const answer = await server.connection.sendRequest(planRequest, { uri, part, values: {} });
      if (!answer || 'refused' in answer) throw new Error(`The server sent no ${part}.`);
      times[part].push(performance.now() - asked);
    }
    server.stop();
  }
  return Object.entries(times).map(([part, values]) => figureOf(`capacity page, ${part}`, 'ms', values));
}
