/** The keys that work anywhere in the panel: Ctrl+F, Ctrl+C and Escape. */

import { useLayoutEffect } from 'preact/hooks';
import { isShortcut } from '../shared/keys';
import type { SendFromPanel } from './host';
import { ownShape } from './scroll-targets';
import { elementOfShape } from './scrolling';
import { hasDrawer, type PanelAction, type PanelState } from './state';

type Act = (action: PanelAction) => void;

/** Goes back one level. After a search, the selected match gets the focus, so that Enter previews it. */
function goBack(state: PanelState, act: Act, send: SendFromPanel): void {
  const { search, diagram } = state;
  const selected = state.selected === undefined ? undefined : ownShape(diagram?.shapes ?? [], diagram?.selected);
  if (search !== undefined) {
    act({ type: 'search', search: undefined });
    if (selected) elementOfShape(selected.id)?.focus({ preventScroll: true });
  } else if (selected || hasDrawer(state)) act({ type: 'pick', id: undefined });
  else if (state.show !== undefined) act({ type: 'show', id: undefined });
  else send({ type: 'restoreWindow' });
}

/** A text field, selected text and an open menu keep their own keys. */
export function usePanelKeys(state: PanelState, act: Act, send: SendFromPanel, copyPicture: () => void): void {
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.defaultPrevented || event.repeat) return;
      const [target] = event.composedPath();
      const isField = target instanceof HTMLInputElement;
      if (isShortcut(event, 'f')) {
        event.preventDefault();
        act({ type: 'search', search: '' });
      } else if (isShortcut(event, 'c') && !isField && !getSelection()?.toString()) {
        event.preventDefault();
        copyPicture();
      } else if (event.key === 'Escape' && (!isField || target.closest('.search'))) goBack(state, act, send);
    };
    document.documentElement.addEventListener('keydown', onKeyDown);
    return () => document.documentElement.removeEventListener('keydown', onKeyDown);
  });
}
