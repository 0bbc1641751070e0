/** Finds node failures after which all groups would fit, but the placement policy of the release leaves some without a node. */
import { analysisFinding } from '../../../checks/codes';
import { formatSomeNames } from '../../../checks/phrases';
import { releaseName } from '../../../checks/queries/releases';
import { blockLabelOf } from '../../../checks/queries/syntax';
import type { Finding } from '../../../language/declaration';
import type { Design } from '../../../model/design';
import { paragraph } from '../../../util/text';
import { describeCondition } from '../../failures/wording';
import type { Progress } from '../../progress';
import { severityOfOutage, toleratesPlace, describeOtherCombinations, type ToleranceFailures } from '../tolerance';
import { withMemoryFixes } from './memory-fixes';

export function* ruleMissesPlacement(
  design: Design,
  { misses, shortfalls }: ToleranceFailures,
): Generator<Progress, readonly Finding[], undefined> {
  const { cluster } = design;
  const [first] = misses;
  const place = toleratesPlace(cluster);
  if (!first || !place) return [];
  const machines = first.lost.flatMap(({ service }) => service.machine ?? []);
  const found = {
    severity: severityOfOutage(cluster, first),
    message: `${describeCondition(first)}, ${formatSomeNames(machines)} ${machines.length === 1 ? 'does' : 'do'} not start, although the ${first.faults.length > 0 ? 'other ' : ''}nodes have enough memory.`,
    detail: paragraph(
      `${releaseName(cluster.version)} places one role after the other and leaves too little memory for the last ones.`,
      describeOtherCombinations(misses.length - 1),
      'Set preferred owners for other roles.',
    ),
    place,
    related: machines.map((machine) => ({
      place: blockLabelOf(machine),
      message: `${machine.name} is here.`,
    })),
  };
  const finding = analysisFinding('capacity/rule-misses-placement', found);
  // The fixes of capacity/not-tolerant cover these failures too.
  return [shortfalls.length > 0 ? finding : yield* withMemoryFixes(design, finding, machines)];
}
