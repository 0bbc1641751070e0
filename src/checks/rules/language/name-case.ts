/** The rule `language/name-case`, explained in docs/rules/language/name-case.md. */

import { isBareName, writeName, writeString } from '../../../language/tokens';
import { ofEach } from '../../../util/arrays';
import { resolveReference, nameIndexOf, referencesIn, spellingOf } from '../../queries/names';
import type { DeclarationRule } from '../../rule';

/** Finds references whose case differs from the declaration. They work but can confuse readers. */
export const nameCase: DeclarationRule = {
  code: 'language/name-case',
  severity: 'hint',
  check: (bound, design) =>
    ofEach(referencesIn(bound, design), (reference) => {
      const { ref } = reference;
      if (spellingOf(design, reference) === ref.name) return [];
      const meant = resolveReference(nameIndexOf(design), reference);
      if (!meant || meant.name === ref.name) return [];
      const { declaration, span } = ref.place;
      const quoted = declaration.text[span.start] === '"' || !isBareName(meant.name);
      const newText = quoted ? writeString(meant.name) : writeName(meant.name);
      return [
        {
          message: `${ref.name} is declared as ${meant.name}.`,
          place: ref.place,
          related: [{ place: meant.place, message: `${meant.name} is declared here.` }],
          fixes: [{ title: `Change to ${meant.name}`, preferred: true, edits: [{ place: ref.place, newText }] }],
        },
      ];
    }),
};
