/** The menu with the further actions of a page. */

import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { Icon } from './icons';

const directions: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 };

/** The "…" button with further actions. Escape closes its menu, and so does moving the focus elsewhere. */
export function Menu({ items }: { readonly items: readonly (readonly [label: string, run: () => void])[] }): VNode {
  const [isOpen, setOpen] = useState(false);
  const root = useRef<HTMLDivElement>(null);
  const entries = (): HTMLElement[] => [...(root.current?.querySelectorAll<HTMLElement>('[role=menuitem]') ?? [])];
  useEffect(() => {
    if (isOpen) entries()[0]?.focus();
  }, [isOpen]);
  const close = (): void => {
    setOpen(false);
    root.current?.querySelector('button')?.focus();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Escape') close();
    const by = directions[event.key];
    if (by === undefined) return;
    const all = entries();
    all.at((all.findIndex((entry) => entry === document.activeElement) + by) % all.length)?.focus();
    event.preventDefault();
  };
  const onFocusOut = ({ relatedTarget }: FocusEvent): void => {
    if (!(relatedTarget instanceof Node && root.current?.contains(relatedTarget))) setOpen(false);
  };
  return (
    <div class="menu" ref={root} onKeyDown={onKeyDown} onFocusOut={onFocusOut}>
      <button
        type="button"
        title="More actions"
        aria-label="More actions"
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        <Icon name="more" />
      </button>
      {isOpen && (
        <div role="menu" aria-label="More actions" onClick={close}>
          {items.map(([label, run]) => (
            <button key={label} type="button" role="menuitem" onClick={run}>
              {label}
            </button>
          ))}
        </div>
      )}
    </div>
  );
}
