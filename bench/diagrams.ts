/**
 * How fast the server answers with a diagram after a keystroke and after a step of a simulation, up to the text of its
 * message. Each figure is the processor time or the time on the clock, whichever is less.
 */

import { createChecker } from '../src/checks/incremental/checker';
import { inputOfActions } from '../src/cli/commands/common';
import type { ViewName } from '../src/diagram/diagram';
import { drawDiagram } from '../src/diagram/draw';
import type { DiagramSource } from '../src/diagram/views/input';
import { createDocument, type Document } from '../src/language/document';
import { createDesignReader } from '../src/model/design';
import { historyOf } from '../src/run/history';
import { sourceInRun } from '../src/presentation/diagram-source';
import { inlineLayout, type LayoutEngine } from '../src/diagram/layout/engine';
import { failureOutcome } from '../src/server/features/diagram/failure-outcome';
import { Starts } from '../src/server/features/diagram/starts';
import { simulate } from '../src/simulation/simulate';
import { runToEnd } from '../src/util/slices';
import { generateDesign } from './generate';
import { figureOf, undisturbed, type Figure } from './measure';

const views: readonly ViewName[] = ['overview', 'dependencies', 'storage'];
const panel = { width: 540, height: 290 } as const;
const warmups = 4;
const runs = 20;

/** In ms. */
const aims = { keystroke: 100, withError: 150, step: 50, click: 300 } as const;

/** Number of places to type at, spread over the whole file. */
const keystrokes = 60;

/** Types and takes back, one keystroke a call; every other call types. */
function typist(text: string, behind: RegExp): (run: number, document: Document) => Document {
  const found = [...text.matchAll(behind)].map((match) => match.index + match[0].length);
  if (found.length === 0) throw new Error(`Nothing in the design is like ${String(behind)}.`);
  return (run, document) => {
    const pair = Math.floor(run / 2);
    const offset = found[Math.floor((found.length * ((pair % keystrokes) + 0.5)) / keystrokes)] ?? 0;
    const isTyping = run % 2 === 0;
    const start = document.positionAt(offset);
    const end = document.positionAt(offset + (isTyping ? 0 : 1));
    return document.change({ start, end }, isTyping ? '0' : '');
  };
}

/** Adds an application for every 40 roles: 200 in the largest design. Each needs two roles, and one of two others. */
function withApplications(text: string): string {
  const { groups } = createDesignReader().read([createDocument('bench.hacluster', text)]).cluster;
  const applications = Array.from({ length: Math.floor(groups.all.length / 40) }, (_, index) => {
    const names = groups.all.slice(index * 39, index * 39 + 4).map(({ name }) => `"${name}"`);
    return `application Application${index + 1} { needs = ${names.slice(0, 2).join(' and ')} and (${names.slice(2).join(' or ')}) }\n`;
  });
  return `${text}\n${applications.join('')}`;
}

/** Clicks a different node each time, so that no result is cached. */
async function measureClicks(source: DiagramSource, layout: LayoutEngine): Promise<Figure> {
  const { cluster } = source;
  const times: number[] = [];
  for (const { kind, name } of cluster.nodes.all.slice(0, 4)) {
    const previewed = [`${kind}:${name}`];
    const { ms } = await undisturbed(async () => {
      const preview = runToEnd(failureOutcome(cluster, previewed)) ?? undefined;
      const diagram = await drawDiagram(source, { view: 'storage', ...panel, previewed }, layout, preview);
      if (!diagram.impact?.picture) throw new Error(`The failure of ${name} has no impact graph.`);
      return JSON.stringify(diagram).length;
    });
    times.push(ms);
  }
  return figureOf(
    'click to impact graph',
    'ms',
    times,
    cluster.virtualMachines.all.length <= 300 ? aims.click : undefined,
  );
}

async function measureDesign(nodes: number, machines: number): Promise<readonly Figure[]> {
  const text = withApplications(generateDesign(nodes, machines));
  const [reader, checker, layout] = [createDesignReader(), createChecker(), inlineLayout()];
  const type = typist(text, /^ +memory +=.*/gm);
  let document = createDocument('bench.hacluster', text);

  const measure = async (name: string, view: ViewName, aim: number, sourceOf: (run: number) => DiagramSource) => {
    const answers = [];
    for (let run = 0; run < warmups + runs; run += 1) {
      const draw = async () => JSON.stringify(await drawDiagram(sourceOf(run), { view, ...panel }, layout)).length;
      answers.push(await undisturbed(draw));
    }
    const counted = answers.slice(warmups);
    return [
      figureOf(
        `${name}, ${view}`,
        'ms',
        counted.map(({ ms }) => ms),
        aim,
      ),
      figureOf(
        '  its message',
        'B',
        counted.map(({ result }) => result),
      ),
    ];
  };

  const figures: Figure[] = [];
  const starts = new Starts(
    () => undefined,
    (error) => {
      throw error;
    },
  );
  const afterKeystroke = (run: number): DiagramSource => {
    document = type(run, document);
    const design = reader.read([document]);
    return starts.sourceOf(document.file, design.cluster, checker.check(design));
  };
  for (const view of views)
    figures.push(...(await measure('keystroke to diagram', view, aims.keystroke, afterKeystroke)));

  const design = reader.read([document]);
  const { cluster } = design;
  const findings = checker.check(design);
  const firstNode = cluster.nodes.all[0]?.name ?? '';
  const failover = simulate(cluster, inputOfActions([`0s fail node "${firstNode}"`], 'bench'));
  const history = historyOf(failover);
  const atStep = (run: number): DiagramSource => {
    const step = Math.round((failover.events.length * run) / (warmups + runs - 1));
    return sourceInRun(cluster, findings, failover, { step, state: history.at(step) });
  };
  for (const view of views) figures.push(...(await measure('step to diagram', view, aims.step, atStep)));
  figures.push(await measureClicks(starts.sourceOf(document.file, cluster, findings), layout));

  // As if it were opened with the error, so that there is a role to draw that cannot start.
  starts.forget(document.file);
  const cycle = 'ip_address A { depends_on = B }  network_name B { depends_on = A }';
  document = createDocument('bench.hacluster', `${text}\ngroup Cycle { owner = "${firstNode}"  ${cycle} }\n`);
  figures.push(...(await measure('keystroke with an error to diagram', 'overview', aims.withError, afterKeystroke)));
  starts.dispose();
  return figures;
}

/** Measures a design of the given size, and one of an ordinary size. */
export async function measureDiagrams(nodes: number, machines: number): Promise<readonly Figure[]> {
  const ordinary = (await measureDesign(8, 300)).map((figure) => ({ ...figure, name: `300 VMs: ${figure.name}` }));
  return [...(await measureDesign(nodes, machines)), ...ordinary];
}
