/** Parts that explanations, events and the result have in common. */

import type { ComponentChildren, VNode } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import type { CandidateRow, ExpectationRow } from '../../src/protocol/common';
import type { EventDetails } from '../../src/protocol/timeline';
import type { SendFromPanel } from '../diagram/host';
import { LinkButton } from '../shared/controls';
import { Icon } from '../shared/icons';
import { StateGlyph } from '../shared/drawing';

interface DisclosureProps {
  readonly title: string;
  readonly note?: string;
  /** Whether it is open until the user decides otherwise. */
  readonly isOpen: boolean;
  readonly children: ComponentChildren;
}

/** The contents exist only while it is open, because they may request data. */
export function Disclosure({ title, note, isOpen, children }: DisclosureProps): VNode {
  const [open, setOpen] = useState(isOpen);
  useLayoutEffect(() => setOpen(isOpen), [isOpen]);
  return (
    <div class="disclosure">
      <button type="button" aria-expanded={open} onClick={() => setOpen(!open)}>
        <Icon name={open ? 'down' : 'right'} />
        <span>{title}</span>
        <span class="when">{note}</span>
      </button>
      {open && children}
    </div>
  );
}

/** Nodes that are listed before the user asks for all. */
const maxCandidates = 4;

function Candidate({ node, chosen, rule, free, needs }: CandidateRow): VNode {
  const isRejected = rule.startsWith('rejected');
  return (
    <tr class={chosen ? 'chosen' : isRejected ? 'rejected' : undefined}>
      <th scope="row">
        <span class="with-icon">
          <Icon name={chosen ? 'check' : isRejected ? 'close' : 'minus'} size={14} />
          {node}
        </span>
      </th>
      <td>{chosen && needs !== null ? `${rule}: fits ${needs}` : rule.replace(/^rejected: /, '')}</td>
      <td class="when">{free !== null && `${free} free`}</td>
    </tr>
  );
}

/** The nodes of a decision: the chosen one, those that could have been chosen, and the rejected ones. */
export function CandidateList({ candidates }: { readonly candidates: readonly CandidateRow[] }): VNode {
  const [showsAll, setShowsAll] = useState(false);
  const shown = showsAll || candidates.length <= maxCandidates ? candidates : candidates.slice(0, maxCandidates - 1);
  return (
    <div class="candidates">
      <table>
        <tbody>
          {shown.map((candidate) => (
            <Candidate key={candidate.node} {...candidate} />
          ))}
        </tbody>
      </table>
      {shown.length < candidates.length && (
        <LinkButton onClick={() => setShowsAll(true)}>{`Show All ${candidates.length} Nodes`}</LinkButton>
      )}
    </div>
  );
}

const expectationStates: Readonly<Record<ExpectationRow['state'], string>> = {
  open: 'offline',
  passed: 'online',
  failed: 'failed',
};

export function Expectations({
  rows,
  send,
}: {
  readonly rows: readonly ExpectationRow[];
  readonly send: SendFromPanel;
}): VNode {
  return (
    <ul class="rows expectations">
      {rows.map(({ text, state, detail, place }, index) => (
        <li key={index}>
          <button type="button" disabled={place === null} onClick={() => place && send({ type: 'place', ...place })}>
            <StateGlyph state={expectationStates[state]} />
            <span>{text}</span>
            <span class="quiet">{detail === '' ? state : `${state}, ${detail}`}</span>
          </button>
        </li>
      ))}
    </ul>
  );
}

/** Assumptions of the simulation, each with a link to its section of the manual. */
export function Assumptions({
  assumed,
  send,
}: {
  readonly assumed: EventDetails['assumed'];
  readonly send: SendFromPanel;
}): VNode {
  return (
    <>
      {assumed.map(({ text, page }) => (
        <p key={text} class="quiet">
          {text} <LinkButton onClick={() => send({ type: 'manual', page })}>Manual</LinkButton>
        </p>
      ))}
    </>
  );
}
