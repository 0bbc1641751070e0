// @module-tag slow

import { describe, expect, it } from 'vitest';
import {
  changedCellsRequest,
  effectsActionNotification,
  effectsNotification,
  visibleDesignsNotification,
  watchEffectsNotification,
  type DesignEffects,
} from '../../../../src/protocol/effects';
import { sideBarRowsRequest } from '../../../../src/protocol/side-bar';
import type { JobName } from '../../../../src/server/jobs/jobs';
import { headOf, machineGroup } from '../../../simulation/support';
import { startClient } from '../../client';
import { countingJobs } from '../../counted-jobs';
import { diskOf } from '../../disk';

const uri = 'file:///main.hacluster';
const part = 'file:///roles.hacluster';
const main = `${headOf({ nodes: 2, version: '2022' })}\ninclude "roles.hacluster"\n`;
const roles = (memory: string): string =>
  [1, 2].map((number) => machineGroup({ name: `VM${number}`, group: `owner = HV-0${number}`, memory })).join('\n');

/** Opens a design, and makes it worse in its included file. */
async function worsened() {
  const client = await startClient(undefined, { files: diskOf({ [part]: roles('4GB') }) });
  const { connection } = client;
  const effectsAfter = (action: () => unknown): Promise<DesignEffects | undefined> =>
    new Promise((resolve) => {
      connection.onNotification(effectsNotification, ({ designs, changed }) => {
        if (changed !== undefined || designs.length === 0) resolve(designs[0]);
      });
      action();
    });
  const watch = (uris: readonly string[]) =>
    effectsAfter(() => connection.sendNotification(watchEffectsNotification, { uris }));
  const row = async () =>
    (await client.request(sideBarRowsRequest, { uri, keys: [] }))?.rows.find(({ page }) => page === 'effects')?.label;
  client.open(uri, main);
  await watch([uri]);
  client.open(part, roles('4GB'));
  const found = await effectsAfter(() => client.change(part, 2, [{ text: roles('20GB') }]));
  return { client, effectsAfter, watch, row, found };
}

describe('an edit that makes a design worse', () => {
  it('has a row in the side bar until it is accepted', async () => {
    const { client, effectsAfter, row, found } = await worsened();
    expect(found).toMatchObject({ files: [uri, part], summary: { tone: 'worse' } });
    expect(await row()).toBe('Worse after your edits');
    await effectsAfter(() => client.connection.sendNotification(effectsActionNotification, { uri, action: 'accept' }));
    expect(await row()).toBeUndefined();
  });

  it('has changed cells until it is accepted', async () => {
    const { client, effectsAfter } = await worsened();
    const grid = await client.request(changedCellsRequest, { uri });
    const changed = Object.values(grid?.rows[0]?.cells ?? {}).filter(({ before }) => before !== undefined);
    expect(changed.map(({ downtime }) => downtime.tone)).toContain('red');
    await effectsAfter(() => client.connection.sendNotification(effectsActionNotification, { uri, action: 'accept' }));
    expect(await client.request(changedCellsRequest, { uri })).toBeNull();
  });

  it('is kept while the design is watched, even if its file is closed in between', async () => {
    const { client, effectsAfter, watch, row } = await worsened();
    client.close(uri);
    expect(await effectsAfter(() => client.open(uri, main))).toMatchObject({ summary: { tone: 'worse' } });
    expect([await watch([]), await row()]).toEqual([undefined, undefined]);
    expect(await watch([uri])).toMatchObject({ summary: null });
  });

  it('is gone when its file is closed without saving', async () => {
    const { client, effectsAfter } = await worsened();
    expect(await effectsAfter(() => client.close(part))).toMatchObject({ summary: null });
  });
});

describe('the calculation of effects', () => {
  const text = `${headOf({ nodes: 2, version: '2022' })}\n${roles('4GB')}`;
  async function watched(visible: readonly string[]) {
    const jobs: JobName[] = [];
    const client = await startClient(undefined, { createRunner: countingJobs(jobs) });
    const { connection } = client;
    /** Resolves to all that is sent until a comparison ends. */
    const sentAfter = (action: () => unknown): Promise<readonly DesignEffects[]> =>
      new Promise((resolve) => {
        const sent: DesignEffects[] = [];
        connection.onNotification(effectsNotification, ({ designs, changed }) => {
          sent.push(...designs);
          if (changed !== undefined) resolve(sent);
        });
        action();
      });
    client.open(uri, text);
    await connection.sendNotification(visibleDesignsNotification, { uris: visible });
    await sentAfter(() => connection.sendNotification(watchEffectsNotification, { uris: [uri] }));
    let version = 2;
    const edit = (changed: string) => sentAfter(() => client.change(uri, (version += 1), [{ text: changed }]));
    return { client, edit, calculations: () => jobs.filter((name) => name === 'effects').length };
  }

  it.each([
    [[uri], 1],
    [[], 0],
  ])('begins with the baseline if a panel is visible: %j', async (visible, count) => {
    expect((await watched(visible)).calculations()).toBe(count);
  });

  it('continues while a comment is typed', async () => {
    const { client, edit, calculations } = await watched([]);
    const worse = text.replaceAll('4GB', '20GB');
    await new Promise((resolve) => {
      client.connection.onNotification(effectsNotification, resolve);
      client.change(uri, 2, [{ text: worse }]);
    });
    expect((await edit(`# A comment\n${worse}`)).at(-1)).toMatchObject({ summary: { tone: 'worse' } });
    expect(calculations()).toBe(1);
  });

  it('does not follow a comment, and leaves the old effects as outdated after another edit', async () => {
    const { edit, calculations } = await watched([]);
    const worse = text.replaceAll('4GB', '20GB');
    const found = (await edit(worse)).at(-1);
    expect(found).toMatchObject({ summary: { tone: 'worse' }, isOutdated: false });
    expect([await edit(`# A comment\n\n${worse}`), calculations()]).toEqual([[found], 1]);
    expect((await edit(text.replaceAll('4GB', '21GB')))[0]).toEqual({ ...found, isOutdated: true });
  });
});
