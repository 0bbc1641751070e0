/** The tabs in the head of a page. */
import type { VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Menu } from './Menu';
import './tabs.css';

interface TabsProps<Name extends string> {
  /** The accessible name of the list. */
  readonly label: string;
  readonly tabs: readonly (readonly [name: Name, label: string])[];
  readonly selected: Name;
  readonly onSelect: (name: Name) => void;
}

/** In px. */
const menuWidth = 26;

/** Returns the positions of the last tabs, as many as do not fit. The selected tab always stays. */
function overflowing(widths: readonly number[], selected: number, available: number): readonly number[] {
  let needed = widths.reduce((sum, width) => sum + width, 0);
  if (needed <= available + 1) return [];
  const positions: number[] = [];
  for (const [position, width] of [...widths.entries()].reverse()) {
    if (position === selected || needed + menuWidth <= available) continue;
    positions.push(position);
    needed -= width;
  }
  return positions;
}

/** Switches between the views of a page. Tabs that do not fit are in a menu. */
export function Tabs<Name extends string>({ label, tabs, selected, onSelect }: TabsProps<Name>): VNode {
  const bar = useRef<HTMLElement>(null);
  const [inMenu, setInMenu] = useState<readonly number[]>([]);
  const current = tabs.findIndex(([name]) => name === selected);
  useLayoutEffect(() => {
    const nav = bar.current;
    if (!nav) return undefined;
    const buttons = [...nav.querySelectorAll('[data-label]')];
    const widthOf = (element: Element): number => element.getBoundingClientRect().width;
    const observer = new ResizeObserver(() => setInMenu(overflowing(buttons.map(widthOf), current, widthOf(nav))));
    for (const element of [nav, ...buttons]) observer.observe(element);
    return () => observer.disconnect();
  }, [tabs, current]);
  const items = tabs
    .filter((_, position) => inMenu.includes(position))
    .map(([name, text]) => [text, () => onSelect(name)] as const);
  return (
    <nav ref={bar} class="tabs" aria-label={label}>
      {tabs.map(([name, text], position) => (
        <button
          key={name}
          type="button"
          class={inMenu.includes(position) ? 'in-menu' : undefined}
          data-label={text}
          aria-current={name === selected ? 'page' : undefined}
          onClick={() => onSelect(name)}
        >
          {text}
        </button>
      ))}
      {items.length > 0 && <Menu title="More tabs" icon="down" items={items} />}
    </nav>
  );
}
