/** Applications in the Dependencies view: their states, their cards, and the gates of their needs. */

import { cachedByMember, membersBehind, needOfApplication, partsOfMember, type Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import type { Application } from '../../model/elements';
import { elementsLacking, isNeedMet, type Need } from '../../model/needs/needs';
import { tierOf } from '../../model/tiers';
import { isOffByDesign, servingIn } from '../../run/applications';
import { distinct } from '../../util/arrays';
import { formatCount, formatList, formatNumber, shortListOf } from '../../util/text';
import { mergeAlike } from '../filter/merge';
import { ids } from '../ids';
import { joinDetails } from '../labels';
import { cardGap, columnsFor, grid, markBlock, stack, stretchedCard, type LayoutBlock } from '../layout/blocks';
import { nameListOf, withListLines, type Card } from '../layout/card';
import { label, stroke } from '../paint/marks';
import { elementCard } from './elements';
import type { DiagramSource, ViewInput } from './input';
import { stateDetail } from './roles';

/** Returns whether a member serves, given that for everything but applications. */
export function servingMembers(cluster: Cluster, isWorking: (part: Member) => boolean): (member: Member) => boolean {
  const serves: (member: Member) => boolean = cachedByMember(
    cluster,
    (member) =>
      partsOfMember(member).every(isWorking) &&
      (member.kind !== 'application' || isNeedMet(needOfApplication(cluster, member), serves)),
  );
  return serves;
}

function servingAsDeclared({ cluster, deviations }: DiagramSource): (member: Member) => boolean {
  const started = deviations && servingIn(cluster, deviations.state);
  return servingMembers(cluster, (part) =>
    started && deviations.names.has(part.name) ? started(part) : !isOffByDesign(cluster, part),
  );
}

const servingBySource = new WeakMap<DiagramSource, (member: Member) => boolean>();

function servingNow({ source, cluster }: ViewInput): (member: Member) => boolean {
  const serves =
    servingBySource.get(source) ?? (source.state ? servingIn(cluster, source.state) : servingAsDeclared(source));
  servingBySource.set(source, serves);
  return serves;
}

/** In a run, an application is down exactly during its outages. */
export function applicationState(application: Application, input: ViewInput): string {
  const { run } = input.source;
  if (!run) return servingNow(input)(application) ? 'online' : 'down';
  return !run.isDown(application) ? 'online' : run.hasEnded ? 'stays_down' : 'down';
}

/** Returns the members for lack of which an application, or a part of its expression, is down. */
export function lackingMembers(
  application: Application,
  input: ViewInput,
  need = needOfApplication(input.cluster, application),
): readonly Member[] {
  return applicationState(application, input) === 'online' ? [] : distinct(elementsLacking(need, servingNow(input)));
}

export function applicationCard(application: Application, input: ViewInput): Card {
  const { cluster } = input;
  const state = applicationState(application, input);
  const card = elementCard(ids.application(application.name), 'application', application.name, state);
  const trouble = stateDetail(state);
  if (trouble) {
    const lacking = shortListOf(
      lackingMembers(application, input).map(({ name }) => name),
      2,
    );
    return { ...card, ...trouble, detail: lacking === '' ? trouble.detail : `${trouble.detail} without ${lacking}` };
  }
  const machines = [...membersBehind(cluster, application)].filter(({ kind }) => kind === 'virtual_machine').length;
  return {
    ...card,
    detail: joinDetails(machines > 0 ? formatCount(machines, 'VM') : undefined, tierOf(cluster, application)?.name),
  };
}

const maxNamed = 4;

/** Returns a text such as "APP, DB and (WEB1 or WEB2)". */
export function describeNeed(need: Need<Member>): string {
  if (need.kind !== 'some') return need.name;
  const shown = need.of.length > maxNamed ? need.of.slice(0, maxNamed - 2) : need.of;
  const parts = shown.map((part) => (part.kind === 'some' ? `(${describeNeed(part)})` : part.name));
  const more = shown === need.of ? [] : [`${formatNumber(need.of.length - shown.length)} more`];
  return formatList([...parts, ...more], need.enough < need.of.length ? 'or' : 'and');
}

/** In px. */
const minCardWidth = 160;

/** Lays out applications without arrows, above the graph. Those in `marked` stay bright beside a selection. */
export function applicationList(
  applications: readonly Application[],
  marked: ReadonlySet<string> | undefined,
  input: ViewInput,
): LayoutBlock | undefined {
  if (applications.length === 0) return undefined;
  const { width, source } = input;
  const items = applications.map((application) => {
    const id = ids.application(application.name);
    const emphasis: Card['emphasis'] = marked && (marked.has(id) ? 'marked' : 'dimmed');
    return { id, application, emphasis, state: applicationState(application, input) };
  });
  const cards = mergeAlike(items, input, {
    scope: 'applications',
    over: Math.floor(width / minCardWidth) * (source.run ? 1 : 4),
    keyOf: ({ state, emphasis }) => (emphasis === 'marked' ? `${state}/marked` : state),
  }).map((entry): Card => {
    const [{ application, state, emphasis }] = entry.members;
    if (!entry.toggle)
      return {
        ...applicationCard(application, input),
        emphasis,
        bold: true,
        detailPlace: source.run ? 'auto' : 'below',
      };
    const name = formatCount(entry.members.length, 'application');
    const list = nameListOf(entry, (member) => member.application.name);
    return withListLines(
      { ...entry, kind: 'application', name, list, state, emphasis, bold: true },
      source.run ? 1 : 3,
    );
  });
  const columns = columnsFor(cards.length, width, minCardWidth, cardGap);
  const hint = markBlock(width, 18, (x, y) => [label('Select an application to see its needs', x, y + 9)]);
  const rule = markBlock(width, 6, (x, y) => [stroke(`M${x} ${y + 5.5}h${width}`, 'line')]);
  return stack(
    [source.run ? undefined : hint, grid(cards, { width, columns, gap: cardGap }, stretchedCard), rule],
    cardGap,
  );
}
