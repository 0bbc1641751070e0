/** Writes a few random settings into the blocks of a design, as far as its release and its elements allow them. */
import fc from 'fast-check';
import { blockSchema } from '../../src/language/schema/schema';
import type { Block } from '../../src/language/tree';
import { blocksIn } from '../support/blocks';
import { otherSettings, usualSettings, type Setting } from './settings';

function someOf(settings: readonly Setting[], maxLength: number) {
  // `every`: 2 is every second block that can have the setting.
  const choice = fc.record({ setting: fc.noBias(fc.constantFrom(...settings)), every: fc.constantFrom(1, 2, 3) });
  return fc.array(choice, { maxLength });
}

/** The choices for one design. */
export const anySettings = fc.tuple(someOf(usualSettings, 3), someOf(otherSettings, 8)).map((lists) => lists.flat());

type SettingChoices = typeof anySettings extends fc.Arbitrary<infer T> ? T : never;

/** A block must not have one of the attributes yet, and the release must have them all. */
function canHave({ block, added }: { block: Block; added: string }, setting: Setting, version: string): boolean {
  return [...setting.text.matchAll(/(\w+) = (\S+)/g)].every(([, name = '', value = '']) => {
    const schema = blockSchema(block.keyword.text)?.attributes[name];
    const isStated =
      added.includes(` ${name} =`) || block.items.some((item) => item.kind === 'attribute' && item.name.text === name);
    return !isStated && version >= (schema?.valuesSince?.[value] ?? schema?.since ?? version);
  });
}

/** Names begin with a capital letter, and are not in quotation marks. */
function hasNamesOf(setting: Setting, design: string): boolean {
  const names = setting.text.match(/(?<=[ [])[A-Z]\w+/g) ?? [];
  return names.every((name) => design.includes(name));
}

/** Returns a design with the settings at the end of their blocks. */
export function withSettings(design: string, choices: SettingChoices, version: string): string {
  const all = blocksIn(design).map(({ block, offset }) => ({
    block,
    end: offset + block.span.end,
    text: design.slice(offset + block.span.start, offset + block.span.end),
    added: '',
  }));
  for (const { setting, every } of choices.filter((choice) => hasNamesOf(choice.setting, design))) {
    const chosen = all.filter(({ text }) => setting.blocks.test(text)).filter((_, at) => at % every === 0);
    for (const target of chosen) if (canHave(target, setting, version)) target.added += ` ${setting.text} `;
  }
  return all
    .filter(({ added }) => added !== '')
    .sort((first, second) => second.end - first.end)
    .reduce((text, { block, end, added }) => {
      const opened = block.body ? text.slice(0, end - 1) : `${text.slice(0, end)} {`;
      return `${opened}${added}}${text.slice(end)}`;
    }, design);
}
