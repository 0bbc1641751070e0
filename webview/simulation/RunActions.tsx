/** The actions of a run, below its title. Each can get another time or be removed. */

import type { VNode } from 'preact';
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { ActionRow, RefusedChange } from '../../src/protocol/timeline';
import type { SendFromPanel } from '../diagram/host';
import type { RunState } from '../diagram/state';
import { textMenu } from '../diagram/Toolbar';
import { LinkButton } from '../shared/controls';
import { KindIcon } from '../shared/drawing';
import { Icon } from '../shared/icons';

/** Actions that are listed at first, and with each request for more. */
const pageSize = 100;

/** What the user has typed, until the run has that time. */
interface Draft {
  readonly time: string;
  readonly isSent: boolean;
  readonly refusal?: string;
}

interface ActionProps {
  readonly action: ActionRow;
  readonly isOnly: boolean;
  readonly refused: RefusedChange | undefined;
  readonly send: SendFromPanel;
}

function Action({ action, isOnly, refused, send }: ActionProps): VNode {
  const { id, time, kind, text } = action;
  const [draft, setDraft] = useState<Draft>();
  const messageId = useId();
  const refusedEarlier = useRef(refused);
  useLayoutEffect(() => setDraft((own) => (own?.isSent ? undefined : own)), [action]);
  useLayoutEffect(() => {
    if (refused?.id !== id || refused === refusedEarlier.current) return;
    setDraft({ time: refused.time ?? time, isSent: false, refusal: refused.reason });
  }, [refused]);
  const commit = (): void => {
    if (!draft || draft.isSent) return;
    setDraft(draft.time === time ? undefined : { ...draft, isSent: true });
    if (draft.time !== time) send({ type: 'changeAction', id, time: draft.time });
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Enter') commit();
    if (event.key !== 'Escape' || !draft) return;
    setDraft(undefined);
    event.stopPropagation();
  };
  const remove = ({ detail: clicks }: MouseEvent): void => {
    // The second click of a double click would hit the row that has moved up.
    if (clicks < 2) send(isOnly ? { type: 'session', action: 'stop' } : { type: 'changeAction', id, time: null });
  };
  const removal = `Remove “${text}”${isOnly ? ' and end the simulation' : ` at ${time}`}`;
  const refusal = draft?.refusal;
  return (
    <li>
      <input
        type="text"
        value={draft?.time ?? time}
        maxLength={64}
        spellcheck={false}
        aria-label={`Time of “${text}”`}
        aria-invalid={refusal !== undefined}
        aria-describedby={refusal && messageId}
        data-vscode-context={textMenu}
        onInput={({ currentTarget }) => setDraft({ time: currentTarget.value, isSent: false })}
        onKeyDown={onKeyDown}
        onBlur={commit}
      />
      <KindIcon kind={kind} />
      <span>{text}</span>
      <button
        type="button"
        title={removal}
        aria-label={removal}
        // Leaving a field could reorder the rows before the click ends.
        onMouseDown={(event) => event.preventDefault()}
        onClick={remove}
      >
        <Icon name="close" />
      </button>
      {refusal !== undefined && (
        <p id={messageId} role="alert">
          {refusal}
        </p>
      )}
    </li>
  );
}

type KeyedRow = readonly [key: number, action: ActionRow];

/** Gives each action the key of its earlier row, also after its time has changed. */
function withKeys(actions: readonly ActionRow[], earlier: readonly KeyedRow[]): readonly KeyedRow[] {
  const free = [...earlier];
  let last = Math.max(0, ...free.map(([key]) => key));
  const take = (isSame: (one: ActionRow) => boolean): number | undefined => {
    const index = free.findIndex(([, one]) => isSame(one));
    return index < 0 ? undefined : free.splice(index, 1)[0]?.[0];
  };
  const unchanged = actions.map(({ id }) => take((one) => one.id === id));
  return actions.map((action, index) => [
    unchanged[index] ?? take(({ text }) => text === action.text) ?? (last += 1),
    action,
  ]);
}

interface RunActionsProps {
  readonly run: RunState;
  readonly onClose: () => void;
  readonly send: SendFromPanel;
}

/** The list takes the focus when it opens. Escape returns it to the title. */
export function RunActions({ run, onClose, send }: RunActionsProps): VNode {
  const { actions = [], hasExpectations } = run.view ?? run.earlierView ?? {};
  const [count, setCount] = useState(pageSize);
  const list = useRef<HTMLOListElement>(null);
  const rows = useRef<readonly KeyedRow[]>([]);
  rows.current = withKeys(actions.slice(0, count), rows.current);
  const focusField = (index: number): void => list.current?.children[index]?.querySelector('input')?.focus();
  useLayoutEffect(() => focusField(0), []);
  // The browser drops the focus if its row is moved or removed.
  const focused = document.hasFocus() ? document.activeElement : null;
  const focusedRow = [...(list.current?.children ?? [])].findIndex((row) => row.contains(focused));
  useLayoutEffect(() => {
    if (focusedRow < 0) return;
    if (focused instanceof HTMLElement && focused.isConnected) focused.focus();
    else focusField(Math.min(focusedRow, actions.length - 1));
  }, [actions]);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return;
    event.preventDefault();
    document.querySelector<HTMLElement>('.run-title')?.focus();
    onClose();
  };
  return (
    <section class="run-actions" aria-label="Actions of the run" onKeyDown={onKeyDown}>
      <ol ref={list}>
        {rows.current.map(([key, action]) => (
          <Action key={key} action={action} isOnly={actions.length === 1} refused={run.refusedChange} send={send} />
        ))}
      </ol>
      {hasExpectations && (
        <p class="quiet">If you change an action of the scenario, its expectations are not checked.</p>
      )}
      <div class="actions">
        {actions.length > count && (
          <LinkButton onClick={() => setCount(count + pageSize)}>Show More Actions</LinkButton>
        )}
        <LinkButton onClick={() => send({ type: 'session', action: 'injectFault' })}>Inject Failure…</LinkButton>
        <LinkButton onClick={() => send({ type: 'addScenario' })}>Add Scenario</LinkButton>
      </div>
    </section>
  );
}
