/** The question whether large roles fail over before smaller ones, and the change that makes the order irrelevant. */
import { membersBehind } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import type { Group } from '../../model/elements';
import { recommendedReserve } from '../../model/memory';
import { hasPool } from '../../model/pools';
import { findMoreMemory } from '../capacity/missing-hardware';
import type { Outcome } from '../failures/outcome';
import { groupMemoryMb } from '../placement/snapshot';
import { type Change, type GuessedElement, type OpenGuess, rolesAfterSmaller } from './guesses';
import type { Consequence, GuessQuestion, OrderRemedy } from './question';
import type { Trial } from './trials';
import type { Work } from '../progress';

const nextPriority = { low: 'medium', medium: 'high', high: undefined, no_auto_start: undefined } as const;

export function higherPriority({ values }: Group): Group['values']['priority'] | undefined {
  return nextPriority[values.priority];
}

function rolesDownIn({ down }: Outcome): readonly string[] {
  return down.flatMap(({ group }) => group?.key ?? []);
}

/** Returns the keys of the roles that a consequence is known to be about. */
export function harmedRoles(cluster: Cluster, consequence: Consequence): readonly string[] {
  if (consequence.kind === 'secondFailure') return rolesDownIn(consequence.risk);
  if (consequence.kind === 'interrupted') return consequence.services.flatMap(({ group }) => group?.key ?? []);
  if (consequence.kind !== 'missed')
    return 'outcome' in consequence && consequence.outcome ? rolesDownIn(consequence.outcome) : [];
  return consequence.misses
    .flatMap(({ result }) => [...membersBehind(cluster, result.holder)])
    .map((member) => (member.kind === 'virtual_machine' ? member.group : member.key));
}

/** Returns the largest of the candidates that are harmed or, if none is known to be, of all. */
function rolesTooLate(cluster: Cluster, candidates: readonly Group[], consequence: Consequence): readonly Group[] {
  const keys = new Set(harmedRoles(cluster, consequence));
  const harmed = candidates.filter(({ key }) => keys.has(key));
  const roles = harmed.length > 0 ? harmed : candidates;
  const largestMb = roles.reduce((most, role) => Math.max(most, groupMemoryMb(role)), 0);
  return roles.filter((role) => groupMemoryMb(role) === largestMb);
}

type TrialOfChanges = (changes: readonly Change[]) => Work<Consequence | undefined>;

/** Each round costs a trial. The later ones raise all roles of a size at once. */
const rounds = { ofHarmedRoles: 3, all: 5 } as const;

function* findPriorities(cluster: Cluster, first: Consequence, trial: TrialOfChanges): Work<OrderRemedy | undefined> {
  if (!cluster.profile.priorities) return undefined;
  const candidates = rolesAfterSmaller(cluster).filter(higherPriority);
  const raised = new Set<Group>();
  let consequence = first;
  for (let round = 0; round < rounds.all; round++) {
    const late = rolesTooLate(
      cluster,
      candidates.filter((role) => !raised.has(role)),
      consequence,
    );
    if (!late[0]) break;
    const lateMb = groupMemoryMb(late[0]);
    const added = round < rounds.ofHarmedRoles ? late : candidates.filter((role) => groupMemoryMb(role) >= lateMb);
    for (const role of added) raised.add(role);
    const roles = [...raised];
    const remaining = yield* trial(
      roles.map((element) => ({ element, attribute: 'priority', value: higherPriority(element) ?? '' })),
    );
    if (!remaining) return { kind: 'priority', roles };
    consequence = remaining;
  }
  return undefined;
}

/** Returns the sizes in which some elements differ from their variants. */
function changedSizes(elements: readonly GuessedElement[], variants: readonly GuessedElement[]): readonly Change[] {
  return elements.flatMap((element, index) =>
    Object.entries(variants[index]?.values ?? {}).flatMap(([attribute, value]) =>
      typeof value === 'number' && value !== Reflect.get(element.values, attribute)
        ? { element, attribute, value }
        : [],
    ),
  );
}

/** `others` are tried with it. A cautious reserve among them grows with the memory. */
function* findMemory(
  cluster: Cluster,
  others: readonly OpenGuess[],
  trial: TrialOfChanges,
): Work<OrderRemedy | undefined> {
  const withGuessedReserve = others.find(({ guess }) => guess.attribute === 'memory_reserve')?.elements ?? [];
  const option = yield* findMoreMemory(cluster, function* ({ nodes, virtualMachines }) {
    const changes = [
      ...changedSizes(cluster.nodes.all, nodes.all),
      ...changedSizes(cluster.virtualMachines.all, virtualMachines.all),
    ];
    const reserves = changes
      .filter(({ element, attribute }) => attribute === 'memory' && withGuessedReserve.includes(element))
      .map(({ element, value }) => ({
        element,
        attribute: 'memory_reserve',
        value: recommendedReserve(Number(value), hasPool(cluster)),
      }));
    return !(yield* trial([...changes, ...reserves]));
  });
  return option && { kind: 'memory', option };
}

/** A remedy has to pass in both orders, and with the guesses that are `harmless` today, so that it raises no new question. */
export function* orderQuestion(
  cluster: Cluster,
  question: GuessQuestion,
  harmless: readonly OpenGuess[],
  asked: readonly OpenGuess[],
  trial: Trial,
): Work<GuessQuestion> {
  const { guess, consequence, together } = question;
  const others = [...together, ...harmless];
  const trialOfChanges: TrialOfChanges = function* (changes) {
    const changed = { guess, elements: [], changes };
    for (const beside of others.length > 0 ? [others, []] : [others]) {
      const found =
        (yield* trial([...beside, { ...changed, movesSmallestFirst: true }])) ?? (yield* trial([...beside, changed]));
      if (found) return found;
    }
    // If the remedy settles another question in only one order, both would be asked again.
    const all = [...others, ...asked.filter((open) => others.every((other) => other.guess !== open.guess))];
    if (all.length === others.length || (yield* trial([...all, changed]))) return undefined;
    return yield* trial([...all, { ...changed, movesSmallestFirst: true }]);
  };
  const remedy =
    (yield* findPriorities(cluster, consequence, trialOfChanges)) ??
    (yield* findMemory(cluster, others, trialOfChanges));
  return { ...question, elements: rolesTooLate(cluster, rolesAfterSmaller(cluster), consequence), remedy };
}
