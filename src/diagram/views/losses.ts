/**
 * The line by which a card says what its failure stops. The outcomes arrive after the picture, so a view keeps space for
 * one line whether or not they are known.
 */

import { joinDetails } from '../labels';
import { detailStyle, type Card } from '../layout/card';
import { textWidth } from '../paint/text';

/** The outcome of the failure of one element. */
export interface LossText {
  /** From the longest to the shortest, such as "if lost: Records, 4 VMs" and "if lost: 4 VMs". */
  readonly wordings: readonly string[];
  /** The whole outcome, for screen readers. */
  readonly description: string;
}

/** The outcomes of single failures in one version of a design. */
export interface Losses {
  /** By the id of the element. An element that is not tried has none. */
  readonly ofElement: ReadonlyMap<string, LossText>;
  /** By the id of an application: the elements whose failure alone keeps it down. */
  readonly ofApplication: ReadonlyMap<string, ApplicationLosses>;
}

export interface ApplicationLosses {
  /** Their ids. */
  readonly elements: readonly string[];
  /** Follows the name of the application, such as "stays down if CSV1 or SAN fails". */
  readonly predicate: string;
}

/** In px. A line of this width holds the shortest wording of every outcome. */
export const minLossWidth = 100;

/**
 * Replaces the detail of a card by the longest wording that fits into a line of `width` px. The detail stays if there is
 * no outcome, or if it reports a state.
 */
export function withLoss<T extends Card>(
  card: T,
  losses: Losses | undefined,
  width: number,
  id = card.element ?? '',
): T {
  const loss = losses?.ofElement.get(id);
  if (!loss || card.detailColor !== undefined) return card;
  const wording = loss.wordings.find((text) => textWidth(text, detailStyle) <= width);
  const replaced = wording === undefined ? undefined : card.detail;
  return {
    ...card,
    detail: wording ?? card.detail,
    description: joinDetails(loss.description, replaced, card.description),
  };
}
