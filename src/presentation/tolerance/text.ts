/** The result of `hacluster verify` as text: the verdict first, then each counterexample with the command that shows it. */
import { downReasonTexts } from '../../analysis/failures/reasons';
import type { FailureSimulator } from '../../analysis/failures/simulator';
import type { MoveFailure, MoveTest } from '../../analysis/moves/moves';
import { hasPlacement } from '../../analysis/tolerance/shortage';
import type { Counterexample, Verification } from '../../analysis/tolerance/verify';
import { formatCount, formatList, formatNumber } from '../../util/text';
import {
  afterSettling,
  describeDownAtRest,
  describeAssumptions,
  describeUncountedMemory,
  describeUnprotected,
  describeUntested,
  formatAction,
  formatFault,
} from '../verdict';

/** Reasons why a group does not start on the node it is moved to. */
const reasonsOfMove: Readonly<Record<MoveFailure, string>> = {
  ...downReasonTexts,
  other_processors: 'the node has processors of another manufacturer or generation',
  refused: 'the cluster refuses the live migration',
  memory: 'the node has too little free memory',
  affinity: 'a role of the same anti-affinity class runs there',
  no_path: 'the node has no path to the disk',
  no_network: 'the node does not have its network or virtual switch',
  too_few_processors: 'the node has too few logical processors',
  no_device: 'the node has no free device for it',
  not_possible_owner: 'the node is not a possible owner',
  down: 'the node is down',
  paused: 'the node is paused',
  isolated: 'the node is isolated',
  quarantined: 'the node is quarantined',
};

/** Maximum number of counterexamples, services or moves in a list. */
const maxShown = 50;

function describeRest({ length }: readonly unknown[], noun: string): readonly string[] {
  return length > maxShown ? [`… and ${formatCount(length - maxShown, noun)} more. --format json lists all.`] : [];
}

/** Quotes an argument so that PowerShell and POSIX shells take it literally. A name with an apostrophe needs their own escape. */
function quoted(argument: string): string {
  if (/^[\w./-]+$/.test(argument)) return argument;
  return /^[\w./\\: -]+$/.test(argument) ? `"${argument}"` : `'${argument.replaceAll("'", "''")}'`;
}

/** Says whether the placement policy or the design is the cause of missing memory. */
function describePlacement(simulator: FailureSimulator, counterexample: Counterexample): readonly string[] {
  if (!counterexample.lost.some(({ why }) => why === 'memory')) return [];
  const exists = hasPlacement(simulator, counterexample);
  if (exists === undefined)
    return ['It is unknown whether another placement would fit, because the search took too long.'];
  return exists
    ? [
        'The remaining nodes have enough memory for all of them, but the placement policy of the cluster does not find it.',
      ]
    : [];
}

function counterexampleLines(
  simulator: FailureSimulator,
  one: Counterexample,
  ordered: boolean,
  file: string,
): readonly string[] {
  const faults = one.faults.map(formatFault);
  const loss = `After the loss of ${ordered ? faults.join(', then ') : formatList(faults)}`;
  const heading = faults.length === 0 ? 'Without any fault' : one.isAfterSettling ? `${loss}, ${afterSettling}` : loss;
  const lost = one.lost.map(({ service, why }) => `${service.name}: ${downReasonTexts[why]}`);
  const actions = one.actions.map(formatAction);
  const command = ['hacluster simulate', quoted(file), ...actions.map((action) => `--at ${quoted(action)}`)].join(' ');
  const details = [
    ...lost.slice(0, maxShown),
    ...describeRest(lost, 'role'),
    ...describePlacement(simulator, one),
    ...(actions.length > 0 ? [`To see it: ${command}`] : []),
  ];
  return [`  ${heading}:`, ...details.map((line) => `    ${line}`)];
}

function moveLines(moves: readonly MoveTest[]): readonly string[] {
  const lines = moves.flatMap(({ group, to, why }) =>
    why ? [`  ${group.name} on ${to.name}: ${reasonsOfMove[why]}`] : [],
  );
  const sum = `${formatCount(moves.length, 'move')} tested, ${formatNumber(lines.length)} failed.`;
  return ['', ...lines.slice(0, maxShown), ...describeRest(lines, 'move'), sum];
}

function describeVerdict({ cluster, services }: FailureSimulator, verification: Verification): string {
  const { tolerates, failures, checked, kinds, ordered, counterexamples, untested, unprotected } = verification;
  const [first] = counterexamples;
  if (cluster.nodes.all.length === 0 && cluster.virtualMachines.all.length > 0)
    return 'The design has no nodes, so no virtual machine can run. Add node blocks.';
  if (services.length === 0) return `${cluster.name} runs no virtual machine or role, so it has nothing to lose.`;
  if (first?.faults.length === 0) return `${describeDownAtRest(first.lost.map(({ service }) => service))}.`;
  if (failures === 0) return 'No faults were simulated. Use --failures 1 to simulate each single fault.';
  if (checked === 0) return `The design has no ${formatList(kinds, 'or')} that can fail.`;
  const noun = kinds.length === 1 ? `${kinds.join()} failure` : 'fault';
  const sets = (count: number): string =>
    count === 1 ? `single ${noun}` : `${ordered ? 'sequence' : 'combination'} of ${count} ${noun}s`;
  const survives = `${cluster.name} survives every ${sets(tolerates)}${untested.length > 0 ? ' that could be tested' : ''}`;
  if (!first) return `${survives}${describeUnprotected(unprotected)}.`;
  const verdict = `${cluster.name} does not survive every ${sets(first.faults.length)}.`;
  return tolerates === 0 ? verdict : `${verdict} ${survives}${describeUnprotected(unprotected)}.`;
}

/** Formats a verification. `file` is the name of the design, for the commands that show the counterexamples. */
export function verificationText(
  simulator: FailureSimulator,
  verification: Verification,
  moves: readonly MoveTest[] | undefined,
  file: string,
): string {
  const { cluster } = simulator;
  const { counterexamples, checked, survived, failures, kinds, ordered, untested } = verification;
  const shown = counterexamples.slice(0, maxShown).flatMap((one) => counterexampleLines(simulator, one, ordered, file));
  const isBlamedOnBalancer = counterexamples.some(({ isAfterSettling }) => isAfterSettling) && simulator.isBalanced;
  const isChecked = checked > 0 && counterexamples[0]?.faults.length !== 0;
  const sum = `${formatCount(checked, ordered ? 'sequence' : 'combination')} of up to ${formatCount(failures, 'fault')} (${kinds.join(', ')}) checked, ${formatNumber(survived)} survived.`;
  return [
    describeVerdict(simulator, verification),
    ...describeAssumptions(cluster, kinds),
    ...describeUntested(untested),
    ...(shown.length > 0 ? ['Not survived:', ...shown, ...describeRest(counterexamples, 'counterexample')] : []),
    ...(isBlamedOnBalancer
      ? ['The load balancer moves virtual machines off full nodes every 30 minutes (auto_balancer_mode).']
      : []),
    ...(isChecked ? [sum] : []),
    ...describeUncountedMemory(cluster),
    ...(moves ? moveLines(moves) : []),
    '',
  ].join('\n');
}
