/** The first rows of *Tolerance*: the single points of failure, each with its reason and what would help. */
import type { VNode } from 'preact';
import type { ToleranceFact } from '../../src/protocol/tolerance';
import { FixButton } from '../shared/Assumptions';
import { LinkButton } from '../shared/controls';
import { Fold } from '../shared/Fold';
import type { TableProps } from './Options';

/** Further rows are folded, so that the table of failures begins on the first screen. */
const maxRows = 4;

interface FactProps extends Pick<TableProps, 'send'> {
  readonly fact: ToleranceFact;
  readonly isOpen: boolean;
}

function Fact({ fact: { name, text, causes, cell, fixes }, isOpen, send }: FactProps): VNode {
  return (
    <details class="fact" open={isOpen}>
      <summary>
        <b>{name}</b>
        <span>{text}</span>
      </summary>
      <ul>
        {causes.map((cause) => (
          <li key={cause}>{cause}</li>
        ))}
        {(cell !== null || fixes.length > 0) && (
          <li class="fact-actions">
            {cell && <LinkButton onClick={() => send({ type: 'simulate', ...cell })}>Step Through</LinkButton>}
            {fixes.map((fix) => (
              <FixButton key={fix.action} fix={fix} />
            ))}
          </li>
        )}
      </ul>
    </details>
  );
}

/** The worst one that has a remedy is open. */
export function SinglePoints({ table, send }: TableProps): VNode | null {
  const { title, facts, note } = table.singlePoints;
  if (title === '') return null;
  const open = facts.find(({ fixes }) => fixes.length > 0);
  const rows = facts.map((fact, index) => (
    <Fact key={`${index} ${fact.name}`} fact={fact} isOpen={fact === open} send={send} />
  ));
  const shown = rows.length > maxRows ? maxRows - 1 : maxRows;
  return (
    <section class="facts" aria-label="Single points of failure">
      <h3>{title}</h3>
      {rows.slice(0, shown)}
      {rows.length > shown && (
        <Fold title={`${rows.length - shown} more`} count={note}>
          {rows.slice(shown)}
        </Fold>
      )}
    </section>
  );
}
