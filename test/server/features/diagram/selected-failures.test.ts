// @module-tag slow

import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import { anchorsOf } from '../../../../src/diagram/anchors';
import { diagramRequest, shapeDetailsRequest } from '../../../../src/protocol/diagram';
import { recoveryRequest } from '../../../../src/protocol/result';
import { elementActionRequest } from '../../../../src/protocol/side-bar';
import { runRequest } from '../../../../src/protocol/timeline';
import { failureOutcome } from '../../../../src/server/features/diagram/failure-outcome';
import { SelectedFailures } from '../../../../src/server/features/diagram/selected-failures';
import { runToEnd } from '../../../../src/util/slices';
import { clusterOf } from '../../../support/design';
import { twoSubnets } from '../../../support/two-subnets';
import { startClient, type TestClient } from '../../client';

const uri = 'file:///designs/office.hacluster';
const view = 'dependencies';
const office = `cluster Office { version = "2022"  quorum { witness = "\\\\DC\\W" } }
network East { subnet = "10.1.0.0/24" }
network West { subnet = "10.2.0.0/24" }
network Private { subnet = "10.9.0.0/24"  role = cluster }
node A { memory = 32GB  networks = [East, Private] }
node B { memory = 32GB  networks = [West, Private] }
storage SAN
disk Log { storage = SAN  volume "L:" }
disk CSV { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V" }
group SQL {
  owner = A
  physical_disk Log
  ip_address IP1 { address = "10.1.0.5" }
  ip_address IP2 { address = "10.2.0.5" }
  network_name Name { depends_on = IP1 or IP2 }
  resource Engine { type = "SQL Server"  depends_on = Name and Log }
}
group VM { owner = A  virtual_machine VM { memory = 4GB  vhd "C:\\ClusterStorage\\V\\a.vhdx" } }
application Shop { needs = VM }
`;

function outcomeOf(cluster: ReturnType<typeof clusterOf>, element: string) {
  return runToEnd(failureOutcome(cluster, [element]));
}

/** Starts the run of a menu item, goes to its end, and returns its id. */
async function start(client: TestClient, element: string, item: 'fail' | 'failOnce' = 'fail'): Promise<string> {
  const answer = await client.request(elementActionRequest, { uri, element, action: item });
  const requests = [
    ['initialize', { adapterID: 'hacluster', pathFormat: 'path' }],
    ['launch', { program: uri, faults: Object.values(answer), startAt: 100_000 }],
    ['configurationDone', {}],
  ] as const;
  requests.forEach(([command, given], seq) =>
    client.debug(element, { seq, type: 'request', command, arguments: given }),
  );
  await expect.poll(() => client.stepNotifications.at(-1)?.session, { interval: 2, timeout: 30_000 }).toBe(element);
  return element;
}

describe('the failure of the selected element', () => {
  it.each([
    ['resource:Log', ['SQL: down'], office],
    ['disk:Log', ['SQL: down'], office],
    ['resource:IP2', [], office],
    ['resource:IP1', ['SQL: interrupted'], office],
    ['disk:CSV', ['VM: down'], office],
    ['disk:Dump', ['Sales: partial'], twoSubnets],
  ])('%s: %j', (element, expected, text) => {
    const services = outcomeOf(clusterOf(text), element)?.impact.nodes.filter(({ part }) => part === 'service');
    expect(services?.map(({ name, effect }) => `${name}: ${effect.level}`)).toEqual(expected);
  });

  it.each([
    ['disk:Log', 'Disk Log is unavailable.', office],
    ['disk:CSV', 'VM stays down: disk CSV is unavailable.', office],
    ['storage:SAN', 'VM and SQL stay down, VM because disk CSV is unavailable.', office],
    ['application:Shop', 'Shop waited for VM.', office],
    ['node:A', 'VM stays down: no node has enough free memory', office.replace(/(node B \{ memory = )\w+/, '$14GB')],
  ])('%s has the reason “%s”, which no note repeats', (element, reason, text) => {
    const outcome = outcomeOf(clusterOf(text), element);
    const reasons = outcome?.otherNotes.filter(({ mark }) => mark === 'red');
    expect([outcome?.reason.slice(0, reason.length), reasons]).toEqual([reason, []]);
  });

  it('says what it assumes of a name that changes its subnet', () => {
    expect(outcomeOf(clusterOf(office), 'node:A')?.otherNotes.map(({ text }) => text)).toContain(
      'Clients count as finding Name at once in another subnet.',
    );
  });

  it('leaves out what another failure has stopped', () => {
    const cluster = clusterOf(office.replaceAll(/\bA\b/g, '"Host A"'));
    expect(runToEnd(failureOutcome(cluster, ['resource:VM', 'node:Host A']))?.actions).toEqual(['fail node "Host A"']);
  });

  it('is that of a resource on its node', () => {
    expect(outcomeOf(clusterOf(office), 'resource:Engine')?.sentence.lead).toMatch(
      /^If Engine fails on A: SQL is back on B after /,
    );
  });

  it.each([
    [[], undefined, undefined],
    [['application:Gone', 'disk:Gone'], undefined, undefined],
    [['application:Shop'], 'What if Shop fails?', 'back after'],
    [['node:A', 'application:Gone'], 'What if A fails?', 'back after'],
    [['node:A', 'node:B'], 'What if A and B fail?', 'stays down'],
    [['node:A', 'resource:VM'], 'What if A and VM fail?', 'back after'],
    [['storage:SAN', 'disk:CSV'], 'What if SAN and CSV fail?', 'stays down'],
  ])('with %j previewed asks “%s”', async (previewed, question, effect) => {
    const client = await startClient();
    client.open(uri, office);
    const drawn = await client.request(diagramRequest, {
      uri,
      view: 'overview',
      width: 540,
      selected: 'disk:CSV',
      previewed,
    });
    const diagram = drawn.kind === 'diagram' ? drawn.diagram : undefined;
    const words = diagram?.shapes.find(({ id }) => id === 'resource:VM')?.accessibleName ?? '';
    expect([diagram?.whatIf?.question, /back after|stays down/.exec(words)?.[0]]).toEqual([question, effect]);
  });

  it.each(['application:Gone', 'disk:Gone', 'resource:Gone', 'absent:X'])('is unknown for %s', (element) => {
    expect(outcomeOf(clusterOf(office), element)).toBeNull();
  });

  it.each([
    ['a design', office, false, true],
    ['a design that cannot be simulated', office.replace('4GB', 'much'), false, false],
    ['a run', office, true, false],
  ])('in the diagram of %s', async (_, text, isRunning, isShown) => {
    const client = await startClient();
    client.open(uri, text);
    if (isRunning) await start(client, 'node:B');
    const drawn = await client.request(diagramRequest, { uri, view, width: 540, previewed: ['resource:Log'] });
    expect(drawn.kind === 'diagram' && drawn.diagram.sentence.lead === 'If Log fails: SQL stays down').toBe(isShown);
  });

  it('is simulated in a large design only for the last click, and only waits after an edit', async () => {
    const roles = Array.from({ length: 200 }, (_, n) => `group G${n} { owner = A  generic_service S${n} }\n`);
    const cluster = clusterOf(office + roles.join(''));
    const onSimulated = vi.fn();
    const failures = new SelectedFailures(onSimulated, vi.fn());
    for (const id of ['disk:CSV', 'disk:Log', 'disk:Log'])
      expect(failures.outcomeOf(uri, cluster, [id])).toBeUndefined();
    await expect.poll(() => onSimulated.mock.calls, { timeout: 30_000 }).toEqual([[uri]]);
    expect(failures.outcomeOf(uri, cluster, ['disk:Log'])).toEqual(outcomeOf(cluster, 'disk:Log'));
    expect(failures.outcomeOf(uri, cluster, ['disk:CSV'])).toBeUndefined();
    const timers = vi.spyOn(globalThis, 'setTimeout');
    failures.outcomeOf(uri, cluster, ['node:A']);
    failures.outcomeOf(uri, clusterOf(`${office}${roles.join('')}node C`), ['node:A']);
    expect(timers.mock.calls.map(([, delay_ms]) => delay_ms)).toEqual([0, 300]);
    timers.mockRestore();
    failures.dispose();
  });

  it.each(readdirSync('examples').filter((file) => file.endsWith('.hacluster')))(
    'is the result of Fail for every element of %s',
    { timeout: 120_000 },
    async (file) => {
      const text = readFileSync(`examples/${file}`, 'utf8');
      const [client, cluster] = [await startClient(), clusterOf(text)];
      client.open(uri, text);
      expect.hasAssertions();
      for (const element of new Set(anchorsOf(cluster, view).map(({ id }) => id))) {
        const outcome = outcomeOf(cluster, element);
        // An application has no *Fail* in its menu.
        if (!outcome || element.startsWith('application:')) continue;
        const run = await start(client, element);
        const shown = await client.request(runRequest, { uri, run });
        const plan = (await client.request(recoveryRequest, { uri, run }))?.recovery?.plan;
        const failure = shown?.title.replace(/^The link/, 'the link');
        expect(outcome.sentence.lead).toBe(`If ${failure}: ${(plan ?? shown?.phases.at(-1))?.headline}`);
        // In a run, a resource would fail on its owner at that step.
        client.debug(run, { seq: 3, type: 'request', command: 'disconnect', arguments: {} });
        await expect.poll(() => client.request(runRequest, { uri, run }), { interval: 2, timeout: 30_000 }).toBeNull();
      }
    },
  );
});

describe('a run that the menu starts', () => {
  it.each([
    ['fail', 'Log fails'],
    ['failOnce', 'Log fails its health check once'],
  ] as const)('with %s has the title “%s”', async (item, title) => {
    const client = await startClient();
    client.open(uri, office);
    const run = await start(client, 'resource:Log', item);
    expect((await client.request(runRequest, { uri, run }))?.title).toBe(title);
  });

  it.each([
    ['group:SQL', ['online', 'B'], ['5 resources']],
    ['node:B', ['up'], ['32 GB memory']],
  ])('has the details of %s at its step', async (id, facts, notes) => {
    const client = await startClient();
    client.open(uri, office);
    await start(client, 'resource:IP1');
    const details = await client.request(shapeDetailsRequest, { uri, view: 'overview', id });
    expect([details?.facts.map(({ value }) => value), details?.notes]).toEqual([facts, notes]);
  });
});
