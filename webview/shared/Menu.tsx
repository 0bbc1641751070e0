/** The menu with the further actions of a page. */

import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { Icon, type IconName } from './icons';
import './menu.css';

const directions: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 };

export type MenuItem = readonly [label: string, run: () => void];

interface MenuProps {
  readonly items: readonly MenuItem[];
  readonly title?: string;
  readonly icon?: IconName;
}

/** The "…" button with further actions. Escape closes its menu, and so does moving the focus elsewhere. */
export function Menu({ items, title = 'More actions', icon = 'more' }: MenuProps): VNode {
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
    if (event.key === 'Escape' && isOpen) {
      event.preventDefault();
      close();
    }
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
        title={title}
        aria-label={title}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        <Icon name={icon} />
      </button>
      {isOpen && (
        <div role="menu" aria-label={title} onClick={close}>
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
