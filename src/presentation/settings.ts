/** How a terminal and a page point to the settings that a reason names. */
import { distinctSettings, placeOfSetting, type Cite } from '../analysis/failures/settings';
import { locatorOf } from '../interchange/diagnostics';
import type { Design } from '../model/design';
import { allKinds, labelOfKind } from '../model/kinds';
import type { SettingLink } from '../protocol/pages';
import { settingAttributes, type Setting } from '../run/causes';
import { distinct, groupBy } from '../util/arrays';
import { formatList } from '../util/text';

const maxSettings = 3;

function firstSettings(settings: readonly Setting[]): readonly Setting[] {
  return distinctSettings(settings).slice(0, maxSettings);
}

/** Cites settings as ` (line 10)`, or ` (lines 3 and 4 of nodes.hacluster)` in an included file. */
export function citeLines({ cluster, documents }: Pick<Design, 'cluster' | 'documents'>): Cite {
  const locate = locatorOf(documents);
  return (settings) => {
    const places = firstSettings(settings).flatMap((setting) => placeOfSetting(cluster, setting) ?? []);
    const texts = [...groupBy(places.map(locate), ({ file }) => file)].map(([file, locations]) => {
      const lines = distinct(locations.map(({ range }) => String(range.start.line + 1)));
      return `${lines.length === 1 ? 'line' : 'lines'} ${formatList(lines)}${file === documents[0]?.file ? '' : ` of ${file}`}`;
    });
    return texts.length > 0 ? ` (${texts.join(', ')})` : '';
  };
}

/** Labels the first settings as `affinity rule Apart` or `resiliency of CSV1`. */
export function settingLinks(settings: readonly Setting[]): readonly (Setting & SettingLink)[] {
  return firstSettings(settings).map((setting) => {
    const { kind, name, attribute } = setting;
    return { ...setting, label: attribute === undefined ? `${labelOfKind(kind)} ${name}` : `${attribute} of ${name}` };
  });
}

export function settingOfLink({ kind, name, attribute }: Omit<SettingLink, 'label'>): Setting | undefined {
  const known = allKinds.find((own) => own === kind);
  return known && { kind: known, name, attribute: settingAttributes.find((own) => own === attribute) };
}

/** Returns `See resiliency of CSV1 (line 9).`, for a terminal in place of links; nothing without a line. */
export function describeLinks(links: readonly SettingLink[], cite: Cite): readonly string[] {
  const cited = links.flatMap((link) => {
    const setting = settingOfLink(link);
    const line = setting && cite([setting]);
    return line ? link.label + line : [];
  });
  return cited.length > 0 ? [`See ${formatList(cited)}.`] : [];
}
