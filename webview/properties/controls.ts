/** The text field and the dropdown of a form. The dropdown is registered here, so that other pages do not load it. */

import {
  provideVSCodeDesignSystem,
  vsCodeDropdown,
  vsCodeOption,
  type Dropdown,
  type TextField,
} from '@vscode/webview-ui-toolkit';
import { h, type JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { FieldChoice } from '../../src/protocol/properties';

export function registerDropdown(): void {
  provideVSCodeDesignSystem().register(vsCodeDropdown(), vsCodeOption());
}

export interface ControlProps {
  /** Identifies the control for the keyboard focus. */
  readonly name: string;
  readonly label: string;
  /** What a screen reader says after the value. */
  readonly description: string;
  readonly value: string;
  readonly placeholder: string;
  readonly note: string;
  readonly isInvalid: boolean;
}

interface TextControlProps extends ControlProps {
  readonly onInput: (text: string) => void;
  readonly onKeyDown: (event: KeyboardEvent) => void;
  readonly onLeave: (event: FocusEvent) => void;
}

export function TextControl({
  name,
  label,
  description,
  value,
  placeholder,
  note,
  isInvalid,
  onInput,
  onKeyDown,
  onLeave,
}: TextControlProps): JSX.Element {
  const ref = useRef<TextField>(null);
  // The library names every field after its content, and cannot refer to a description outside itself.
  useLayoutEffect(() => {
    ref.current?.setAttribute('aria-label', label);
    ref.current?.control.setAttribute('aria-description', description);
    ref.current?.control.setAttribute('spellcheck', 'false');
  }, [label, description]);
  const properties = {
    ref,
    value,
    placeholder,
    title: value || placeholder,
    'data-field': name,
    'aria-invalid': String(isInvalid),
    onInput: () => onInput(ref.current?.control.value ?? ''),
    onKeyDown,
    onfocusout: onLeave,
  };
  return h(
    'vscode-text-field',
    properties,
    note === '' ? null : h('small', { slot: 'end', 'aria-hidden': true }, note),
  );
}

interface ChoiceControlProps extends ControlProps {
  readonly choices: readonly FieldChoice[];
  /** Shown in place of the selected choice. */
  readonly text?: string | undefined;
  readonly onSelect: (value: string) => void;
}

/** A key on the closed list only opens it. Otherwise, each arrow key would change the design. */
export function ChoiceControl({
  name,
  label,
  description,
  value,
  placeholder,
  note,
  isInvalid,
  choices,
  text,
  onSelect,
}: ChoiceControlProps): JSX.Element {
  const ref = useRef<Dropdown>(null);
  // A form can have thousands of choices, so a list only gets them when it is about to be used.
  const [isUsed, setUsed] = useState(false);
  const listed = isUsed ? choices : choices.filter((choice) => choice.value === value);
  const showValue = (): void => {
    if (ref.current)
      ref.current.selectedIndex = Math.max(
        0,
        listed.findIndex((choice) => choice.value === value),
      );
  };
  useLayoutEffect(() => {
    // The library reads its options after the current task.
    const timer = setTimeout(() => ref.current?.open === true || showValue());
    return () => clearTimeout(timer);
  });
  const onKeyDownCapture = (event: KeyboardEvent): void => {
    const list = ref.current;
    if (!list || event.ctrlKey || event.metaKey) return;
    const isArrow = ['ArrowDown', 'ArrowUp', 'Home', 'End'].includes(event.key);
    const closes = list.open && event.key === 'Escape';
    if (closes) showValue();
    if (closes || (!list.open && (isArrow || /^\S$/.test(event.key)))) list.open = !closes;
    else return;
    if (!closes && !isArrow) return;
    event.preventDefault();
    event.stopPropagation();
  };
  const onChange = (): void => {
    const selected = listed[ref.current?.selectedIndex ?? -1];
    if (selected && selected.value !== value) onSelect(selected.value);
  };
  const use = (): void => setUsed(true);
  const shown =
    text ?? (value === '' ? placeholder : (choices.find((choice) => choice.value === value)?.label ?? value));
  const properties = {
    ref,
    title: shown,
    'data-field': name,
    'aria-label': label,
    'aria-description': description,
    'aria-invalid': String(isInvalid),
    onChange,
    onKeyDownCapture,
    onfocusin: use,
    onPointerEnter: use,
  };
  return h('vscode-dropdown', properties, [
    h('div', { slot: 'selected-value', class: value === '' ? 'shown unset' : 'shown' }, [
      h('div', null, shown),
      note === '' ? null : h('small', null, note),
    ]),
    listed.map((choice) => h('vscode-option', { key: choice.value, title: choice.label }, choice.label)),
  ]);
}
