/**
 * The Network view. Switches or networks are horizontal lines, and nodes and storages are columns, with their adapters at
 * the crossings. Below the picture are its legend, the servers of the outside, and the roles on each network.
 */

import { pathNetworksOf } from '../../../model/networks';
import { groupBy } from '../../../util/arrays';
import { cardBlock, cardGrid, stack, type Canvas, type LayoutBlock } from '../../layout/blocks';
import { legend, type LegendItem } from '../../layout/legend';
import { hasCabling } from '../../links';
import { cornerSignOf, proposedDashes, smallGlyph } from '../../paint/cards';
import { swatch } from '../../paint/marks';
import { stateLook } from '../../paint/states';
import { element, type Tree } from '../../paint/tree';
import { deviceCard } from '../elements';
import { someNames } from '../image-names';
import type { View, ViewInput } from '../input';
import { linkCards, shownLinks } from '../overview/sites';
import { rolesOf } from '../roles';
import { withEffectColors, type PreviewInput } from '../selection';
import { busesOf, type Bus } from './buses';
import { columnsOf } from './columns';
import { dot, gridBlock, type Grid } from './grid';
import { arrangeColumns, type ColumnGroup } from './groups';
import { maxLinkedSites } from './headings';
import { captionedLine, fittedCard, roleLines } from './roles';
import { summarizeCabling, summarizeNetworks } from './summary';
import { uplinksOf, uplinksWidth } from './uplinks';
import { leastWidthOf } from './widths';

/** Of the direct cables of merged nodes, only those of the first are drawn. */
function shownBuses(buses: readonly Bus[], groups: readonly ColumnGroup[]): readonly Bus[] {
  const ports = groups.flatMap(({ columns }) => columns).flatMap((column) => column.ports);
  const withAdapters = new Set(ports.filter(({ adapter }) => adapter).map(({ bus }) => bus));
  return buses.filter(({ type, card }) => type !== 'cable' || withAdapters.has(card.id));
}

/** The servers that name no switch. */
function outsideLine(input: ViewInput): LayoutBlock {
  const { cluster, width } = input;
  const servers = cluster.servers.all
    .filter(({ values }) => !cluster.switches.get(values.switch?.key))
    .map((server) => fittedCard({ ...deviceCard(server, input), style: 'chip' }, width));
  return captionedLine(servers.length > 0 ? 'Outside: clients,' : 'Outside: clients', servers, width);
}

/** Says which storages need a network without naming it. */
function unknownStorageNote(input: ViewInput): LayoutBlock | undefined {
  const storages = input.cluster.storages.all.filter((storage) => {
    const { kind, switches } = storage.values;
    return (kind === 'iscsi' || kind === 'smb') && pathNetworksOf(storage).length === 0 && !switches;
  });
  if (storages.length === 0) return undefined;
  const verb = storages.length === 1 ? 'uses' : 'use';
  const text = `The design does not say which network ${someNames(storages, 'storage', input, 3)} ${verb}.`;
  return legend([{ text }], input.width);
}

function fixSign(x: number, y: number): Tree {
  const { tag, attributes } = swatch('card', 'edge')(x, y);
  return element(tag, { ...attributes, 'stroke-dasharray': proposedDashes });
}

/** Explains the marks that some blocks use. */
function legendOf({ buses, groups, uplinks }: Grid, blocks: LayoutBlock, width: number): LayoutBlock {
  const canvas: Canvas = { cards: [], lines: [], marks: [] };
  blocks.place(canvas, 0, 0);
  const ports = groups.flatMap(({ columns }) => columns).flatMap((column) => column.ports);
  const adapters = ports.flatMap(({ adapter }) => adapter ?? []);
  const busNames = { switch: 'switch', network: 'network', cable: 'cable' } as const;
  const busTypes = Object.values(busNames).filter((type) => buses.some((bus) => bus.type === type));
  const hasLine = (style: string): boolean => canvas.lines.some((line) => line.style === style);
  const marks: readonly (readonly [isUsed: boolean, item: LegendItem])[] = [
    [hasLine('bus'), { text: busTypes.join(' or '), sign: 'bus', isPlain: true }],
    [adapters.length > 0, { text: 'adapter', sign: swatch('card', 'edge') }],
    [ports.some(({ adapter, problem }) => !adapter && !problem), { text: 'connected', sign: dot }],
    [uplinks.length > 0, { text: 'uplink', sign: 'link' }],
    [adapters.some(({ emphasis }) => emphasis === 'warned'), { text: 'finding', sign: swatch('pending-tint', 'warning') }],
    [adapters.some(({ emphasis }) => emphasis === 'proposed'), { text: 'where it belongs', sign: fixSign }],
    [hasLine('failed'), { text: 'does not work', sign: 'failed', isPlain: true }],
    [hasLine('broken'), { text: 'of what is down', sign: 'broken', isPlain: true }],
  ];
  const looks = [...canvas.cards.map(cornerSignOf), ...ports.map(({ problem }) => stateLook(problem))];
  const signs = [...groupBy(looks.flatMap((look) => look ?? []), ({ word }) => word)].map(
    ([text, [look]]): LegendItem => ({ text, sign: (x, y) => smallGlyph(look, x, y) }),
  );
  return legend([...marks.filter(([isUsed]) => isUsed).map(([, item]) => item), ...signs], width);
}

/** Builds the Network view. */
export function networkView(input: PreviewInput): View {
  const { cluster, width } = input;
  const sentence = hasCabling(cluster) ? summarizeCabling(cluster) : summarizeNetworks(cluster);
  const buses = busesOf(input);
  if (buses.length === 0) return { block: legend([{ text: `${sentence.lead}.` }], width), sentence };
  const roles = rolesOf(input);
  const uplinks = uplinksOf(buses, input);
  const fits = (groups: readonly ColumnGroup[]): boolean => uplinksWidth(uplinks) + leastWidthOf(buses, groups) <= width;
  const { groups, unfolded } = arrangeColumns(columnsOf(buses, roles, input), fits, input);
  const links = shownLinks(input);
  const areLinksDrawn = input.sites.length <= maxLinkedSites;
  const grid: Grid = { buses: shownBuses(buses, groups), groups, uplinks, siteLinks: areLinksDrawn ? links : [] };
  const folds = unfolded.map((card) => cardBlock({ ...card, style: 'plain' }, width));
  const picture = stack([...folds, gridBlock(grid, input)], 4);
  const below = stack(
    [
      outsideLine(input),
      areLinksDrawn ? undefined : cardGrid(linkCards(links, input), width),
      ...roleLines(roles, input),
      unknownStorageNote(input),
    ],
    7,
  );
  const signs = legendOf(grid, withEffectColors(stack([picture, below], 0), input), width);
  return { block: withEffectColors(stack([picture, signs, below], 10), input), sentence };
}
