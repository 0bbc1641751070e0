/** The end of the Overview: each destination of backups and replications, with an arrow from the cluster. */

import type { Cluster } from '../../../model/cluster';
import { destinationOf, intervalOf, type Copy } from '../../../model/copies';
import { siteOf } from '../../../model/sites';
import { groupBy } from '../../../util/arrays';
import { machineId } from '../../ids';
import { formatDuration, joinDetails } from '../../labels';
import { cardBlock, cardGap, stack, type LayoutBlock } from '../../layout/blocks';
import { detailStyle, type Card } from '../../layout/card';
import { label } from '../../paint/marks';
import { wrapText } from '../../paint/text';
import { deviceCard, elementCard, storageCard } from '../elements';
import type { ViewInput } from '../input';
import type { Folding } from './nodes';

type Destination = NonNullable<ReturnType<typeof destinationOf>>;

/** Returns the copies at each destination. */
function copiesByDestination(cluster: Cluster): ReadonlyMap<Destination | undefined, readonly Copy[]> {
  return groupBy([...cluster.replications.all, ...cluster.backups.all], (copy) => destinationOf(cluster, copy));
}

/** Whether the Overview draws a server or storage only as a destination: it holds copies, and no disk of the cluster. */
export function isOnlyDestination(cluster: Cluster, element: Destination): boolean {
  if (element.kind === 'virtual_machine' || !copiesByDestination(cluster).has(element)) return false;
  const { kind, key } = element;
  return (
    kind === 'server' ||
    !cluster.disks.all.some(({ values, replica }) => values.storage?.key === key || replica?.key === key)
  );
}

function destinationCard(destination: Destination, input: ViewInput): Card {
  const { cluster } = input;
  if (destination.kind === 'storage') return storageCard(destination, input);
  if (destination.kind === 'server') {
    const card = deviceCard(destination, input);
    return { ...card, detail: joinDetails(card.detail, cluster.sites.get(siteOf(cluster, destination))?.name) };
  }
  return elementCard(
    machineId(destination),
    destination.kind,
    destination.name,
    input.statuses.services.ofMachine(destination).state,
  );
}

/** All sizes are in px. */
const [trunkX, lineHeight, maxCardWidth, maxArrowLength] = [14, 14, 260, 300];

/** Lays out a row for each destination. Its arrow begins at the shape above, where the cluster ends. */
export function destinationArea(input: ViewInput, folding: Folding): LayoutBlock {
  const { cluster, width, source, pinned } = input;
  const cardWidth = Math.min(maxCardWidth, Math.floor(width * 0.45));
  const left = Math.min(maxArrowLength, width - cardWidth);
  const rows = [...copiesByDestination(cluster)].flatMap(([destination, copies]) => {
    if (!destination) return [];
    const texts = copies.map((copy) => `${copy.name}: ${copy.kind} every ${formatDuration(intervalOf(cluster, copy))}`);
    const own: Card = { ...destinationCard(destination, input), bold: true, description: texts.join(', ') };
    const isTouched = pinned.has(own.id) || source.run?.changing.has(destination.key) === true;
    if (folding.untouched && !isTouched) return [];
    const card = isOnlyDestination(cluster, destination)
      ? own
      : ({ ...own, id: `destination:${own.id}`, detail: 'in this cluster', state: undefined, style: 'note' } as const);
    return {
      block: cardBlock(card, cardWidth),
      lines: texts.flatMap((text) => wrapText(text, left - trunkX - 18, detailStyle)),
    };
  });
  const blocks = rows.map(({ block, lines }): LayoutBlock => {
    const half = Math.ceil(block.height / 2);
    const arrowY = Math.max(half, lines.length * lineHeight);
    const height = arrowY + half;
    const place: LayoutBlock['place'] = (canvas, x, top) => {
      const y = top + arrowY;
      block.place(canvas, x + left, y - half);
      canvas.marks.push(
        ...lines.map((text, index) => label(text, x + trunkX + 8, y - 5 - (lines.length - 1 - index) * lineHeight)),
      );
      const above = canvas.cards.filter((card) => card.x <= x + trunkX);
      const start = above.reduce((lowest, card) => Math.max(lowest, card.y + card.height - 1), 0);
      const points = [
        { x: x + trunkX, y: start },
        { x: x + trunkX, y },
        { x: x + left - 1, y },
      ];
      canvas.lines.push({ points, style: 'link', end: 'arrow' });
    };
    return { width, height, place };
  });
  return stack(blocks, cardGap);
}
