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
        if (statement.kind !== 'expect' || (statement.term?.kind !== 'state' && statement.term?.kind !== 'owned'))
          return [];
        const { term } = statement;
        const { subject } = term;
        const [state, node] = term.kind === 'state' ? [term.state, term.on] : [undefined, term.by];
        const place = { declaration, span: (state ?? subject.name).span };
        const ref = { name: subject.name.text, key: subject.name.text.toLowerCase(), place };
        const kind = subjectKinds
          .filter((one) => one === (subject.kind?.text ?? one))
          .find((one) => spellingOf(design, { ref, namespaces: [one], attribute: undefined }) !== undefined);
        if (kind === 'application' && node) {
          const message = `Application ${ref.name} is on no node. Expect this of one of its roles.`;
          return [{ message, place: { declaration, span: node.span } }];
        }
        if (!state) return [];
        const meant = stateWordFor(kind, state.text);
        if (meant === state.text) return [];
        return [
          {
            message: `${ref.name} never has the state ${state.text}: did you mean ${meant}?`,
            place,
            fixes: [
              {
                title: `Change to ${meant}`,
                preferred: kind !== 'application' || !/pending|partial/.test(state.text),
                edits: [{ place, newText: meant }],
              },
            ],
          },
        ];
      }),
    ),
};
