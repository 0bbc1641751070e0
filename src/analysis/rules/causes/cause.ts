/** Finds the setting that keeps services down after a failure, by simulating the failure again with that setting corrected. */
import type { BlockAt } from '../../../checks/edits/text';
import { blockStating } from '../../../checks/queries/elements';
import { writtenValueOf } from '../../../checks/queries/syntax';
import type { Finding, Fix, Related } from '../../../language/declaration';
import { spanTouches } from '../../../language/span';
import type { Design } from '../../../model/design';
import type { AnyElement } from '../../../model/stated';
import { paragraph } from '../../../util/text';
import type { Outcome } from '../../failures/outcome';
import type { Progress } from '../../progress';
import { ChangeTester, maxTestedMachines } from '../change-tester';
import { possibleCausesOf } from './settings';

/** The value of the setting, what is wrong with it, and its correction. */
export interface Cause extends Related {
  readonly fixes: readonly Fix[];
}

/** Each correction that is tried reads and simulates the design again. */
const maxCorrections = { small: 8, large: 1 } as const;

/** Returns the block that gives an element the value of an attribute: its own, or that in `defaults`. */
export function blockWithAttribute({ bound }: Design, element: AnyElement, attribute: string): BlockAt {
  const own = bound.find(({ declaration }) => declaration === element.declaration);
  return (own && blockStating(own, element, attribute)) ?? element;
}

/** Returns the cause of the losses in an outcome; undefined if no single setting explains them. */
export function* findCause(design: Design, outcome: Outcome): Generator<Progress, Cause | undefined, undefined> {
  const tester = new ChangeTester(design);
  const total = maxCorrections[design.cluster.virtualMachines.all.length > maxTestedMachines ? 'large' : 'small'];
  let done = 0;
  for (const { element, attribute, message, change } of possibleCausesOf(design.cluster, outcome)) {
    if (change && done === total) continue;
    const block = blockWithAttribute(design, element, attribute);
    const place = writtenValueOf(block, attribute);
    if (!change) return { place, message, fixes: [] };
    const edits = change.edits(block);
    if (edits.length === 0) continue;
    yield { done: done++, total };
    if (tester.preventsLosses(edits, outcome)) return { place, message, fixes: tester.safeFix(change.title, edits) };
  }
  return undefined;
}

/** Checks whether a finding is at the setting of a cause. */
export function pointsTo({ place }: Finding, cause: Cause): boolean {
  return place.declaration === cause.place.declaration && spanTouches(place.span, cause.place.span.start);
}

/** Moves a finding from the cluster block to its cause. A comment at the cluster block hides it, too. */
export function placeAtCause(finding: Finding, cause: Cause | undefined): Finding {
  if (!cause) return finding;
  const atCluster: Related = { place: finding.place, message: 'The cluster is declared here.', canHide: true };
  return {
    ...finding,
    place: cause.place,
    detail: paragraph(cause.message, finding.detail),
    related: [...finding.related, atCluster],
    fixes: [...cause.fixes, ...finding.fixes],
  };
}
