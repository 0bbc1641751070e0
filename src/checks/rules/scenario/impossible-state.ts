/** The rule `scenario/impossible-state`, explained in docs/rules/scenario/impossible-state.md. */

import { subjectKinds } from '../../../language/schema/actions';
import { stateWordFor } from '../../intended/expectation';
import { elementsIn } from '../../queries/elements';
import { spellingOf } from '../../queries/names';
import type { DeclarationRule, Found } from '../../rule';

/** Finds expectations of a state that only other kinds of elements have, such as a role that is `up`. */
export const impossibleState: DeclarationRule = {
  code: 'scenario/impossible-state',
  severity: 'warning',
  about: ['scenario'],
  check: (bound, design) =>
    elementsIn(bound, 'scenario').flatMap(({ statements, declaration }) =>
      statements.flatMap((statement): readonly Found[] => {
        if (statement.kind !== 'expect' || statement.term?.kind !== 'state') return [];
        const { subject, state } = statement.term;
        const place = { declaration, span: state.span };
        const ref = { name: subject.name.text, key: subject.name.text.toLowerCase(), place };
        const kind = subjectKinds
          .filter((one) => one === (subject.kind?.text ?? one))
          .find((one) => spellingOf(design, { ref, namespaces: [one], attribute: undefined }) !== undefined);
        const meant = stateWordFor(kind, state.text);
        if (meant === state.text) return [];
        return [
          {
            message: `${ref.name} never has the state ${state.text}: did you mean ${meant}?`,
            place,
            fixes: [{ title: `Change to ${meant}`, preferred: true, edits: [{ place, newText: meant }] }],
          },
        ];
      }),
    ),
};
