/** An administrator changes the quorum of a running cluster: removes or adds the witness, or sets the weight of a node. */
import { quorumSetup, withoutWitness, type QuorumSetup } from '../../model/quorum';
import type { EventDraft } from '../../run/recorder';
import { subjectOf, type Subject } from '../../run/trace';
import { hasPendingMembershipChange, membersUp } from '../questions/nodes';
import { canAccessWitness, countAmong, hasMajority, hasWeight, tallyOf, voters } from '../questions/quorum';
import { record, recordRefusal, type Engine } from '../state/engine';
import { cancel } from '../state/planning';
import type { NodeRun } from '../state/records';
import { recount } from './quorum';

/** A new configuration, and the words of its event or refusal. */
interface QuorumChange {
  readonly setup: QuorumSetup;
  readonly subject: Subject;
  readonly text: string;
  readonly refusal: string;
  readonly sets?: EventDraft['sets'];
}

/** Returns why the cluster refuses the configuration that it has just been given; undefined if it accepts it. */
function whyNotAccepted(engine: Engine, before: QuorumSetup): string | undefined {
  const { quorum } = engine;
  if (!engine.running) return 'the cluster is not running';
  if (hasPendingMembershipChange(engine)) return 'the membership of the cluster is changing';
  const isWitnessNew = quorum.witness !== before.witness && quorum.witness !== undefined;
  if (isWitnessNew && !canAccessWitness(engine, membersUp(engine))) return 'it is unavailable';
  const count = countAmong(engine, voters(engine), quorum);
  const hasOwnVotes = count.nodeVotes > 0 || quorum.model === 'disk_only';
  return hasMajority(count) && hasOwnVotes ? undefined : 'the cluster would lose quorum';
}

function whyRefused(engine: Engine, setup: QuorumSetup): string | undefined {
  const before = engine.quorum;
  engine.quorum = setup;
  const why = whyNotAccepted(engine, before);
  engine.quorum = before;
  return why;
}

/** Checks whether the witness is removed, and the cluster would accept it again. */
export function mayAddWitness(engine: Engine): boolean {
  const designed = quorumSetup(engine.cluster);
  return (
    engine.quorum.witness !== designed.witness && whyRefused(engine, { ...engine.quorum, ...designed }) === undefined
  );
}

function changeQuorum(engine: Engine, { setup, subject, text, refusal, sets }: QuorumChange, cause: number): void {
  const why = whyRefused(engine, setup);
  if (why !== undefined) {
    recordRefusal(engine, { kind: 'quorum', subject, cause, text: `${refusal}: ${why}` });
    return;
  }
  const tally = tallyOf(engine, voters(engine));
  engine.quorum = setup;
  const event = record(engine, { kind: 'quorum', code: 'quorum_changed', subject, cause, text, ...(sets && { sets }) });
  engine.outsideChanges += 1;
  engine.consequences.witnessChanged(engine, event);
  recount(engine, event, tally);
}

/** Configures the quorum without its witness, or with it again. */
export function setWitnessUse(engine: Engine, isUsed: boolean, cause: number): void {
  const designed = quorumSetup(engine.cluster);
  const { witness } = designed;
  if (witness === undefined) {
    const subject = subjectOf('cluster', engine.cluster.name);
    recordRefusal(engine, { kind: 'quorum', subject, cause, text: 'The design has no witness' });
    return;
  }
  const subject = subjectOf('witness', witness);
  const verb = isUsed ? 'added' : 'removed';
  if ((engine.quorum.witness !== undefined) === isUsed) {
    const text = `The witness ${witness} is ${isUsed ? 'already in use' : 'already removed'}`;
    recordRefusal(engine, { kind: 'quorum', subject, cause, text });
    return;
  }
  const withWitness = { ...engine.quorum, ...designed };
  changeQuorum(
    engine,
    {
      setup: isUsed ? withWitness : withoutWitness(engine.cluster, withWitness),
      subject,
      text: `The witness ${witness} is ${verb}`,
      refusal: `The witness ${witness} cannot be ${verb}`,
      sets: [
        { subject, property: 'state', value: isUsed ? 'online' : 'offline' },
        { subject, property: 'votes', value: 0 },
      ],
    },
    cause,
  );
  if (engine.quorum.witness !== undefined) return;
  // A witness that is added later is a new resource.
  cancel(engine.witnessRestart);
  engine.witnessFailedAt = engine.witnessRestart = engine.witnessLostAt = undefined;
}

function withWeight({ quorum }: Engine, { node }: NodeRun, hasVote: boolean): QuorumSetup {
  return { ...quorum, changedWeights: new Map(quorum.changedWeights).set(node.key, Number(hasVote)) };
}

/** Checks whether a node has another weight, and the cluster would accept this one. */
export function maySetNodeWeight(engine: Engine, node: NodeRun, hasVote: boolean): boolean {
  return hasWeight(engine, node) !== hasVote && whyRefused(engine, withWeight(engine, node, hasVote)) === undefined;
}

/** Sets the weight of a node to 1 or 0. */
export function setNodeWeight(engine: Engine, node: NodeRun, hasVote: boolean, cause: number): void {
  const { subject } = node;
  if (hasWeight(engine, node) === hasVote) {
    const text = `${subject.name} ${hasVote ? 'already has a vote' : 'has no vote'}`;
    recordRefusal(engine, { kind: 'quorum', subject, cause, text });
    return;
  }
  const text = hasVote ? `${subject.name} gets a vote` : `${subject.name} gives up its vote`;
  const refusal = `The vote of ${subject.name} cannot be changed`;
  changeQuorum(engine, { setup: withWeight(engine, node, hasVote), subject, text, refusal }, cause);
}
