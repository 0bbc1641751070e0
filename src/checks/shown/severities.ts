import type { Fix, Place, Severity } from '../../language/finding';
import type { ListValue, Value } from '../../language/tree';
import { writeString } from '../../language/tokens';
import type { RuleSettings } from '../../model/elements';
import { isCode, blocksSimulation, nearestCode } from '../codes';
import { removeFromList } from '../edits/list';
import type { Found } from '../rule';

/** The effect of a list in `rules` on the codes it contains. */
export type SeveritySetting = Severity | 'off';

const settings: readonly SeveritySetting[] = ['off', 'error', 'warning', 'info', 'hint'];

/** A code in a list of `rules`. */
interface Mention {
  readonly setting: SeveritySetting;
  readonly code: string;
  readonly item: Value;
  readonly list: ListValue;
}

/** Returns all codes in the order of the text. If a list is declared twice, the first one is used. */
function mentionsIn({ block }: RuleSettings): readonly Mention[] {
  const seen = new Set<SeveritySetting>();
  return block.items.flatMap((item): readonly Mention[] => {
    if (item.kind !== 'attribute' || item.value?.kind !== 'list') return [];
    const list = item.value;
    const setting = settings.find((one) => one === item.name.text);
    if (!setting || seen.has(setting)) return [];
    seen.add(setting);
    return list.items.flatMap((one) =>
      one.kind === 'string' || one.kind === 'name' ? [{ setting, code: one.text, item: one, list }] : [],
    );
  });
}

/**
 * Returns the setting for each code in `rules`. If a code occurs twice, the first entry is used. Unknown codes, and
 * those that cannot be changed, are ignored.
 */
export function settingsIn(rules: RuleSettings | undefined): ReadonlyMap<string, SeveritySetting> {
  const found = new Map<string, SeveritySetting>();
  if (!rules) return found;
  for (const { code, setting } of mentionsIn(rules)) {
    if (isCode(code) && !blocksSimulation(code) && !found.has(code)) found.set(code, setting);
  }
  return found;
}

/** Reports codes in the lists that have no effect, or not the intended one. */
export function idleMentions(rules: RuleSettings | undefined): readonly Found[] {
  if (!rules) return [];
  const first = new Map<string, Mention>();
  const mentions = mentionsIn(rules);
  const listed = new Set(mentions.map(({ code }) => code));
  return mentions.flatMap((mention) => {
    const { code, item } = mention;
    const earlier = first.get(code);
    first.set(code, earlier ?? mention);
    const place: Place = { declaration: rules.declaration, span: item.span };
    const removal = removed(rules, mention);
    if (!isCode(code)) return unknown(code, place, removal, listed);
    if (blocksSimulation(code) && mention.setting !== 'error') {
      const message = `${code} is always an error and cannot be turned off or lowered: the design cannot be simulated before it is fixed.`;
      return { message, place, fixes: removal };
    }
    if (!earlier) return [];
    const related = [{ place: { ...place, span: earlier.item.span }, message: 'The first entry is here.' }];
    const where =
      earlier.setting === mention.setting
        ? 'listed twice'
        : `in two lists, '${earlier.setting}' and '${mention.setting}'`;
    return { message: `${code} is ${where}. The first entry counts.`, place, related, fixes: removal };
  });
}

function unknown(code: string, place: Place, removal: readonly Fix[], listed: ReadonlySet<string>): Found {
  const meant = nearestCode(code);
  if (meant === undefined) {
    const fixes = removal.map((fix) => ({ ...fix, preferred: false }));
    return { message: `${code} is not a known code, so this has no effect.`, place, fixes };
  }
  const fix = {
    title: `Change to ${meant}`,
    preferred: !listed.has(meant),
    edits: [{ place, newText: writeString(meant) }],
  };
  return { message: `${code} is not a known code, so this has no effect. Did you mean ${meant}?`, place, fixes: [fix] };
}

function removed({ declaration }: RuleSettings, { code, item, list }: Mention): readonly Fix[] {
  const edit = removeFromList(declaration, list, item);
  return edit ? [{ title: `Remove ${code}`, preferred: true, edits: [edit] }] : [];
}
