import type { DebugProtocol } from '@vscode/debugprotocol';
import { SimulationSession } from '../src/debug/session';
import { createDocument, type Document } from '../src/language/document';
import { readDesign, type Design } from '../src/model/design';
import { warmUp } from '../src/server/features/simulation/warm-up';
import { measureColdStarts } from './cold-start';
import { generateDesign } from './generate';
import { figureOf, processorTime, type Figure, type Places } from './measure';

/** Repetitions, and the node failures of the long run: with 8,000 virtual machines it has 100,000 events. */
const sizes = { sessions: 5, colds: 3, steps: 200, jumps: 40, losses: 50 } as const;

const uri = 'file:///bench.hacluster';

interface Client {
  /** Makes a request and waits for its answer. */
  ask(command: string, given?: object): Promise<DebugProtocol.Response>;
  readonly step: () => number;
  readonly steps: () => number;
}

function clientOver({ cluster }: Design, document: Document): Client {
  const answers = new Map<number, (response: DebugProtocol.Response) => void>();
  let seq = 0;
  const session = new SimulationSession({
    open: () => ({
      uri,
      version: 1,
      cluster,
      documents: [document],
      findings: [],
      blockingErrors: [],
      scenarioErrors: () => [],
      locate: (place) => {
        const range = document.rangeOf(place);
        return range && { uri, range };
      },
      declarationAt: (_, line) => document.spotAt({ line, character: Number.MAX_SAFE_INTEGER }),
    }),
    playbackOf: () => undefined,
    defer: (work) => {
      setImmediate(work);
    },
    present: () => undefined,
    report: (what, error) => {
      throw new Error(what, { cause: error });
    },
  });
  session.onDidSendMessage((message) => {
    const response = message as DebugProtocol.Response;
    answers.get(response.request_seq)?.(response);
  });
  return {
    ask: (command, given = {}) =>
      new Promise((resolve) => {
        seq += 1;
        answers.set(seq, resolve);
        session.handleMessage({ seq, type: 'request', command, arguments: given } as DebugProtocol.Request);
      }),
    step: () => session.playback?.step ?? 0,
    steps: () => session.playback?.steps ?? 0,
  };
}

/** Processor time in ms of a request and what follows it at once. */
async function timeOf(client: Client, command: string, given?: object): Promise<number> {
  const start = process.cpuUsage();
  const { success, message } = await client.ask(command, given);
  const { user, system } = process.cpuUsage(start);
  if (!success) throw new Error(message);
  return (user + system) / 1000;
}

async function begin(design: Design, document: Document, launch: object): Promise<readonly [Client, number]> {
  const client = clientOver(design, document);
  const given = { program: uri, stopOnEntry: true, ...launch };
  const times = [
    await timeOf(client, 'initialize'),
    await timeOf(client, 'launch', given),
    await timeOf(client, 'configurationDone'),
  ];
  return [client, times.reduce((sum, one) => sum + one, 0)];
}

async function many(count: number, measure: (index: number) => Promise<number>): Promise<readonly number[]> {
  const values: number[] = [];
  for (let index = 0; index < count; index += 1) values.push(await measure(index));
  return values;
}

/** Processor time in ms of each step of some work. */
export function stretches(work: Iterator<unknown>): readonly number[] {
  const all: number[] = [];
  for (;;) {
    const { result, ms } = processorTime(() => work.next());
    all.push(ms);
    if (result.done === true) return all;
  }
}

/** A session of a simulation: milliseconds of processor time in the server; the first one in a new server by the clock. */
export async function measureDebug(nodes: number, machines: number, places: Places): Promise<readonly Figure[]> {
  const document = createDocument(uri, generateDesign(nodes, machines));
  const design = readDesign([document]);
  const names = design.cluster.nodes.all.map(({ name }) => name);
  const loss = { faults: [`0s fail node ${names[0] ?? ''}`] };
  const slices: number[] = [];
  const colds = await measureColdStarts(places.bundles, document.text(), loss.faults.join());
  const [, first] = await begin(design, document, loss);
  const warmed = await many(sizes.colds, async () => {
    const again = createDocument(uri, document.text());
    const fresh = readDesign([again]);
    slices.push(...stretches(warmUp({ design: fresh, findings: [] })));
    return (await begin(fresh, again, loss))[1];
  });
  const starts = await many(sizes.sessions, async () => (await begin(design, document, loss))[1]);

  const [client] = await begin(design, document, loss);
  const forwards = await many(sizes.steps, () => timeOf(client, 'next'));
  const back = await many(sizes.steps, () => timeOf(client, 'stepBack'));

  const faults = Array.from({ length: sizes.losses }, (_, round) => {
    const name = names[round % names.length] ?? '';
    return [`${round}h fail node ${name}`, `${round * 60 + 30}m repair node ${name}`];
  }).flat();
  const [long] = await begin(design, document, { faults });
  const steps = long.steps();
  const jumps = await many(sizes.jumps, (index) => timeOf(long, 'goToStep', { step: index % 2 === 0 ? steps : 0 }));
  const breakpoints = [{ name: design.cluster.groups.all.at(-1)?.name ?? '' }];
  const breakpoint = processorTime(() => void long.ask('setFunctionBreakpoints', { breakpoints })).ms;
  const runs = await many(sizes.jumps, (index) => timeOf(long, index % 2 === 0 ? 'continue' : 'reverseContinue'));
  const views = await many(sizes.jumps, async () => {
    const stack = await timeOf(long, 'stackTrace', { threadId: 1 });
    return stack + (await timeOf(long, 'scopes', { frameId: long.step() }));
  });
  return [
    ...colds,
    figureOf('start of a session, the first after reading', 'ms', [first]),
    figureOf('start of a session, the first of a design that was warmed', 'ms', warmed),
    figureOf('longest stretch of warming it', 'ms', [Math.max(...slices)]),
    figureOf('start of a session', 'ms', starts),
    figureOf('step forwards', 'ms', forwards),
    figureOf('step back', 'ms', back),
    figureOf(`go from one end of ${steps} events to the other`, 'ms', jumps),
    figureOf('set a breakpoint there', 'ms', [breakpoint]),
    figureOf('run to the next breakpoint there, either way', 'ms', runs),
    figureOf('stack and scopes there', 'ms', views),
  ];
}
