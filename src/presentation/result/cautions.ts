/** What keeps a run from being green, in words. */

import { allDown, longestInterruption, lostApplications, type Outcome } from '../../analysis/failures/outcome';
import {
  describeApplications,
  describeServices,
  describeState,
  namesLosingData,
} from '../../analysis/failures/wording';
import type { Concern } from '../../analysis/result/concerns';
import { runResult, type RunResult, type WorseVote } from '../../analysis/result/result';
import { exceededRtos } from '../../analysis/result/rto';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import { formOf, type Run } from '../../run/trace';
import { present } from '../../util/arrays';
import { formatSome, paragraph } from '../../util/text';
import { describeWhyUntested } from '../assumptions';
import { describeLosses, describeResumed, describeSteps, isForcedWithoutOutage } from './recovered';
import { describeExceededRtos, describeMissingRto } from './rto';
import { withVerb } from './subjects';

/** Maximum number of notes of one kind. */
export const maxNotes = 5;

/** `brief` ends a headline, and `text` is a sentence. */
interface CautionWords {
  readonly brief: string;
  readonly text: string;
}

export interface Caution extends CautionWords {
  readonly concern: Concern;
}

interface Described {
  readonly cluster: Cluster;
  readonly run: Run;
  readonly result: RunResult;
}

/** Says which action was refused, and why. */
export function describeRefusal({ action, refusal }: RunResult['refused'][number]): string {
  return `“${action.text}” was refused. ${refusal.text}.`;
}

export function describeFailedExpectations({ verdicts }: Run, { failedExpectations }: RunResult): string {
  return `${verdicts.length === 1 ? 'the expectation' : `${failedExpectations} of ${verdicts.length} expectations`} failed`;
}

/** Names who may lose data, unless that is just what has failed over. */
function describeLosingData(outcome: Outcome): readonly string[] {
  const names = namesLosingData(outcome);
  const isKnown = names.every((name) => outcome.dataAtRisk.includes(name));
  return isKnown ? [] : [`${describeState('data', formatSome(names, maxNotes), names.length)}.`];
}

function cautionsBesideMachines({ result: { besideMachines } }: Described): readonly CautionWords[] {
  const down = besideMachines.filter(({ outage_ms }) => outage_ms === Infinity);
  const names = (down.length > 0 ? down : besideMachines).map(({ name }) => name);
  const who = formatSome(names, 2);
  const brief = down.length > 0 ? describeState('down', who, names.length) : `${who} stopped for a time`;
  const text = `The outage of ${who} is not counted, because only the virtual machines of a role are tested. Give other services a role of their own.`;
  return [{ brief, text }];
}

function describeWorseEnd({ outcome }: WorseVote, own: Outcome): string {
  if (!outcome.isClusterRunning) return 'the cluster stops';
  if (allDown(outcome).length > allDown(own).length) return describeServices('down', allDown(outcome), 2);
  if (lostApplications(outcome).length > lostApplications(own).length)
    return describeApplications(lostApplications(outcome));
  if (outcome.dataAtRisk.length > own.dataAtRisk.length) return 'data may be lost';
  if (outcome.down.length > own.down.length) return describeServices('down', outcome.down, 2);
  return `the longest outage is ${formatRounded(longestInterruption(outcome))}`;
}

const wordings: Readonly<Record<Concern, (described: Described) => readonly CautionWords[]>> = {
  data_loss: ({ cluster, run, result }) => {
    const losses = result.dataLoss;
    const texts = [
      describeLosses(cluster, run, losses, result.recoverySteps.length > 0),
      ...describeLosingData(result.outcome),
      ...describeResumed(run, losses),
    ];
    return texts.map((text) => ({ brief: 'data may be lost', text }));
  },
  refused: ({ result }) => {
    const { refused } = result;
    const brief = `${refused.length === 1 ? 'an action was' : `${refused.length} actions were`} refused`;
    return refused.slice(0, maxNotes).map((refusal) => ({ brief, text: describeRefusal(refusal) }));
  },
  administrator: ({ run, result }) => {
    const steps = result.recoverySteps;
    const isForced = steps.some((step) => formOf(step) === 'force quorum');
    const otherSteps = isForcedWithoutOutage(run, steps) ? 'a failover was forced' : 'an administrator had to step in';
    return [{ brief: isForced ? 'quorum had to be forced' : otherSteps, text: describeSteps(run, steps) }];
  },
  untested: ({ result }) =>
    present(result.outcome.untested).map((untested) => ({
      brief: 'a failure is not tested',
      text: describeWhyUntested(untested),
    })),
  failed_move: ({ result }) => {
    const moves = result.failedMoves;
    return moves.slice(0, maxNotes).map(({ start, failure }) => ({
      brief: `${moves.length === 1 ? 'a move' : `${moves.length} moves`} failed`,
      text: paragraph(
        failure.code !== 'migration_canceled' && `${start.subject.name} did not start on ${start.node ?? ''}.`,
        `${failure.text}.`,
      ),
    }));
  },
  beside_machines: cautionsBesideMachines,
  down_at_start: ({ result }) => {
    const late = result.downAtStart.map(({ subject }) => subject);
    return [
      { brief: 'not everything ran at the start', text: `${withVerb(late, 'is', 'are')} down before any failure.` },
    ];
  },
  cut_short: ({ run }) => {
    const limit = run.bounded ? 'at the maximum number of events' : `after ${formatRounded(run.end_ms)}`;
    return [{ brief: 'the run is incomplete', text: `The run was stopped ${limit}. More would have happened.` }];
  },
  failed_expectation: ({ run, result }) =>
    present(run.verdicts.find(({ passed }) => !passed)).map(({ text, detail }) => ({
      brief: describeFailedExpectations(run, result),
      text: `Expected ${text}, but found: ${detail}.`,
    })),
  lucky_vote: ({ result }) =>
    present(result.worseVote).map((worse) => ({
      brief: 'only by chance',
      text: `Dynamic quorum takes the vote from one node at random. If that is ${worse.node.name}, ${describeWorseEnd(worse, result.outcome)}.`,
    })),
  exceeded_rto: ({ cluster, run }) => {
    const exceeded = exceededRtos(run, cluster);
    return [{ brief: describeMissingRto(exceeded), text: describeExceededRtos(exceeded) }];
  },
};

/** Returns all cautions of a run, the most serious first. */
export function cautionsOfRun(cluster: Cluster, run: Run): readonly Caution[] {
  const result = runResult(cluster, run);
  return result.concerns.flatMap((concern) =>
    wordings[concern]({ cluster, run, result }).map((words) => ({ ...words, concern })),
  );
}

/** Returns the sentences about some concerns, if the run has them. */
export function cautionTexts(cluster: Cluster, run: Run, concerns: readonly Concern[]): readonly string[] {
  return cautionsOfRun(cluster, run)
    .filter(({ concern }) => concerns.includes(concern))
    .map(({ text }) => text);
}
