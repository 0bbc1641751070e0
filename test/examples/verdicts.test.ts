// @module-tag slow

import { readdirSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import {
  clusterKinds,
  connectionChoices,
  defaultAnswers,
  hasMachines,
  hasTwoSites,
  isOnSan,
  nodeChoices,
  protectionChoices,
  releaseChoices,
  storageChoices,
  witnessChoices,
  type ClusterKind,
  type NewDesignAnswers,
} from '../../src/templates/choices';
import { newDesignText } from '../../src/templates/design-text';
import { distinct } from '../../src/util/arrays';
import { verdictIn } from '../cli/judged-designs';
import { run } from '../cli/run';

const folder = path.resolve(import.meta.dirname, '../../examples');

async function expectPassWithoutDoubt(file: string, stdin = ''): Promise<void> {
  const { stdout, status } = await run(['verify', file, '--format', 'json'], stdin);
  expect({ status, ...verdictIn(stdout) }, stdin).toMatchObject({ status: 0, passes: true, doubts: [] });
}

it.each(readdirSync(folder).filter((file) => file.endsWith('.hacluster')))('%s passes verify without a doubt', (file) =>
  expectPassWithoutDoubt(path.join(folder, file)),
);

it.each(['test', 'targets'])('the folder of examples passes %s', async (command) => {
  const { stdout, status } = await run([command, folder]);
  expect(status, stdout).toBe(0);
});

/** Returns the answers for each release, listed number of nodes and storage. */
function hardwareOf(kind: ClusterKind): readonly NewDesignAnswers[] {
  const sizes = nodeChoices(kind).filter(({ count }, index, all) => count !== all[index - 1]?.count);
  const machines = hasMachines(kind) ? defaultAnswers.machines : 0;
  return releaseChoices(kind).flatMap((release) =>
    sizes.flatMap((nodes) => {
      const storages = kind === 'hyper-v' ? storageChoices({ kind, release, nodes }) : [fixedStorageOf(kind)];
      return storages.map((storage) => ({ ...defaultAnswers, kind, release, nodes, storage, machines }));
    }),
  );
}

function fixedStorageOf(kind: ClusterKind): NewDesignAnswers['storage'] {
  return hasMachines(kind) ? 'csv' : 'disks';
}

/** Returns the answers as they are. The small clusters also get each other choice of one later question. */
function variantsOf(hardware: NewDesignAnswers): readonly NewDesignAnswers[] {
  const witnesses = witnessChoices(hardware);
  const first = { ...hardware, witness: witnesses[0] ?? hardware.witness };
  if (first.nodes.count > (hasTwoSites(first.kind) ? 4 : 3)) return [first];
  const ofMachines = [
    { ...first, machines: 0 },
    ...protectionChoices(first).map((protection) => ({ ...first, protection })),
  ];
  return [
    first,
    ...witnesses.map((witness) => ({ ...first, witness })),
    ...(isOnSan(first) ? connectionChoices(first).map((connection) => ({ ...first, connection })) : []),
    ...(hasMachines(first.kind) ? ofMachines : []),
  ];
}

it.each(clusterKinds)('every %s design of New Design passes verify without a doubt', async (kind) => {
  const designs = distinct(hardwareOf(kind).flatMap(variantsOf).map(newDesignText));
  for (const design of designs) await expectPassWithoutDoubt('-', design);
});
