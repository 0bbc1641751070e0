/** The rule `scenario/impossible-state`, explained in docs/rules/scenario/impossible-state.md. */

import { labelOfKind } from '../../../model/kinds';
import { capitalised, formatList } from '../../../util/text';
import { stateWordsFor, wordsForUp, type SubjectKind } from '../../intended/expectation';
import { statementFixes } from '../../intended/statements';
import { elementsIn } from '../../queries/elements';
import type { DeclarationRule, Found } from '../../rule';
import { kindOfSubject } from './steps';

/** The kinds that have no owner, with their parts that have one. */
const partsOnNodes: Partial<Record<SubjectKind, string>> = {
  application: 'roles',
  guest_cluster: 'roles',
  nlb_cluster: 'hosts',
};

/** Finds expectations of a state that only other kinds of elements have, such as a role that is `up`. */
export const impossibleState: DeclarationRule = {
  code: 'scenario/impossible-state',
  severity: 'warning',
  about: ['scenario'],
  check: (bound, design) =>
    elementsIn(bound, 'scenario').flatMap(({ statements, declaration, block }) =>
      statements.flatMap((statement): readonly Found[] => {
        if (statement.kind !== 'expect' || (statement.term?.kind !== 'state' && statement.term?.kind !== 'owned'))
          return [];
        const { term } = statement;
        const { subject } = term;
        const [state, node] = term.kind === 'state' ? [term.state, term.on?.name] : [undefined, term.by];
        const place = { declaration, span: (state ?? subject.name).span };
        const kind = kindOfSubject(design.cluster, subject);
        const parts = kind && partsOnNodes[kind];
        if (parts && node) {
          const message = `${capitalised(labelOfKind(kind))} ${subject.name.text} is on no node. Expect this of one of its ${parts}.`;
          return [{ message, place: { declaration, span: node.span } }];
        }
        if (!state) return [];
        const meant = stateWordsFor(kind, state.text);
        if (meant.includes(state.text)) return [];
        const isCertain = meant.length === 1 && (kind !== 'application' || !/pending|partial/.test(state.text));
        const renamings = meant.map((word) => ({
          title: `Change to ${word}`,
          preferred: isCertain,
          edits: [{ place, newText: word }],
        }));
        // Whoever writes `up always` means the whole scenario.
        const isNeverDown = statement.time?.kind === 'always' && !node && wordsForUp.has(state.text);
        return [
          {
            message: `${subject.name.text} never has the state ${state.text}: did you mean ${formatList(meant, 'or')}?`,
            place,
            fixes: isNeverDown ? (statementFixes(design.cluster, declaration, block).get(statement) ?? []) : renamings,
          },
        ];
      }),
    ),
};
