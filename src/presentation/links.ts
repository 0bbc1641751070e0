/** Links from a page to declarations in the design. */
import { placeOfSetting } from '../analysis/failures/settings';
import type { Place } from '../language/declaration';
import type { Cluster } from '../model/cluster';
import type { Group } from '../model/elements';
import type { Setting } from '../run/causes';
import { settingLinks } from './settings';

/** Returns the file and line of a place; undefined if the place no longer exists in the edited text. */
export type LineOf = (place: Place) => { readonly uri: string; readonly line: number } | undefined;

export type Links = readonly { readonly label: string; readonly uri: string; readonly line: number }[];

/** Links to the declarations of elements that the text still has. */
export function linksTo(
  lineOf: LineOf,
  elements: readonly (readonly [label: string, element: Pick<Group, 'declaration' | 'block'>])[],
): Links {
  return elements.flatMap(([label, { declaration, block }]) => {
    const place = lineOf({ declaration, span: block.header });
    return place ? [{ label, ...place }] : [];
  });
}

/** Links to the first of the settings that a reason names. */
export function linksToSettings(lineOf: LineOf, cluster: Cluster, settings: readonly Setting[]): Links {
  return settingLinks(settings).flatMap((link) => {
    const place = placeOfSetting(cluster, link);
    const line = place && lineOf(place);
    return line ? [{ label: link.label, ...line }] : [];
  });
}
