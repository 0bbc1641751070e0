/** Adds the resources that virtual machines in the short form imply to all declarations of a design. */

import { changedBetween, spliced } from '../../util/arrays';
import { partsIn, type BoundDeclaration } from '../bind/declaration';
import { writtenWords } from '../bind/written-words';
import { completeGroup } from './group';
import { disksNeeded, shortMachinesOf, type WrittenDesign } from './needs';
import { createFactRecorder, declaredFactsIn, changedFactKeys } from './recorder';
import { planGroup, type ResourceClaims, type GroupPlan } from './plan';

/** The declarations of a design, including the resources implied by virtual machines in the short form. */
export interface CompletedGroup {
  readonly bound: readonly BoundDeclaration[];
  readonly from: readonly BoundDeclaration[];
  readonly claimedDisks: ReadonlyMap<string, string>;
  readonly contextKey: string;
}

/** Checks whether a declaration contains a virtual machine in the short form. */
export function isShort({ parts }: BoundDeclaration): boolean {
  return parts.virtualMachines.some(({ shortForm }) => shortForm !== undefined);
}

/** The implied resources of a declaration, and the keys of all facts in other declarations that influenced them. */
interface CachedImplied {
  readonly readKeys: readonly string[];
  readonly needs: Needs;
  readonly plan: string;
  readonly bound: BoundDeclaration;
}

/** The disks that the groups of a declaration need, with the key of the group. */
type Needs = readonly (readonly [disk: string, group: string])[];

const known = new WeakMap<BoundDeclaration, CachedImplied>();

/**
 * Adds the implied resources to each declaration. After an edit, only declarations are processed that have changed or
 * depend on a changed fact. If the result is the same, the object is reused.
 */
export function addImpliedResources(
  from: readonly BoundDeclaration[],
  written: WrittenDesign,
  before: CompletedGroup | undefined,
): CompletedGroup {
  const contextKey = JSON.stringify([
    written.paths.deepest,
    written.quorum?.values.model,
    written.quorum?.values.witness?.text,
  ]);
  const changed = before?.contextKey === contextKey ? changedBetween(before.from, from) : undefined;
  const touched =
    changed && changedFactKeys(changed.old.flatMap(declaredFactsIn), changed.fresh.flatMap(declaredFactsIn));
  const isStale = (one: BoundDeclaration): boolean => {
    const last = known.get(one);
    return isShort(one) && (!last || !touched || last.readKeys.some((key) => touched.has(key)));
  };
  const staleIn = (): readonly BoundDeclaration[] =>
    (changed && touched?.size === 0 ? changed.fresh : from).filter(isStale);

  const needs = new Map(staleIn().map((one) => [one, needsIn(one, written)]));
  const needsOf = (one: BoundDeclaration): Needs => needs.get(one) ?? known.get(one)?.needs ?? [];
  const isAsBefore =
    changed && touched?.size === 0 && String(changed.old.flatMap(needsOf)) === String(changed.fresh.flatMap(needsOf));
  const claimedDisks = before && isAsBefore ? before.claimedDisks : claimedDisksIn(from.flatMap(needsOf), written);
  if (before && !isAsBefore) {
    for (const key of new Set([...before.claimedDisks.keys(), ...claimedDisks.keys()])) {
      if (before.claimedDisks.get(key) !== claimedDisks.get(key)) touched?.add(`claim ${key}`);
    }
  }
  const recorder = createFactRecorder(written, { disks: claimedDisks, isConfiguration: configurationsNamedIn(from) });
  const stale = new Set(staleIn());
  const completed = (one: BoundDeclaration): BoundDeclaration => {
    if (!isShort(one)) return one;
    const last = known.get(one);
    if (last && !stale.has(one)) return last.bound;
    const { result, readKeys } = recorder.track((design, claims) =>
      one.parts.groups.map((group) => planGroup(design, claims, group, shortMachinesOf(group))),
    );
    const plan = JSON.stringify(result.map(describePlan));
    const bound = last?.plan === plan ? last.bound : withPlans(one, result);
    known.set(one, { readKeys, needs: needsOf(one), plan, bound });
    return bound;
  };
  const isLocal =
    before &&
    changed &&
    changed.fresh.length >= stale.size &&
    changed.fresh.filter((one) => stale.has(one)).length === stale.size;
  const bound = isLocal
    ? spliced(before.bound, changed.start, changed.old.length, changed.fresh.map(completed))
    : from.map(completed);
  return { bound, from, claimedDisks, contextKey };
}

function needsIn({ parts }: BoundDeclaration, written: WrittenDesign): Needs {
  return parts.groups.flatMap((group) =>
    shortMachinesOf(group).flatMap((machine) =>
      disksNeeded(written, machine).map(({ key }) => [key, group.key] as const),
    ),
  );
}

/** Assigns each disk without a resource to the first group that needs it. */
function claimedDisksIn(needs: Needs, { diskResources }: WrittenDesign): ReadonlyMap<string, string> {
  const claimed = new Map<string, string>();
  for (const [disk, group] of needs) if (!claimed.has(disk) && !diskResources.get(disk)) claimed.set(disk, group);
  return claimed;
}

/**
 * Returns a function that checks whether a virtual machine uses a configuration. The design is searched on the first
 * call, because few groups need this.
 */
function configurationsNamedIn(all: readonly BoundDeclaration[]): ResourceClaims['isConfiguration'] {
  let named: ReadonlySet<string | undefined> | undefined;
  return (key) => {
    named ??= new Set(all.flatMap(({ parts }) => parts.virtualMachines.map(({ values }) => values.configuration?.key)));
    return named.has(key);
  };
}

function withPlans(one: BoundDeclaration, plans: readonly GroupPlan[]): BoundDeclaration {
  const byGroup = new Map(one.parts.groups.map((group, index) => [group, plans[index]]));
  const declared = one.declared.map((each) => {
    const plan = each.kind === 'group' ? byGroup.get(each.element) : undefined;
    return each.kind === 'group' && plan ? { kind: each.kind, element: completeGroup(each.element, plan) } : each;
  });
  const { declaration, defaults, uses, findings } = one;
  const words = writtenWords([...one.words, 'virtual_machine_configuration', 'physical_disk']);
  return { declaration, defaults, declared, parts: partsIn(declared), words, uses, findings };
}

/** Returns a value that is equal for equal plans. */
function describePlan({ disks, machines }: GroupPlan): unknown {
  return [
    disks.map(({ name, disk }) => [name, disk.name]),
    machines.map(({ configuration, providers }) => [
      'written' in configuration ? configuration.written.name : [configuration.name, configuration.provider],
      providers,
    ]),
  ];
}
