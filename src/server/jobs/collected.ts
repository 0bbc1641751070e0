/** Verifies a collected cluster, and builds the content of its page. */

import type { Progress } from '../../analysis/progress';
import { verificationQuestions } from '../../analysis/questions/survival';
import { gridWithoutPatchNight } from '../../analysis/grid/grid';
import { simulatorOf } from '../../analysis/result/result';
import { verifyRequired } from '../../analysis/tolerance/required';
import { readCollected } from '../../interchange/compare/collected';
import type { Design } from '../../model/design';
import { assumed, shown } from '../../presentation/assumptions';
import { collectedAssumptions, collectedVerdict, describeHealth } from '../../presentation/collected';
import { cardOf } from '../../presentation/grid/card';
import { gravestCardOf } from '../../presentation/grid/page';
import { gridView } from '../../presentation/grid/view';
import { describeQuestion, firstQuestions } from '../../presentation/questions/verdict';
import { questionViews } from '../../presentation/questions/view';
import { verdictView } from '../../presentation/stated-verdict';
import { verificationAssumptions } from '../../presentation/tolerance/text';
import type { CardView } from '../../protocol/failures';
import type { CellAddress } from '../../protocol/grid';
import type { ChosenFile, CollectedResult, RefusedInput } from '../../protocol/interchange';
import { decodeImportedText, inputFiles, refusalOf } from './import';

export function* verifyCollected(
  files: readonly ChosenFile[],
  design: Design | undefined,
): Generator<Progress, CollectedResult, undefined> {
  try {
    const collected = readCollected(inputFiles(files), decodeImportedText, design?.cluster);
    const { cluster, health, withoutMemory } = collected;
    const known = { problems: describeHealth(health), assumptions: collectedAssumptions(collected) };
    if (withoutMemory.length > 0)
      return {
        ...known,
        verdict: verdictView(collectedVerdict(collected, undefined, Date.now())),
        grid: null,
        card: null,
        questions: [],
      };
    const simulator = simulatorOf(cluster);
    const verification = yield* verifyRequired(simulator, { failures: undefined, kinds: undefined, ordered: false });
    const questions = questionViews(cluster, yield* verificationQuestions(cluster, verification));
    // The run of a maintenance plan does not start with what has failed already.
    const cells = yield* gridWithoutPatchNight(cluster);
    const grid = gridView(cells);
    const hasLostCell = cells.columns.some((column) => [...column.cells.values()].some((cell) => cell.isUnrecoverable));
    const ofGrid = hasLostCell ? [shown(assumed('The grid counts no backups: they are not in the file.'))] : [];
    return {
      ...known,
      verdict: verdictView(collectedVerdict(collected, { verification, questions }, Date.now())),
      grid,
      card: (yield* gravestCardOf(cells, grid)) ?? null,
      questions: firstQuestions(questions).map(describeQuestion),
      assumptions: [...known.assumptions, ...ofGrid, ...verificationAssumptions(simulator, verification, questions)],
    };
  } catch (error) {
    return refusalOf(error);
  }
}

export function* explainCollectedCell(
  files: readonly ChosenFile[],
  design: Design | undefined,
  address: CellAddress,
): Generator<Progress, CardView | RefusedInput, undefined> {
  try {
    const { cluster } = readCollected(inputFiles(files), decodeImportedText, design?.cluster);
    return (yield* cardOf(cluster, address)) ?? { refused: 'The cluster has no such service or failure.' };
  } catch (error) {
    return refusalOf(error);
  }
}
