/** Where a design has the setting that a reason names. */
import { blockStating } from '../../checks/queries/elements';
import { writtenValueOf } from '../../checks/queries/syntax';
import type { Place } from '../../language/declaration';
import type { Cluster } from '../../model/cluster';
import { collectionOfKind, kindsWithState, namespaces } from '../../model/kinds';
import { isStated } from '../../model/stated';
import type { Setting, SettingAttribute } from '../../run/causes';
import { declaredSubjects, type DeclaredSubject } from '../../run/subjects';
import { unique } from '../../util/arrays';

/** Returns what follows the mention of some settings in a sentence, such as ` (line 10)`. */
export type Cite = (settings: readonly Setting[]) => string;

export const withoutLines: Cite = () => '';

export function settingOf({ kind, name }: Pick<Setting, 'kind' | 'name'>, attribute: SettingAttribute): Setting {
  return { kind, name, attribute };
}

export function distinctSettings<S extends Setting>(settings: readonly S[]): readonly S[] {
  return unique(settings, ({ kind, name, attribute }) => [kind, name, attribute].join());
}

type Written = Pick<DeclaredSubject, 'block' | 'declaration'>;

function elementOf(cluster: Cluster, { kind, name }: Setting): Written | undefined {
  const key = name.toLowerCase();
  const guest = cluster.guestClusters.get(key);
  if (kind === 'witness') return guest ? (guest.quorum ?? guest) : (cluster.quorum ?? cluster.settings);
  if (kind === 'cluster') return cluster.settings;
  const withState = kindsWithState.find((known) => known === kind);
  if (withState) return declaredSubjects[withState](cluster).get(key);
  const namespace = namespaces.find((known) => known === kind);
  return namespace && collectionOfKind(cluster, namespace).get(key);
}

/** Checks whether the design states a value, which then is neither a default nor made up by an import. */
export function isSettingStated(cluster: Cluster, setting: Setting): boolean {
  const element = elementOf(cluster, setting);
  if (!element) return false;
  return isStated(cluster, { values: {}, ...element, kind: element.block.keyword.text }, setting.attribute ?? '');
}

/** Returns the value of a setting in its element or in `defaults`; undefined if it is not written there. */
export function placeOfValue(cluster: Cluster, setting: Setting): Place | undefined {
  const element = elementOf(cluster, setting);
  const bound = cluster.bound.find(({ declaration }) => declaration === element?.declaration);
  if (!element || !bound) return undefined;
  const { attribute = '' } = setting;
  const stating = blockStating(bound, { ...element, kind: element.block.keyword.text }, attribute);
  return stating && writtenValueOf(stating, attribute);
}

/** Returns the value of a setting, or else its element; undefined if that is not declared. */
export function placeOfSetting(cluster: Cluster, setting: Setting): Place | undefined {
  const element = elementOf(cluster, setting);
  const isDeclared = element && cluster.bound.some(({ declaration }) => declaration === element.declaration);
  if (!isDeclared) return undefined;
  return placeOfValue(cluster, setting) ?? writtenValueOf(element, setting.attribute ?? '');
}
