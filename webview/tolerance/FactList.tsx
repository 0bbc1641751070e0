/** The view *Single Points*: a verdict, and the list that it follows from. */
import type { VNode } from 'preact';
import type { ToleranceFact, ToleranceList } from '../../src/protocol/tolerance';
import { Assumptions, FixButton } from '../shared/Assumptions';
import { LinkButton } from '../shared/controls';
import { VerdictLine } from '../shared/parts';
import { FailingKinds, OptionsFold, type TableProps } from './Options';

/** Entries that show their causes at first. */
const maxOpen = 3;

interface FactProps extends Pick<TableProps, 'send'> {
  readonly fact: ToleranceFact;
  readonly isOpen: boolean;
}

function Fact({ fact: { name, text, causes, cell, fix }, isOpen, send }: FactProps): VNode {
  return (
    <details open={isOpen}>
      <summary>
        <b>{name}</b>
        <span>{text}</span>
      </summary>
      <ul>
        {causes.map((cause) => (
          <li key={cause}>{cause}</li>
        ))}
        {(cell ?? fix) && (
          <li class="fact-actions">
            {cell && <LinkButton onClick={() => send({ type: 'simulate', ...cell })}>Step Through</LinkButton>}
            {fix && <FixButton fix={fix} />}
          </li>
        )}
      </ul>
    </details>
  );
}

/** Each entry of the list can be opened to see its causes. */
export function FactList({ list, table, send }: TableProps & { readonly list: ToleranceList }): VNode {
  return (
    <main>
      <div class="sheet narrow">
        <VerdictLine verdict={list.verdict} />
        <Assumptions assumptions={list.assumptions} />
        <OptionsFold title="Options" table={table}>
          <FailingKinds table={table} send={send} />
        </OptionsFold>
        <div class="facts">
          {list.facts.map((fact, index) => (
            <Fact key={`${index} ${fact.name}`} fact={fact} isOpen={index < maxOpen} send={send} />
          ))}
        </div>
        {list.notes.map((note) => (
          <p key={note} class="quiet">
            {note}
          </p>
        ))}
      </div>
    </main>
  );
}
