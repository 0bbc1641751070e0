/** The connection of the panel to the extension. */

import type { About, FromPanel, PanelState, Posted, ToPanel } from '../../src/protocol/diagram-panel';
import { isRecord, isTexts, parsePanelState } from '../../src/protocol/parse';
import { connectWebview } from '../shared/host';

export type Send = (message: FromPanel) => void;

/** The state that the page keeps while it is hidden, and over a restart. */
export interface Saved extends PanelState {
  readonly unfolded: readonly string[];
}

export interface Host {
  readonly send: Send;
  readonly listen: (receive: (message: ToPanel) => void) => void;
  readonly saved: Saved | undefined;
  readonly save: (state: Saved) => void;
}

function parseSaved(value: unknown): Saved | undefined {
  const state = parsePanelState(value);
  const unfolded = isRecord(value) ? value['unfolded'] : undefined;
  return state && { ...state, unfolded: isTexts(unfolded) ? unfolded : [] };
}

/** Can only be called once, because VS Code provides its interface only once. */
export function connectHost(): Host {
  const page = connectWebview<ToPanel, Posted>();
  let about: About = { version: null, run: null };
  /** The element that had the focus when the user asked for a step. */
  let focused: Element | null = null;
  page.listen((message) => {
    if (message.type === 'diagram') about = { version: message.version, run: message.moment?.run ?? null };
    // After each step, the debugger moves the focus to the editor.
    if (message.type !== 'keyboard' || !focused || document.hasFocus()) return;
    window.focus();
    if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
  });
  return {
    send: (message) => {
      if (['goToStep', 'session', 'simulate'].includes(message.type))
        focused = document.hasFocus() ? document.activeElement : null;
      page.send({ about, message });
    },
    listen: (receive) => page.listen(receive),
    saved: parseSaved(page.kept),
    save: (state) => page.keep(state),
  };
}
