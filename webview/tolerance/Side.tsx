import type { VNode } from 'preact';
import type { FailingKind, FromTolerancePage, ToleranceFact, ToleranceTable } from '../../src/protocol/tolerance';
import { Links } from '../shared/Grid';
import { Button, FilterField, LinkButton, ToolButton } from '../shared/controls';
import { Icon } from '../shared/icons';
import type { ToleranceShown } from './state';

interface SideProps {
  readonly state: ToleranceShown;
  readonly table: ToleranceTable;
  readonly send: Send;
}

/** Explains the selected cell. */
function Selected({ state, send }: Omit<SideProps, 'table'>): VNode {
  const { selected, details } = state;
  if (!selected) {
    return (
      <section class="box" aria-label="Selected cell">
        <p class="quiet">Select a cell to see the reason, step through the failure, or save it as a scenario.</p>
      </section>
    );
  }
  const known = details?.row === selected.row && details.column === selected.column ? details.details : undefined;
  return (
    <section class="box selected" aria-label="Selected cell" aria-live="polite">
      {known ? (
        <>
          <h2>{known.title}</h2>
          {known.sentences.map((sentence) => (
            <p key={sentence}>{sentence}</p>
          ))}
          <Links links={known.links} goTo={(place) => send({ type: 'place', ...place })} />
          <div class="buttons">
            {known.actions.length > 0 && (
              <Button primary title={known.actions.join(', ')} onClick={() => send({ type: 'simulate', ...selected })}>
                Step through
              </Button>
            )}
            <Button title="Add a scenario to the design" onClick={() => send({ type: 'save', ...selected })}>
              Save as scenario
            </Button>
          </div>
          {known.steps.length > 0 && (
            <ol class="outage" aria-label="Why so long">
              {known.steps.map(({ time, text }, index) => (
                <li key={index}>
                  <b>{time}</b> <span>{text}</span>
                </li>
              ))}
            </ol>
          )}
        </>
      ) : (
        <p class="quiet">Simulating…</p>
      )}
    </section>
  );
}

function Bar({ share }: Pick<ToleranceFact, 'share'>): VNode | null {
  if (share === null) return null;
  return (
    <span class="bar" aria-hidden="true">
      <span style={{ width: `${Math.round(share * 100)}%` }} />
    </span>
  );
}

/** Figures; each opens what causes it. */
function Facts({ facts }: { readonly facts: readonly ToleranceFact[] }): VNode {
  return (
    <div class="facts">
      {facts.map(({ name, text, share, causes }) => (
        <details key={name}>
          <summary title={`Why ${text}?`}>
            <b>{name}</b>
            <Bar share={share} />
            <span>{text}</span>
          </summary>
          <ul>
            {causes.map((cause) => (
              <li key={cause}>{cause}</li>
            ))}
            {causes.length === 0 && <li>No failure takes it down.</li>}
          </ul>
        </details>
      ))}
    </div>
  );
}

const maxFailures = 3;

/** The smallest combinations of failures that keep one service down. */
function SmallestSets({ state, table, send }: SideProps): VNode | null {
  const details = state.details?.details;
  if (!details) return null;
  const { service, sets } = details;
  const next = table.failures + 1;
  return (
    <section class="box">
      <h2>{`Smallest sets of failures that keep ${service} down`}</h2>
      {sets.length > 0 ? (
        <ul class="sets">
          {sets.map((set) => (
            <li key={set}>{set}</li>
          ))}
        </ul>
      ) : (
        <p class="quiet">{table.failures === 1 ? 'No single failure.' : `None of up to ${table.failures} failures.`}</p>
      )}
      {next <= maxFailures && !table.isWorking && (
        <LinkButton onClick={() => verifyAgain(table, send, next)}>{`Find sets of ${next}`}</LinkButton>
      )}
    </section>
  );
}

/** What there is to know beside the table. */
export function Side({ state, table, send }: SideProps): VNode {
  const { singlePoints, downtimes } = table;
  return (
    <aside class="side">
      <Selected state={state} send={send} />
      <section class="box">
        <h2>Single points of failure</h2>
        <Facts facts={singlePoints} />
        {singlePoints.length === 0 && <p class="quiet">{table.done < table.total ? 'None so far.' : 'None.'}</p>}
      </section>
      <SmallestSets state={state} table={table} send={send} />
      <section class="box">
        <h2>Expected downtime a year</h2>
        <Facts facts={downtimes.facts} />
        <p class="quiet">{downtimes.note}</p>
      </section>
    </aside>
  );
}

export type Send = (message: FromTolerancePage) => void;

const atOnce = [1, 2, 3];

/** The kinds that are simulated. */
function chosen({ kinds }: ToleranceTable): readonly FailingKind[] {
  return kinds.filter(({ isChosen }) => isChosen).map(({ kind }) => kind);
}

/** Simulates the current text again, with the same choice or another one. */
export function verifyAgain(table: ToleranceTable | undefined, send: Send, failures = table?.failures ?? 1): void {
  send({ type: 'verify', failures, kinds: table && chosen(table) });
}

interface ToolBarProps {
  readonly table: ToleranceTable | undefined;
  readonly words: string;
  readonly send: Send;
  readonly find: (words: string) => void;
}

/** What is simulated: how many failures at once, and of which kinds of elements. */
export function ToolBar({ table, words, send, find }: ToolBarProps): VNode {
  const toggle = (kind: FailingKind): void => {
    if (!table) return;
    const kinds = chosen(table);
    const next = kinds.includes(kind) ? kinds.filter((one) => one !== kind) : [...kinds, kind];
    send({ type: 'verify', failures: table.failures, kinds: next });
  };
  return (
    <div class="toolbar choices" role="toolbar" aria-label="Failure tolerance">
      <h1>{table ? `Failure tolerance of ${table.cluster}` : 'Failure tolerance'}</h1>
      <span class="space" />
      {table && (
        <>
          <span class="subtitle" id="at-once">
            Failures at once
          </span>
          <div class="views" role="group" aria-labelledby="at-once">
            {atOnce.map((count) => (
              <button
                key={count}
                type="button"
                aria-pressed={table.failures === count}
                onClick={() => verifyAgain(table, send, count)}
              >
                {count}
              </button>
            ))}
          </div>
          <div class="kinds" role="group" aria-label="What can fail">
            {table.kinds.map(({ kind, count, isChosen }) => (
              <button
                key={kind}
                type="button"
                class="chip"
                aria-pressed={isChosen}
                title={`${isChosen ? 'Leave out' : 'Include'} ${count.toLocaleString('en')} of kind ${kind}`}
                onClick={() => toggle(kind)}
              >
                {isChosen && <Icon name="check" size={12} />}
                {kind}
              </button>
            ))}
          </div>
          <FilterField value={words} placeholder="Find by name" onInput={find} icon={<Icon name="find" size={14} />} />
        </>
      )}
      {table?.isWorking === true ? (
        <ToolButton title="Stop the simulation" icon={<Icon name="stop" />} onClick={() => send({ type: 'stop' })}>
          Stop
        </ToolButton>
      ) : (
        <ToolButton
          title="Simulate the failures of the current design"
          icon={<Icon name="again" />}
          onClick={() => verifyAgain(table, send)}
        >
          Verify again
        </ToolButton>
      )}
    </div>
  );
}
