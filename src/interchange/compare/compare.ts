/** Compares two clusters, setting by setting. Each side is a design or an import. */

import type { Edit, Place } from '../../language/declaration';
import type { Cluster } from '../../model/cluster';
import { isStated } from '../../model/stated';
import { propertyAttributes } from '../export/powershell/settings';
import { adoptElement, adoptionOf, adoptSetting, type Adoption } from './adopt';
import type { PowerShellFix } from './command';
import { comparedElements, isCheckpoint, type ComparedElement } from './elements';
import { fixOf } from './fix';
import { followsFromReplicas } from './infrastructure';
import { nameInOtherCluster, otherNames, withOtherKeys, type OtherNames } from './other-names';
import { pairElements, regroupedMachines, type ElementPair } from './pairs';
import {
  comparedAttributeNames,
  comparedNames,
  comparedSetting,
  type ComparedNames,
  type ComparedSetting,
  type ShownValue,
} from './setting';
import type { ImportSnapshot, NamedElement } from './snapshot';

/** One side of a comparison. */
export interface ComparisonSide {
  readonly cluster: Cluster;
  /** The values that the files of an import contain; undefined for a design. */
  readonly snapshot: ImportSnapshot | undefined;
}

/** How two sides differ. `unknown`: a side is an import that does not contain the setting, which is not a difference. */
export type DifferenceKind = 'different' | 'only_a' | 'only_b' | 'unknown';

/** A setting that is not the same on both sides, or a whole element that only one side has. */
export interface SettingDifference {
  /** The element at top level. */
  readonly subject: NamedElement;
  /** The element in it that has the setting; undefined for the subject itself. */
  readonly part: NamedElement | undefined;
  /** Undefined for a whole element. */
  readonly setting: string | undefined;
  readonly a: ShownValue;
  readonly b: ShownValue;
  readonly verdict: DifferenceKind;
  /** Where each side has the setting, or the element that lacks it. */
  readonly places: { readonly a: Place | undefined; readonly b: Place | undefined };
  /** PowerShell that makes the real cluster as designed; undefined if there is none. */
  readonly fix: string | undefined;
  /** A PowerShell expression for the script that says whether the fix has worked; undefined if it is a comment. */
  readonly check: string | undefined;
  /** The edit that gives the first side the value of the second; undefined if more than one element would change. */
  readonly adoption: Edit | undefined;
}

export interface Comparison {
  /** Settings that are the same and not just the default on both sides. */
  readonly same: number;
  readonly differences: readonly SettingDifference[];
  /** Differences in the current state rather than in settings: owners, and what is running. */
  readonly state: readonly SettingDifference[];
}

/** Attributes that describe the current state and are not settings. */
const stateAttributes: ReadonlySet<string> = new Set(['owner', 'state', 'host']);

/** Attributes that are not compared with an import: they are for planning, or measurements, or no import has them. */
const planned: ReadonlySet<string> = new Set([
  'tolerates', 'regroup_time', 'memory_reserve', 'boot_time', 'online_time', 'offline_time', 'mtbf', 'mttr',
  'witness_site', 'domain_controllers', 'processor_ratio', 'local_account', 'scale_out', 'memory_demand', 'used_size',
]); // prettier-ignore

/** Kinds of elements that no import has, or that it has under names of its own. */
const notImported: ReadonlySet<string> = new Set([
  'guest_cluster', 'nlb_cluster', 'workload', 'storage', 'switch', 'server', 'adapter', 'replica',
]); // prettier-ignore

/** Attributes that a design can leave unspecified. For all others, a missing value has a meaning. */
const optionalAttributes: ReadonlySet<string> = new Set([
  'processors', 'processor_vendor', 'features', 'updates', 'local_volumes', 'virtual_switches', 'site', 'rack', 'subnet',
  'lun', 'size', 'guid', 'guid_on', 'guest_os', 'address', 'network', 'service_name', 'command_line', 'script_file_path',
  'path', 'type', 'configuration_path', 'memory', 'storage', 'prefix_length', 'computer_name',
]); // prettier-ignore

/** Settings of a virtual machine that it only has in a group. */
const clusteredOnly: ReadonlySet<string> = new Set([
  ...propertyAttributes.machine, ...propertyAttributes.resource, 'possible_owners', 'depends_on', 'configuration',
]); // prettier-ignore

/** Kinds of which a design can leave all elements open. */
const openKinds: ReadonlySet<string> = new Set(['network', 'site', 'rack', 'volume']);

/** A computer reports a little less memory, and a disk a little less space, than was bought. */
const tolerance = 0.02;

/** The sides of a comparison, and whether one of them is an import. */
interface Context {
  readonly a: ComparisonSide;
  readonly b: ComparisonSide;
  readonly namesOfA: ComparedNames;
  readonly namesOfB: ComparedNames;
  /** The names that elements of each side have on the other one. */
  readonly others: readonly [ofA: OtherNames, ofB: OtherNames];
  readonly adoption: Adoption;
  readonly hasImport: boolean;
}

/** An element that both sides have. */
type Both = readonly [a: ComparedElement, b: ComparedElement];

/** The result for one setting or element. */
type Found = Pick<SettingDifference, 'setting' | 'a' | 'b'> & {
  readonly verdict: DifferenceKind | 'same';
  /** Whether the second side has the default value. */
  readonly isDefault?: boolean;
};

function isSame(
  { hasImport }: Context,
  { kind }: ComparedElement,
  attribute: string,
  a: ComparedSetting,
  b: ComparedSetting,
): boolean {
  if (a.key === b.key) return true;
  const isMeasured = (kind === 'node' && attribute === 'memory') || (kind === 'disk' && attribute === 'size');
  const [one, other] = [Number(a.key), Number(b.key)];
  return hasImport && isMeasured && Math.abs(one - other) <= tolerance * Math.max(one, other);
}

/** Lists that name every element of a kind unless they are written. */
const openLists = { networks: 'networks', possible_owners: 'nodes' } as const;

/** Whether two lists are the same, of the elements that both clusters have. */
function hasSameMembers(
  { a, b, others }: Context,
  left: ComparedElement,
  right: ComparedElement,
  setting: string,
): boolean {
  if (setting !== 'networks' && setting !== 'possible_owners') return false;
  const kind = openLists[setting];
  const keysOf = ({ cluster }: ComparisonSide, { values }: ComparedElement): readonly string[] =>
    ((values[setting] as readonly { readonly key: string }[] | undefined) ?? cluster[kind].all).map(({ key }) => key);
  const keyInB = (key: string): string => nameInOtherCluster(others[0], kind.slice(0, -1), key).toLowerCase();
  const common = new Set(a.cluster[kind].all.map(({ key }) => keyInB(key)));
  const own = new Set(keysOf(a, left).map(keyInB));
  const other = new Set(keysOf(b, right));
  return b.cluster[kind].all.every(({ key }) => !common.has(key) || own.has(key) === other.has(key));
}

/** Compares an attribute; undefined if there is nothing to report. */
function compareAttribute(
  context: Context,
  left: ComparedElement,
  right: ComparedElement,
  setting: string,
): Found | undefined {
  const { a, b, namesOfA, namesOfB, hasImport } = context;
  if (followsFromReplicas(left, setting) || followsFromReplicas(right, setting)) return undefined;
  const [one, other] = [comparedSetting(namesOfA, left, setting), comparedSetting(namesOfB, right, setting)];
  const hasFailed = [a.snapshot?.hasFailed(left), b.snapshot?.hasFailed(right)].map((one) => one === true);
  if (setting === 'state' && hasFailed[0] !== hasFailed[1]) {
    const [shown, others] = [one, other].map((state, side) => (hasFailed[side] ? 'failed' : state.shown));
    return { setting, a: shown ?? null, b: others ?? null, verdict: 'different' };
  }
  // A virtual machine depends on its configuration and disks unless it is declared in detail.
  const isLost =
    setting === 'depends_on' && one.key !== other.key && left.implied.has(setting) !== right.implied.has(setting);
  if (one.isDefault && other.isDefault && !isLost) return undefined;
  if (hasImport && (planned.has(setting) || (left.kind === 'disk' && setting === 'storage'))) return undefined;
  const found = { setting, a: one.shown, b: other.shown, isDefault: other.isDefault };
  const isKnown = (a.snapshot?.states(left, setting) ?? true) && (b.snapshot?.states(right, setting) ?? true);
  const areSame = isSame(context, left, setting, one, other) || hasSameMembers(context, left, right, setting);
  if (!isKnown) return areSame || stateAttributes.has(setting) ? undefined : { ...found, verdict: 'unknown' };
  if (areSame) return { ...found, verdict: 'same' };
  const isOpen = (!a.snapshot && one.key === '') || (!b.snapshot && other.key === '');
  if (hasImport && isOpen && optionalAttributes.has(setting)) return undefined;
  return { ...found, verdict: one.shown === null ? 'only_b' : other.shown === null ? 'only_a' : 'different' };
}

/** Reports an element that one side lacks; undefined if a design leaves all elements of its kind open. */
function compareExistence(
  { a, b, hasImport }: Context,
  own: ComparedElement,
  isInA: boolean,
  others: readonly ComparedElement[],
  around: Both | undefined,
): Found | undefined {
  const { snapshot } = isInA ? b : a;
  const hasKind = others.some(({ kind }) => kind === own.kind);
  if (own.isImplied || (hasImport && !snapshot && openKinds.has(own.kind) && !hasKind)) return undefined;
  const isKnown = snapshot?.describes(own.kind, around?.[isInA ? 1 : 0]) ?? true;
  const verdict = !isKnown ? 'unknown' : isInA ? 'only_a' : 'only_b';
  return { setting: undefined, a: isInA, b: !isInA, verdict };
}

function placeOf(element: ComparedElement | undefined, attribute: string | undefined): Place | undefined {
  if (!element?.source) return undefined;
  const { declaration, block } = element.source;
  const item = block.items.find((one) => one.kind === 'attribute' && one.name.text === attribute);
  return { declaration, span: item?.span ?? block.header };
}

function nameOf({ kind, name }: ComparedElement): NamedElement {
  return { kind, name };
}

/** Which side is the design, and which one the cluster that is changed: the second one, unless only the first is an import. */
export function designAndReal(a: ComparisonSide, b: ComparisonSide): readonly [design: 0 | 1, real: 0 | 1] {
  return a.snapshot && !b.snapshot ? [1, 0] : [0, 1];
}

/** Checks whether a side states an attribute, instead of having its default. */
function states({ cluster, snapshot }: ComparisonSide, element: ComparedElement, attribute: string): boolean {
  if (snapshot) return snapshot.states(element, attribute);
  return element.source !== undefined && isStated(cluster, { ...element, ...element.source }, attribute);
}

function fixFor(
  { a, b, others }: Context,
  pair: ElementPair,
  around: Both | undefined,
  found: Found,
): PowerShellFix | undefined {
  const { setting, verdict } = found;
  const [design, real] = designAndReal(a, b);
  const value = ([found.a, found.b] as const)[design];
  if (verdict === 'unknown' || (value === null && stateAttributes.has(setting ?? ''))) return undefined;
  const side = ([a, b] as const)[design];
  return fixOf({
    design: side.cluster,
    states: (element, attribute) => stateAttributes.has(attribute) || states(side, element, attribute),
    cluster: ([a, b] as const)[real].cluster,
    realNames: others[design],
    setting,
    value,
    designed: pair[design],
    real: pair[real],
    around: around && { designed: around[design], real: around[real] },
  });
}

/** The parent and the siblings of the compared elements in the first cluster. */
interface Surroundings {
  readonly parent: ComparedElement | undefined;
  readonly siblings: readonly ComparedElement[];
}

function adoptionFor(
  { adoption }: Context,
  [own, other]: ElementPair,
  found: Found,
  { parent, siblings }: Surroundings,
): Edit | undefined {
  const { setting, verdict, isDefault = false } = found;
  if (!other || verdict === 'unknown') return undefined;
  // The text of an adapter can be in `defaults`, where it applies to every node.
  const isNewNode = !own && [other, ...siblings].some(({ inner }) => inner.some(({ kind }) => kind === 'adapter'));
  if (other.kind === 'adapter' || isNewNode) return undefined;
  if (own)
    return setting === undefined
      ? undefined
      : adoptSetting(adoption, own, other, setting, { shown: found.b, isDefault });
  return adoptElement(adoption, other, parent, siblings);
}

/** Whether others refer to an element in a group or disk by its name. */
function canBeNamed([one, other]: ElementPair): boolean {
  return ['virtual_machine', 'volume'].includes((one ?? other).kind);
}

/** Whether only one side has a disk with a checkpoint, which is temporary. */
function hasCheckpoint(...[one, other]: ElementPair): boolean {
  return one !== undefined && other !== undefined && isCheckpoint(one) !== isCheckpoint(other);
}

/** Checks whether an element has another name. A renamed disk is also reported where it is used, but only once. */
function isRenamed({ a, b }: Context, [one, other]: Both): boolean {
  const isKnown = (a.snapshot?.names(one) ?? true) && (b.snapshot?.names(other) ?? true);
  const isMachine = one.kind === 'virtual_machine' && one.name.toLowerCase() !== other.name.toLowerCase();
  return isKnown && (one.key !== other.key || isMachine || hasCheckpoint(one, other));
}

/** Compares two clusters, setting by setting. */
export function compareSettings(a: ComparisonSide, b: ComparisonSide): Comparison {
  const hasImport = (a.snapshot ?? b.snapshot) !== undefined;
  const [all, allOthers] = [comparedElements(a.cluster), comparedElements(b.cluster)];
  const pairs = pairElements(all, allOthers);
  const inner = pairs.flatMap(([one, other]) =>
    (one?.kind === 'group' || one?.kind === 'disk') && other ? pairElements(one.inner, other.inner) : [],
  );
  const others = otherNames([...pairs, ...inner.filter(canBeNamed)]);
  const [namesOfA, namesOfB] = [comparedNames(a.cluster, new Map()), comparedNames(b.cluster, others[1])];
  const adoption = adoptionOf(a.cluster, b.cluster, others[1]);
  const context: Context = { a, b, namesOfA, namesOfB, others, adoption, hasImport };
  const [differences, state]: [SettingDifference[], SettingDifference[]] = [[], []];
  let same = 0;

  const add = (pair: ElementPair, around: Both | undefined, found: Found | undefined, place: Surroundings): void => {
    const [left, right] = pair;
    if (!found) return;
    const { verdict, setting, a: one, b: other } = found;
    const isState =
      setting !== undefined &&
      (stateAttributes.has(setting) || (setting === 'name' && left?.key === right?.key && hasCheckpoint(...pair)));
    if (verdict === 'same') {
      if (!isState) same += 1;
      return;
    }
    const element = nameOf(left ?? right);
    const fix = fixFor(context, pair, around, found);
    (isState ? state : differences).push({
      setting,
      a: one,
      b: other,
      verdict,
      subject: around ? nameOf(around[0]) : element,
      part: around && element,
      places: { a: placeOf(left, setting), b: placeOf(right, setting) },
      fix: fix?.text,
      check: fix?.check,
      adoption: adoptionFor(context, pair, found, place),
    });
  };

  const compareAll = (
    left: readonly ComparedElement[],
    right: readonly ComparedElement[],
    around: Both | undefined,
    parent: ComparedElement | undefined,
  ): void => {
    const place = { parent, siblings: left };
    const pairs = pairElements(left, right);
    const moved = regroupedMachines(pairs);
    for (const pair of pairs) {
      const [one, other] = pair;
      const { kind } = one ?? other;
      if (hasImport && notImported.has(kind)) continue;
      const machine = moved.get(one ?? other);
      if (machine) {
        const { group, isInA, machines } = machine;
        const [a, b] = isInA ? [group, null] : [null, group];
        if (kind === 'group') add(machines, undefined, { setting: 'group', a, b, verdict: 'different' }, place);
        continue;
      }
      if (!one || !other) {
        const [own, elsewhere] = one ? [one, right] : [other, left];
        add(pair, around, compareExistence(context, own, one !== undefined, elsewhere, around), place);
        continue;
      }
      if (one.isImplied && other.isImplied) continue;
      if (isRenamed(context, [one, other]))
        add(pair, around, { setting: 'name', a: one.name, b: other.name, verdict: 'different' }, place);
      const isOutside = hasImport && kind === 'virtual_machine' && !around;
      // A checkpoint has the size of its disk.
      const attributes = hasCheckpoint(one, other) ? ['size'] : comparedAttributeNames(kind);
      for (const attribute of attributes.filter((name) => !isOutside || !clusteredOnly.has(name)))
        add(pair, around, compareAttribute(context, one, other, attribute), place);
      compareAll(one.inner, other.inner, around ?? [one, other], one);
    }
  };
  const renamed = allOthers.map((one) => withOtherKeys(one, others[1]));
  compareAll(all, renamed, undefined, undefined);
  return { same, differences, state };
}
