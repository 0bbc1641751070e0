/** Reads what each display says about the elements of a run at one step. */

import { viewGraph } from '../../src/diagram/formats/graph';
import { toDot, toMermaid } from '../../src/diagram/formats/text';
import { subjectOfElement } from '../../src/diagram/subjects';
import type { DiagramSource } from '../../src/diagram/views/input';
import type { Cluster } from '../../src/model/cluster';
import { findGroup } from '../../src/model/guest-clusters';
import { sourceInRun } from '../../src/presentation/diagram-source';
import { sideBarSections } from '../../src/presentation/side-bar/sections';
import type { TreeEntry } from '../../src/presentation/side-bar/tree';
import type { TimelineRow } from '../../src/protocol/timeline';
import { historyOf } from '../../src/run/history';
import { declaredSubjects } from '../../src/run/subjects';
import { subjectOf, type Run, type Subject } from '../../src/run/trace';
import { stateWords } from '../../src/server/features/inline-state';
import { draw } from '../diagram/draw';

/** What a reader concludes from a display. */
export type Impression = 'available' | 'not tested' | 'down';

export interface Reading {
  readonly display: string;
  readonly subject: Subject | undefined;
  /** The state or text that the display shows. */
  readonly shown: string;
  readonly impression: Impression;
}

const views = ['overview', 'dependencies', 'storage', 'network'] as const;

const serviceKinds = ['virtual_machine', 'workload', 'group', 'guest_cluster', 'nlb_cluster', 'application'] as const;

/** An unmonitored virtual machine runs on a node that the cluster does not reach. */
function reading(display: string, subject: Subject | undefined, shown: string): Reading {
  if (/^not[_ ]tested/.test(shown)) return { display, subject, shown, impression: 'not tested' };
  const isAvailable = /^(online(?![_ ]pending)|unmonitored)/.test(shown);
  return { display, subject, shown, impression: isAvailable ? 'available' : 'down' };
}

async function readViews(source: DiagramSource): Promise<readonly Reading[]> {
  const readings: Reading[] = [];
  for (const view of views) {
    const { shapes } = await draw(source, { view, unmerged: source.cluster.groups.all.length < 40 });
    for (const { id, element, state } of shapes) {
      if (element === undefined || state === undefined) continue;
      const own = reading(view, subjectOfElement(source.cluster, element), state);
      // A role can work although its instance on one node, or its address in one network, does not.
      const isOnePart = element.startsWith('group:') && (view === 'network' || (view === 'overview' && id !== element));
      if (own.impression !== 'down' || !isOnePart) readings.push(own);
    }
  }
  return readings;
}

function readSideBar(cluster: Cluster, entries: readonly TreeEntry[]): readonly Reading[] {
  return entries.flatMap(({ row, children }) => {
    const below = readSideBar(cluster, children?.() ?? []);
    const own = reading('side bar', subjectOfElement(cluster, row.element ?? ':'), row.description);
    return [row.tone === 'normal' ? { ...own, impression: 'available' } : own, ...below];
  });
}

function readBars(cluster: Cluster, rows: readonly TimelineRow[], step: number): readonly Reading[] {
  return rows.flatMap(({ kind, name, bars, members }) => {
    if (members) return readBars(cluster, members, step);
    const isRole = (kind === 'virtual_machine' || kind === 'rest') && findGroup(cluster, name.toLowerCase());
    const own = isRole ? 'group' : serviceKinds.find((candidate) => candidate === kind);
    return reading('bar', own && subjectOf(own, name), bars.findLast((bar) => bar.step <= step)?.state ?? '');
  });
}

function impressionOfColor(color: string | undefined): Impression {
  if (color === undefined) return 'available';
  return color === 'gray' ? 'not tested' : 'down';
}

async function readExports(source: DiagramSource): Promise<readonly Reading[]> {
  const graphs = await Promise.all(views.map((view) => viewGraph(source, view)));
  return graphs.flatMap((graph) => {
    const { view } = graph;
    const mermaid = toMermaid(graph);
    const dot = toDot(graph);
    return graph.nodes.flatMap(({ id }, index) => {
      const subject = subjectOfElement(source.cluster, id);
      const inMermaid = new RegExp(`style n${index} stroke:(\\w+)`).exec(mermaid);
      const inDot = new RegExp(`^ *n${index} \\[.*color=(\\w+)`, 'm').exec(dot);
      return [
        { display: 'Mermaid', subject, shown: view, impression: impressionOfColor(inMermaid?.[1]) },
        { display: 'DOT', subject, shown: view, impression: impressionOfColor(inDot?.[1]) },
      ];
    });
  });
}

export async function readDisplays(
  cluster: Cluster,
  run: Run,
  rows: readonly TimelineRow[],
  step: number,
): Promise<readonly Reading[]> {
  const state = historyOf(run).at(step);
  const source = sourceInRun(cluster, [], run, { step, state });
  const wordsOf = stateWords(cluster, { run, state, step });
  const services = serviceKinds.flatMap((kind) =>
    declaredSubjects[kind](cluster).all.map(({ name }) => subjectOf(kind, name)),
  );
  return [
    ...(await readViews(source)),
    ...readSideBar(cluster, sideBarSections(source, new Map())),
    ...services.map((service) => reading('hint', service, wordsOf(service)?.text ?? '')),
    ...readBars(cluster, rows, step),
    ...(await readExports(source)),
  ];
}
