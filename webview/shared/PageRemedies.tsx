/** The section *What would help* of a planning page. It searches while it is mounted, so mount it again for a new verdict. */
import { createContext, type VNode } from 'preact';
import { useContext, useLayoutEffect, useState } from 'preact/hooks';
import type { FromRemedies, RemedyList, RemedyQuestion } from '../../src/protocol/remedies';
import { LinkButton } from './controls';
import { RemedyRows } from './Remedies';

export interface RemedySearches {
  readonly send: (message: FromRemedies) => void;
  /** By the number of the search. */
  readonly lists: Readonly<Record<number, RemedyList>>;
}

/** The planning tab provides it. */
export const RemediesHost = createContext<RemedySearches | undefined>(undefined);

const nothingYet: RemedyList = { remedies: [], state: 'working', note: '' };

/** Begins with the time, because a reloaded page can still get the answers to its earlier searches. */
let lastSearch = Date.now();

function nextSearch(): number {
  return (lastSearch += 1);
}

export function PageRemedies({ question }: { readonly question: RemedyQuestion }): VNode {
  const host = useContext(RemediesHost);
  const [search, setSearch] = useState(nextSearch);
  const { remedies, state, note } = host?.lists[search] ?? nothingYet;
  const { page } = question;
  const stop = (): void => host?.send({ type: 'stopRemedies', page });
  useLayoutEffect(() => {
    host?.send({ type: 'findRemedies', search, question });
    return stop;
  }, [search]);
  return (
    <section class="page-remedies" aria-label="What would help">
      <h3>What would help</h3>
      <RemedyRows
        remedies={remedies}
        onShow={({ title }) => host?.send({ type: 'showRemedy', page, title })}
        onApply={({ title }) => host?.send({ type: 'applyRemedy', page, title })}
      />
      <p class="quiet" aria-live="polite">
        {state === 'working' && (
          <>
            Trying changes… <LinkButton onClick={stop}>Cancel</LinkButton>
          </>
        )}
        {state === 'stopped' && <LinkButton onClick={() => setSearch(nextSearch())}>Try Changes Again</LinkButton>}
        {state === 'done' && remedies.length === 0 && note}
      </p>
    </section>
  );
}
