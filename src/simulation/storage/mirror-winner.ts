/** Decides which arrays of a mirror serve. The rules follow the worst of the vendors (rule `mirror-arbitration`). */
import { hasOneWinner, isPreferredArrayUnknown } from '../../model/mirrors';
import { quorumSetup } from '../../model/quorum';
import {
  areArraysInContact,
  canNodesAgree,
  isArrayRunning,
  nodeOfArray,
  partnerOf,
  reachesArbiter,
  reachesArray,
} from '../questions/mirrors';
import { inContact } from '../questions/networks';
import { membersUp } from '../questions/nodes';
import { arbitrate, divideIntoSides, witnessOwner, type PartitionSide } from '../questions/quorum';
import { noteChoice, type Engine } from '../state/engine';
import type { ArrayRun, MirrorRun } from '../state/infrastructure';

/** Checks whether an array that is up to date may serve without reaching the other. */
function mayServeAlone(engine: Engine, run: MirrorRun, array: ArrayRun): boolean {
  const isOnlyCopy = run.arrays.every((other) => other === array || !other.isCurrent);
  if ((array.isServing && isOnlyCopy) || reachesArbiter(engine, run, array)) return true;
  const { mirror } = run;
  // An array that was off cannot know what the other has done meanwhile.
  if (mirror.arbiter !== 'none' || !array.isServing) return false;
  // The worse case counts: an array that has failed was the preferred one. Of two that run, either can be.
  if (isPreferredArrayUnknown(mirror)) return isArrayRunning(engine, partnerOf(run, array));
  return mirror.isOnNodes || array.array.isFirst;
}

/** Returns the nodes that would keep quorum if only one array served. A witness disk on the mirror goes with that array. */
function sideWithQuorum(engine: Engine, { arrays }: MirrorRun, winner: ArrayRun): PartitionSide | undefined {
  const serving = arrays.filter(({ isServing }) => isServing);
  for (const array of arrays) array.isServing = array === winner;
  const { sides } = divideIntoSides(engine, membersUp(engine), (left, right) => inContact(engine, left, right));
  const { winner: side } = arbitrate(engine, sides);
  for (const array of arrays) array.isServing = serving.includes(array);
  return side;
}

/** Lists the arrays with the one first that wins a tie: in the site that the action on their link names first, else on the owner of the witness. */
function inOrderOfTie(engine: Engine, arrays: readonly ArrayRun[]): readonly ArrayRun[] {
  const named = new Set([...engine.faults.siteLinks.values()].map(({ first }) => first));
  const owner = quorumSetup(engine.cluster).witness === undefined ? undefined : witnessOwner(engine);
  const isNamed = ({ array: { site } }: ArrayRun): boolean => site !== undefined && named.has(site);
  const isOnOwner = (array: ArrayRun): boolean => owner !== undefined && nodeOfArray(engine, array) === owner;
  return arrays.toSorted(
    (left, right) =>
      Number(isNamed(right)) - Number(isNamed(left)) || Number(isOnOwner(right)) - Number(isOnOwner(left)),
  );
}

/**
 * Chooses between two arrays that are cut off from each other and may both serve. If either can win, the one wins that
 * the cluster does not reach (rule `mirror-race`). If both continue, only the writes on the side of the cluster are
 * kept. A tie between two nodes is noted, so that verdicts try the other winner (rule `mirror-tie`).
 */
function winnerOfSplit(engine: Engine, run: MirrorRun): ArrayRun | undefined {
  const candidates = inOrderOfTie(engine, run.arrays);
  const servesCluster = (array: ArrayRun): boolean =>
    sideWithQuorum(engine, run, array)?.some((node) => reachesArray(engine, node, array)) === true;
  const isRace = hasOneWinner(run.mirror);
  const [favored, second] = candidates.filter((array) => servesCluster(array) !== isRace);
  if (favored && !second) return favored;
  const [node, rival] = candidates.map((array) => nodeOfArray(engine, array));
  noteChoice(engine, 'mirror-tie', node, quorumSetup(engine.cluster).witness === undefined ? undefined : rival);
  return candidates[0];
}

/** Who serves, and whether both arrays could have. With some vendors, both go on if there is no arbiter: they `mayDiverge`. */
export interface MirrorDecision {
  readonly serving: readonly ArrayRun[];
  readonly isSplit: boolean;
  readonly mayDiverge?: boolean;
}

export function decideMirror(engine: Engine, run: MirrorRun): MirrorDecision {
  const current = run.arrays.filter((array) => array.isCurrent && isArrayRunning(engine, array));
  if (areArraysInContact(engine, run)) return { serving: current, isSplit: false };
  const able = current.filter((array) => mayServeAlone(engine, run, array));
  const winner = able.length > 1 ? winnerOfSplit(engine, run) : able[0];
  const mayDiverge =
    run.mirror.arbiter === 'none' &&
    current.filter(({ isServing }) => isServing).length > 1 &&
    !canNodesAgree(engine, run);
  return { serving: winner ? [winner] : [], isSplit: able.length > 1, mayDiverge };
}

/** Checks whether an array or its node was shut down, so that it could hand over first. */
export function wasShutDown(engine: Engine, array: ArrayRun): boolean {
  return array.hasFailed ? array.isShutDown : nodeOfArray(engine, array)?.isShutDown === true;
}
