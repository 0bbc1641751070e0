/**
 * The Network view. Switches or networks are horizontal lines, and nodes and storages are columns, with their adapters at
 * the crossings. Below the picture are its legend, the servers of the outside, and the roles on each network.
 */

import { pathNetworksOf } from '../../../model/networks';
import { cardBlock, cardGrid, stack, type LayoutBlock } from '../../layout/blocks';
import { legend } from '../../layout/legend';
import { hasCabling } from '../../links';
import { abbreviated, prefixNote, prefixOfDesign } from '../abbreviation';
import { deviceCard } from '../elements';
import { someNames } from '../image-names';
import { margins, type View, type ViewInput } from '../input';
import { linkCards, shownLinks } from '../overview/sites';
import { rolesOf } from '../roles';
import { withEffect, withEffectColors, type PreviewInput } from '../selection';
import { busesOf, type Bus } from './buses';
import { columnsOf, type Column } from './columns';
import { gridBlock, type Grid } from './grid';
import { arrangeColumns, type ColumnGroup } from './groups';
import { maxLinkedSites } from './headings';
import { networkLegend } from './legend';
import { captionedLine, fittedCard, roleLines } from './roles';
import { summarizeCabling, summarizeNetworks } from './summary';
import { uplinksOf, uplinksWidth } from './uplinks';
import { countNamedNodes, fitsWidth } from './widths';

/** More nodes share their columns, however short their names are. */
const maxAbbreviatedNodes = 16;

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

/** Arranges the columns within `width`. The prefix of the nodes is left out if more of their names then fit. */
function fitColumns(columns: readonly Column[], buses: readonly Bus[], width: number, input: PreviewInput) {
  const arrangeWithout = (omittedPrefix?: string) => {
    const named = columns.map((column) =>
      column.card.kind === 'node' ? { ...column, card: abbreviated(column.card, { omittedPrefix }) } : column,
    );
    const arrangement = arrangeColumns(named, (groups) => fitsWidth(buses, groups, width), input);
    return { ...arrangement, omittedPrefix, namedNodes: countNamedNodes(buses, arrangement.groups, width) };
  };
  const whole = arrangeWithout();
  const { length } = input.cluster.nodes.all;
  const prefix = whole.namedNodes < length && length <= maxAbbreviatedNodes ? prefixOfDesign(input.cluster) : undefined;
  const short = prefix === undefined ? whole : arrangeWithout(prefix);
  return short.namedNodes > whole.namedNodes ? short : whole;
}

/** Builds the Network view. */
export function networkView(input: PreviewInput): View {
  const { cluster, width } = input;
  const sentence = hasCabling(cluster) ? summarizeCabling(cluster) : summarizeNetworks(cluster);
  const buses = busesOf(input);
  if (buses.length === 0) return { block: legend([{ text: `${sentence.lead}.` }], width), sentence };
  const roles = rolesOf(input);
  const uplinks = uplinksOf(buses, input);
  const columns = columnsOf(buses, roles, input);
  const { groups, unfolded, omittedPrefix } = fitColumns(columns, buses, width - uplinksWidth(uplinks), input);
  const links = shownLinks(input).map((link) => ({ ...link, card: withEffect(link.card, input) }));
  const areLinksDrawn = input.sites.length <= maxLinkedSites;
  const grid: Grid = { buses: shownBuses(buses, groups), groups, uplinks, siteLinks: areLinksDrawn ? links : [] };
  const folds = unfolded.map((card) => cardBlock({ ...card, style: 'plain' }, width));
  const crossings = gridBlock(grid, input);
  const picture = stack([...folds, crossings], 4);
  const headerHeight = margins.top + picture.height - crossings.height + crossings.headerHeight;
  const below = stack(
    [
      prefixNote(['node'], { ...input, omittedPrefix }),
      outsideLine(input),
      areLinksDrawn ? undefined : cardGrid(linkCards(links, input), width),
      ...roleLines(roles, input),
      unknownStorageNote(input),
    ],
    7,
  );
  const signs = networkLegend(grid, withEffectColors(stack([picture, below], 0), input), width);
  return { block: withEffectColors(stack([picture, signs, below], 10), input), sentence, headerHeight };
}
