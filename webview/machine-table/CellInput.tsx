/** The field in the cell that is being typed in, with a list of the values that fit. */

import type { VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Typing } from './state';

interface CellInputProps {
  readonly typing: Typing;
  readonly onType: () => void;
  readonly onCommit: () => void;
}

export function CellInput({ typing, onType, onCommit }: CellInputProps): VNode {
  const { column, isReplacing } = typing;
  const input = useRef<HTMLInputElement>(null);
  const [typed, setTyped] = useState(isReplacing ? typing.text : '');
  const [marked, setMarked] = useState(-1);
  useLayoutEffect(() => {
    input.current?.focus();
    input.current?.nextElementSibling?.children[Math.max(0, marked)]?.scrollIntoView({ block: 'nearest' });
  }, [marked]);
  // In a list, a choice completes the last entry.
  const start = column.kind === 'list' ? (/^.*,\s*/.exec(typed)?.[0] ?? '') : '';
  const choices = column.choices.filter((choice) =>
    choice.toLowerCase().includes(typed.slice(start.length).toLowerCase()),
  );
  const choose = (index: number): void => {
    typing.text = start + (choices[index] ?? '');
    setMarked(index);
    onType();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (choices.length === 0 || (event.key !== 'ArrowDown' && event.key !== 'ArrowUp')) return;
    choose(event.key === 'ArrowDown' ? (marked + 1) % choices.length : (marked > 0 ? marked : choices.length) - 1);
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <>
      <input
        ref={input}
        type="text"
        role="combobox"
        spellcheck={false}
        aria-label={column.label}
        aria-expanded={choices.length > 0}
        aria-controls="choices"
        aria-activedescendant={marked < 0 ? undefined : `choice-${marked}`}
        value={typing.text}
        onKeyDown={onKeyDown}
        onBlur={onCommit}
        onInput={({ currentTarget: { value } }) => {
          typing.text = value;
          setTyped(value);
          setMarked(-1);
          onType();
        }}
      />
      {choices.length > 0 && (
        <ul
          id="choices"
          class="popup"
          role="listbox"
          aria-label={column.label}
          onMouseDown={(event) => event.preventDefault()}
        >
          {choices.map((choice, index) => (
            <li
              key={choice}
              id={`choice-${index}`}
              role="option"
              aria-selected={index === marked}
              onClick={() => {
                choose(index);
                onCommit();
              }}
            >
              {choice}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
