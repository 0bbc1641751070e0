/** The row of controls: the views, the search, and what can be done with a design. */

import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Diagram, ViewName } from '../../src/protocol/diagram';
import { Menu, type MenuItem } from '../shared/Menu';
import { Button, IconButton } from '../shared/controls';
import { Icon } from '../shared/icons';
import { Tabs } from '../shared/Tabs';
import type { SendFromPanel } from './host';
import { matchingShapes } from './scroll-targets';
import type { DiagramScrolling } from './scrolling';
import type { PanelAction } from './state';

const views: readonly (readonly [view: ViewName, label: string])[] = [
  ['overview', 'Overview'],
  ['dependencies', 'Dependencies'],
  ['storage', 'Storage'],
  ['network', 'Network'],
];

interface ViewTabsProps {
  readonly view: ViewName;
  /** A drop-down list leaves space for the controls of a simulation. */
  readonly asList: boolean;
  readonly onView: (view: ViewName) => void;
}

/** The choice of the view. */
export function ViewTabs({ view, asList, onView }: ViewTabsProps): VNode {
  if (asList) {
    return (
      <select
        aria-label="View"
        value={view}
        onChange={({ currentTarget }) => onView(views[currentTarget.selectedIndex]?.[0] ?? view)}
      >
        {views.map(([name, label]) => (
          <option key={name} value={name}>
            {label}
          </option>
        ))}
      </select>
    );
  }
  return <Tabs label="View" tabs={views} selected={view} onSelect={onView} />;
}

/** A text field has Cut, Copy and Paste instead of the menu of the diagram. */
export const textMenu = JSON.stringify({ preventDefaultContextMenuItems: false, haclusterMenu: '' });

interface SearchFieldProps {
  readonly search: string;
  readonly diagram: Diagram | undefined;
  readonly scrolling: DiagramScrolling;
  readonly act: (action: PanelAction) => void;
}

/** The server unfolds and marks the matches. Enter and Shift+Enter go from one to the next. */
export function SearchField({ search, diagram, scrolling, act }: SearchFieldProps): VNode {
  const input = useRef<HTMLInputElement>(null);
  const [position, setPosition] = useState(-1);
  const matches = matchingShapes(diagram?.shapes ?? []);
  const count = diagram?.matches ?? 0;
  const first = matches[0]?.id;
  useLayoutEffect(() => {
    if (search === '') input.current?.focus();
    setPosition(-1);
  }, [search]);
  useEffect(() => {
    if (first !== undefined) scrolling.show(matches.slice(0, 1));
  }, [first]);
  const close = (): void => act({ type: 'search', search: undefined });
  const onKeyDown = ({ key, shiftKey }: KeyboardEvent): void => {
    const next = (shiftKey ? Math.max(0, position) - 1 + matches.length : position + 1) % matches.length;
    const shape = key === 'Enter' ? matches[next] : undefined;
    if (!shape) return;
    setPosition(next);
    scrolling.show([shape]);
    if (shape.element !== undefined) act({ type: 'select', id: shape.element });
  };
  return (
    <div class="search" role="search">
      <input
        ref={input}
        type="text"
        value={search}
        placeholder="Find"
        data-vscode-context={textMenu}
        aria-label="Find in diagram"
        onInput={({ currentTarget }) => act({ type: 'search', search: currentTarget.value })}
        onKeyDown={onKeyDown}
      />
      <span role="status">
        {search.trim() !== '' && `${count === 0 ? 'No' : count} ${count === 1 ? 'match' : 'matches'}`}
      </span>
      <IconButton title="Close the search (Escape)" onClick={close}>
        <Icon name="close" />
      </IconButton>
    </div>
  );
}

export function WholeWindowButton({ send }: { readonly send: SendFromPanel }): VNode {
  return (
    <IconButton title="Maximize or restore the panel" onClick={() => send({ type: 'wholeWindow' })}>
      <Icon name="maximize" />
    </IconButton>
  );
}

interface DesignControlsProps {
  readonly viewItems: readonly MenuItem[];
  readonly onFind: () => void;
  readonly send: SendFromPanel;
}

/** The right part of the row of controls outside a simulation. */
export function DesignControls({ viewItems, onFind, send }: DesignControlsProps): VNode {
  return (
    <>
      <IconButton title="Find (Ctrl+F)" onClick={onFind}>
        <Icon name="find" />
      </IconButton>
      <WholeWindowButton send={send} />
      <Menu
        items={[
          ...viewItems,
          ['Export Diagram…', () => send({ type: 'command', command: 'exportPicture' })],
          ['New Design…', () => send({ type: 'command', command: 'newDesign' })],
        ]}
      />
      <Button primary onClick={() => send({ type: 'command', command: 'simulateFailover' })}>
        Simulate…
      </Button>
    </>
  );
}
