/** Lists of single events, and the causes and changes of the current one. */

import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { formatDuration } from '../../src/diagram/labels';
import type { EventDetails, EventLink } from '../../src/protocol/timeline';
import type { SendFromPanel } from '../diagram/host';
import type { RunState } from '../diagram/state';
import { FilterField, LinkButton } from '../shared/controls';
import { Icon } from '../shared/icons';
import { Assumptions, CandidateList, Disclosure, Expectations } from './parts';
import { StateGlyph } from '../shared/drawing';

/** Events that are listed at once. */
const pageSize = 100;

interface RunProps {
  readonly run: RunState;
  readonly send: SendFromPanel;
}

function Links({
  title,
  links,
  send,
}: {
  readonly title: string;
  readonly links: readonly EventLink[];
  readonly send: SendFromPanel;
}): VNode | null {
  if (links.length === 0) return null;
  return (
    <>
      <h2>{title}</h2>
      <ol>
        {links.map(({ id, time_ms, text }) => (
          <li key={id}>
            <LinkButton onClick={() => send({ type: 'goToStep', step: id })}>{text}</LinkButton>{' '}
            <span class="when">{formatDuration(time_ms)}</span>
          </li>
        ))}
      </ol>
    </>
  );
}

function Changes({ changes, changeCount }: EventDetails): VNode | null {
  if (changes.length === 0) return null;
  return (
    <>
      <h2>Changes</h2>
      <ul>
        {changes.map(({ name, before, after }) => (
          <li key={name}>{`${name}: ${before} → ${after}`}</li>
        ))}
        {changeCount > changes.length && <li>{`and ${changeCount - changes.length} more`}</li>}
      </ul>
    </>
  );
}

function CurrentEvent({ run: { currentStep, details }, send }: RunProps): VNode | null {
  useEffect(() => send({ type: 'event', step: currentStep.step }), [currentStep.run, currentStep.step]);
  if (details?.step !== currentStep.step) return null;
  const { question, candidates, checks, chain, consequences, consequenceCount, facts, expectations } = details;
  return (
    <div class="event-details">
      {candidates.length > 0 && (
        <>
          <p>{question?.sentence}</p>
          <CandidateList candidates={candidates} />
          <p class="quiet">{checks.join(' · ')}</p>
        </>
      )}
      <Links title="Because" links={chain.slice(1)} send={send} />
      <Links
        title={consequenceCount > consequences.length ? `Leads to ${consequenceCount} events` : 'Leads to'}
        links={consequences}
        send={send}
      />
      <Changes {...details} />
      {facts.length > 0 && <p class="quiet">{facts.map(([name, value]) => `${name}: ${value}`).join(' · ')}</p>}
      <Assumptions assumed={details.assumed} send={send} />
      {expectations.length > 0 && <Expectations rows={expectations} send={send} />}
    </div>
  );
}

interface EventListProps extends RunProps {
  /** Only events that contain these words are listed. */
  readonly words: string;
  /** The part of that list to show. */
  readonly first: number;
  readonly count: number;
  /** Whether the list scrolls to the current event. */
  readonly follows: boolean;
}

/** Shows one page of the events at a time. */
export function EventList({ run, words, first, count, follows, send }: EventListProps): VNode {
  const { step, run: id } = run.currentStep;
  const list = useRef<HTMLOListElement>(null);
  const own = follows && words === '' ? Math.floor(Math.max(0, step - 1 - first) / pageSize) * pageSize : 0;
  const [offset, setOffset] = useState(own);
  useLayoutEffect(() => setOffset(own), [own, words]);
  const wanted = { words, first: first + offset, count: Math.min(pageSize, count - offset) };
  useEffect(() => send({ type: 'events', ...wanted }), [id, words, wanted.first, wanted.count]);
  const page = run.page?.words === words && run.page.first === wanted.first ? run.page : undefined;
  useLayoutEffect(() => {
    const row = list.current?.querySelector<HTMLElement>('[aria-current]');
    if (!follows || !list.current || !row) return;
    // `scrollIntoView` would also scroll the diagram out of view.
    const { scrollTop, clientHeight } = list.current;
    list.current.scrollTop = Math.min(
      row.offsetTop,
      Math.max(scrollTop, row.offsetTop + row.offsetHeight - clientHeight),
    );
  }, [step, page]);
  const total = Math.min(count, (page?.total ?? 0) - first);
  return (
    <>
      <ol class="events" ref={list} aria-label="Events">
        {page?.rows.slice(0, wanted.count).map((event) => (
          <li key={event.id} class={event.id > step ? 'later' : undefined}>
            <button
              type="button"
              aria-current={event.id === step ? 'step' : undefined}
              onClick={() => send({ type: 'goToStep', step: event.id })}
            >
              {event.action ? <Icon name="inject" size={14} /> : <StateGlyph state={event.state ?? undefined} />}
              <span class="text">{event.text}</span>
              <span class="when">{formatDuration(event.time_ms)}</span>
            </button>
          </li>
        ))}
        {page?.total === 0 && <li class="quiet">{`No event contains “${words}”.`}</li>}
      </ol>
      {total > pageSize && (
        <div class="actions">
          <span class="quiet">{`${offset + 1} to ${Math.min(total, offset + pageSize)} of ${total}`}</span>
          {offset > 0 && <LinkButton onClick={() => setOffset(offset - pageSize)}>Earlier</LinkButton>}
          {offset + pageSize < total && <LinkButton onClick={() => setOffset(offset + pageSize)}>Later</LinkButton>}
        </div>
      )}
      {step > 0 && (
        <Disclosure title="Causes and changes of the current event" isOpen={false}>
          <CurrentEvent run={run} send={send} />
        </Disclosure>
      )}
    </>
  );
}

/** Lists all events of a run, with a filter. */
export function AllEvents({ run, send }: RunProps): VNode {
  const [words, setWords] = useState('');
  return (
    <div class="explanation all-events">
      <FilterField value={words} placeholder="Filter events" onInput={setWords} icon={<Icon name="find" size={14} />} />
      <EventList run={run} words={words.trim()} first={0} count={run.currentStep.steps} follows send={send} />
    </div>
  );
}
