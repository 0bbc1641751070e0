/** The tabs in the head of a page. */
import type { VNode } from 'preact';
import './tabs.css';

interface TabsProps<Name extends string> {
  /** The accessible name of the list. */
  readonly label: string;
  readonly tabs: readonly (readonly [name: Name, label: string])[];
  readonly selected: Name;
  readonly onSelect: (name: Name) => void;
}

/** Switches between the views of a page. */
export function Tabs<Name extends string>({ label, tabs, selected, onSelect }: TabsProps<Name>): VNode {
  return (
    <nav class="tabs" aria-label={label}>
      {tabs.map(([name, text]) => (
        <button
          key={name}
          type="button"
          data-label={text}
          aria-current={name === selected ? 'page' : undefined}
          onClick={() => onSelect(name)}
        >
          {text}
        </button>
      ))}
    </nav>
  );
}
