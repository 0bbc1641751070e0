/** Mirrored storages: an array takes over, catches up or is forced, and the storage fails if none serves. */
import { formatDuration } from '../../model/duration';
import { describeArray, hasOneWinner } from '../../model/mirrors';
import { subjectOf, type ArrayState, type TraceDetails } from '../../run/trace';
import { capitalised } from '../../util/text';
import { areArraysInContact, isArrayRunning, partnerOf, stateOfArray } from '../questions/mirrors';
import { hasStorageFailed } from '../questions/storage';
import { ruleDetails } from '../rules';
import { record, recordRefusal, recordState, type Engine } from '../state/engine';
import { isDownAfter, whyUnchanged, type PowerChange, type PowerState } from '../state/faults';
import type { ArrayRun, MirrorRun } from '../state/infrastructure';
import { cancel, schedule } from '../state/planning';
import { decideMirror, wasShutDown, type MirrorDecision } from './mirror-winner';

const sentences: Readonly<Record<ArrayState, string>> = {
  online: 'is up to date, and serves with the other',
  serving_alone: 'serves alone',
  waiting: 'does not serve, because it reaches neither the other array nor an arbiter',
  outdated: 'does not serve, because it is not up to date',
  catching_up: 'catches up',
  down: 'is down',
};

function nameOf({ array }: ArrayRun): string {
  return capitalised(describeArray(array));
}

function describeState(array: ArrayRun, state: ArrayState): string {
  const duration =
    state === 'catching_up' ? `, which takes ${formatDuration(array.array.storage.values.repair_time)}` : '';
  return `${nameOf(array)} ${sentences[state]}${duration}`;
}

/** Records the new states of both arrays, first those that are down. Returns the last event, or `cause`. */
function recordArrays(engine: Engine, run: MirrorRun, cause: number): number {
  const arrays = run.arrays.toSorted(
    (left, right) => Number(isArrayRunning(engine, left)) - Number(isArrayRunning(engine, right)),
  );
  let last = cause;
  for (const array of arrays) {
    const state = stateOfArray(engine, run, array);
    const event = recordState(engine, 'storage', array.subject, state, last, describeState(array, state));
    if (event !== last && state === 'waiting') engine.recorder.addDetails(ruleDetails['mirror-arbitration'], undefined);
    last = event;
  }
  return last;
}

function recordMirror(
  engine: Engine,
  { mirror }: MirrorRun,
  code: 'takeover' | 'forced_failover' | 'waits_for_failover' | 'io_resumed',
  cause: number,
  text: string,
  details?: TraceDetails,
): number {
  const subject = subjectOf('storage', mirror.storage.name);
  return record(engine, { kind: 'storage', code, subject, cause, text, details });
}

function endTakeover(run: MirrorRun): void {
  cancel(run.takeover);
  run.takeover = undefined;
}

/** Holds I/O while one array takes over. The nodes keep their paths, so the wait never times out. */
function takeOver(
  engine: Engine,
  run: MirrorRun,
  winner: ArrayRun,
  { isSplit, mayDiverge }: MirrorDecision,
  cause: number,
): number {
  const { storage } = run.mirror;
  const duration_ms = storage.values.takeover_time;
  const isRace = isSplit && hasOneWinner(run.mirror);
  const text = mayDiverge
    ? `Both arrays of ${storage.name} may serve without reaching each other, so data may be lost`
    : `${nameOf(winner)} takes over: I/O waits for ${formatDuration(duration_ms)}`;
  const rule = isRace ? 'mirror-race' : 'mirror-access';
  const details = {
    ...ruleDetails[rule],
    duration_ms,
    target: winner.array.name,
    ...(mayDiverge && { may_lose_data: true }),
  };
  const event = recordMirror(engine, run, 'takeover', cause, text, details);
  endTakeover(run);
  run.takeover = schedule(engine, duration_ms, { class: 'storage' }, () => {
    run.takeover = undefined;
    recordMirror(engine, run, 'io_resumed', event, `I/O to ${storage.name} continues`);
  });
  return event;
}

/** An array catches up while the other serves and reaches it. After an interruption it begins again. */
function reviewCatchUp(engine: Engine, run: MirrorRun, array: ArrayRun): void {
  const isPossible = !array.isCurrent && partnerOf(run, array).isServing && areArraysInContact(engine, run);
  if (isPossible === (array.catchUp !== undefined)) return;
  cancel(array.catchUp);
  array.catchUp = undefined;
  if (!isPossible) return;
  array.catchUp = schedule(engine, run.mirror.storage.values.repair_time, { class: 'storage' }, () => {
    array.catchUp = undefined;
    array.isCurrent = true;
    reviewMirror(engine, run, run.lastEvent);
  });
}

/** An array that is shut down hands over first, if the other serves too. */
function handOver(engine: Engine, run: MirrorRun): void {
  for (const array of run.arrays) {
    const partner = partnerOf(run, array);
    if (!array.isServing || !partner.isServing || !wasShutDown(engine, array) || partner.hasFailed) continue;
    array.isServing = false;
    array.isCurrent = false;
  }
}

/** Lets the storage fail or return with its arrays. */
function followArrays(engine: Engine, run: MirrorRun, cause: number): void {
  const { storage } = run.mirror;
  const isDown = !run.arrays.some(({ isServing }) => isServing);
  if (isDown === hasStorageFailed(engine, storage.key)) return;
  if (isDown) endTakeover(run);
  // The roles of lost nodes have to open their disks again, which no held I/O bridges.
  const mayHoldIo = !engine.nodeList.some(({ powered, silentSince }) => !powered && silentSince === engine.now);
  const loss = run.arrays.every(({ isShutDown }) => isShutDown) ? 'shutdown' : 'fail';
  engine.consequences.mirrorChanged(engine, storage, isDown ? loss : 'repair', cause, mayHoldIo);
  if (!isDown || !run.arrays.some((array) => isArrayRunning(engine, array))) return;
  const text = `Storage ${storage.name} waits for its other array or a forced failover`;
  const details = { waits_for_failover: true, ...ruleDetails['mirror-arbitration'] };
  recordMirror(engine, run, 'waits_for_failover', cause, text, details);
}

function applyDecision(engine: Engine, run: MirrorRun, decision: MirrorDecision, cause: number): void {
  const { serving } = decision;
  const [winner, second] = serving;
  const isTakeover = winner !== undefined && !second && partnerOf(run, winner).isServing;
  for (const array of run.arrays) {
    array.isServing = serving.includes(array);
    if (winner) array.isCurrent = array.isServing;
  }
  for (const array of run.arrays) reviewCatchUp(engine, run, array);
  const event = recordArrays(engine, run, cause);
  if (event !== cause) run.lastEvent = event;
  followArrays(engine, run, event);
  const last = isTakeover ? takeOver(engine, run, winner, decision, event) : event;
  engine.consequences.arraysChanged(engine, last, event !== cause);
}

function reviewMirror(engine: Engine, run: MirrorRun, cause: number): void {
  handOver(engine, run);
  applyDecision(engine, run, decideMirror(engine, run), cause);
}

/** Reviews all mirrors after the faults of this instant, and before votes are counted: a witness disk can be on one. */
export function planMirrorReview(engine: Engine, cause: number): void {
  const { infrastructure } = engine;
  if (infrastructure.mirrors.size === 0 || infrastructure.isMirrorReviewPlanned) return;
  infrastructure.isMirrorReviewPlanned = true;
  schedule(engine, 0, { class: 'mirror' }, () => {
    infrastructure.isMirrorReviewPlanned = false;
    for (const run of infrastructure.mirrors.values()) reviewMirror(engine, run, cause);
  });
}

export function powerStateOfArray({ hasFailed, isShutDown }: ArrayRun): PowerState {
  if (!hasFailed) return 'on';
  return isShutDown ? 'off' : 'failed';
}

/** Takes arrays down, or brings them up. Returns false if the change applies to none of them. */
export function changeArrays(engine: Engine, arrays: readonly ArrayRun[], change: PowerChange, cause: number): boolean {
  const changing = arrays.filter((array) => whyUnchanged(powerStateOfArray(array), change) === undefined);
  for (const array of changing) {
    array.hasFailed = isDownAfter(change);
    array.isShutDown = change === 'shutdown';
  }
  if (changing.length > 0) planMirrorReview(engine, cause);
  return changing.length > 0;
}

/** Returns why an array cannot be forced to serve alone; undefined if it can. */
export function whyArrayNotForced(engine: Engine, run: MirrorRun, array: ArrayRun): string | undefined {
  if (!isArrayRunning(engine, array)) return 'it is down';
  if (array.isServing) return 'it serves already';
  return areArraysInContact(engine, run) ? 'it reaches the other array, which serves' : undefined;
}

/** Lets an array serve alone on order of an administrator, even if it is not up to date. */
export function forceArray(engine: Engine, run: MirrorRun, array: ArrayRun, cause: number): void {
  const { subject, isCurrent } = array;
  const why = whyArrayNotForced(engine, run, array);
  if (why !== undefined) {
    recordRefusal(engine, { kind: 'storage', subject, cause, text: `${nameOf(array)} cannot be forced: ${why}` });
    return;
  }
  const text = `${nameOf(array)} takes over by a forced failover: ${isCurrent ? 'no data is' : 'data may be'} lost`;
  const details = { may_lose_data: !isCurrent, target: subject.name, ...ruleDetails['mirror-arbitration'] };
  const event = recordMirror(engine, run, 'forced_failover', cause, text, details);
  applyDecision(engine, run, { serving: [array], isSplit: false }, event);
}
