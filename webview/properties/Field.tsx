/** One field of a form: its label, its control, and below them its error, findings and help. */

import { createContext, type ComponentChildren, type VNode } from 'preact';
import { useContext, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { BlockStep, FormAction, FormField, FormFinding, FormRefusal } from '../../src/protocol/properties';
import { LinkButton } from '../shared/controls';
import { isShortcut } from '../shared/keys';
import { ChoiceControl, TextControl } from './controls';
import { Entries, Needs } from './Entries';

export interface FormServices {
  /** Resolves when the form shows the result; with the reason if nothing was changed. */
  readonly act: (action: FormAction, isLeaving?: boolean) => Promise<FormRefusal | undefined>;
  /** Like `act`. A refusal is shown at its field, or else at the top. */
  readonly run: (action: FormAction) => void;
  readonly focus: (field: string) => void;
  /** The field whose help is shown. */
  readonly active: string | undefined;
  readonly refusal: FormRefusal | undefined;
  /** Whether Enter in a field also adds the new element. */
  readonly submits: boolean;
}

export const FormContext = createContext<FormServices | undefined>(undefined);

export function useForm(): FormServices {
  const services = useContext(FormContext);
  if (!services) throw new Error('A field is outside a form.');
  return services;
}

const severityNames = { error: 'Error', warning: 'Warning', info: 'Note', hint: 'Hint' } as const;

/** More would push the next fields out of view. */
const maxFixes = 2;

function FindingView({ finding }: { readonly finding: FormFinding }): VNode {
  const { run } = useForm();
  const { severity, message, detail, fixes } = finding;
  const [isOpen, setOpen] = useState(false);
  const links = fixes.map((title) => (
    <LinkButton key={title} onClick={() => run({ type: 'fix', message, title })}>
      {title}
    </LinkButton>
  ));
  const more = fixes.length > maxFixes ? 'More Fixes…' : detail !== '' && 'Details…';
  return (
    <div class={`finding ${severity}`}>
      <p>
        <span class="unseen">{severityNames[severity]}: </span>
        {message}
      </p>
      {isOpen && detail !== '' && <p class="help">{detail}</p>}
      {isOpen ? links : links.slice(0, maxFixes)}
      {more && (
        <button type="button" class="link-button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {isOpen ? 'Show Less' : more}
        </button>
      )}
    </div>
  );
}

export function Findings({ findings }: { readonly findings: readonly FormFinding[] }): VNode {
  return (
    <>
      {findings.map((finding) => (
        <FindingView key={finding.message} finding={finding} />
      ))}
    </>
  );
}

interface FieldProps {
  readonly field: FormField;
  /** For the field of a row: the step to its block, its name, and what appears before and after the control. */
  readonly row?: {
    readonly step: BlockStep;
    readonly name: string;
    readonly start: ComponentChildren;
    readonly end: ComponentChildren;
  };
}

export function Field({ field, row }: FieldProps): VNode {
  const { act, run, focus, active, refusal, submits } = useForm();
  const { key, control, value, placeholder, note, choices, items, findings, variants } = field;
  /** What was typed or selected, until the design has it. */
  const [draft, setDraft] = useState<string>();
  const [refused, setRefused] = useState<string>();
  const sent = useRef<{ readonly text: string; readonly answer: Promise<boolean> } | undefined>(undefined);
  const name = row ? JSON.stringify(row.step) : key;
  const label = row ? `${field.label} of ${row.name}` : field.label;
  const error = refused ?? (refusal?.field === name ? refusal.refused : undefined);

  // A selected variant stops being a draft when the design has it, or another one.
  useLayoutEffect(() => {
    if (variants) setDraft(undefined);
  }, [value]);

  const discard = (): void => {
    sent.current = undefined;
    setDraft(undefined);
    setRefused(undefined);
  };
  /** Enter and then leaving the field send the text once. */
  const commit = (text: string | undefined, isLeaving = false): Promise<boolean> => {
    if (text === undefined || (text === value && !field.isAssumed)) {
      discard();
      return Promise.resolve(true);
    }
    if (sent.current?.text === text) return sent.current.answer;
    const answer = act({ type: 'set', field: key, text, step: row?.step }, isLeaving).then((reason) => {
      setRefused(reason?.refused);
      if (reason && (control === 'text' || control === 'line')) return false;
      if (sent.current?.text === text) sent.current = undefined;
      setDraft((now) => (now === text ? undefined : now));
      return !reason;
    });
    sent.current = { text, answer };
    return answer;
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Enter' && !event.isComposing) {
      // The design may have changed since this text was refused.
      if (refused !== undefined) sent.current = undefined;
      void commit(draft).then((isAccepted) => isAccepted && submits && run({ type: 'submit' }));
    }
    if (isShortcut(event, 's')) void commit(draft);
    if (event.key !== 'Escape' || draft === undefined) return;
    discard();
    event.stopPropagation();
  };
  const select = (selected: string): void => {
    const variant = variants?.find((one) => one.key === selected);
    setDraft(selected);
    if (variant) focus(variant.key);
    else void commit(selected);
  };
  const setItems = (values: readonly string[]): void => void commit(values.join(', '));

  const description = [error, note, ...findings.map(({ message }) => message), field.help].filter(Boolean).join(' ');
  const isInvalid = error !== undefined || findings.some(({ severity }) => severity === 'error');
  const shown = draft ?? value;
  const common = { name, label, description, placeholder, isInvalid, note: shown === value ? note : '' };
  const variant = variants?.find((one) => one.key === shown);
  const states = [
    draft === undefined ? field.isInherited && 'inherited' : !variants && 'typed',
    isInvalid && 'invalid',
  ];
  const names = { ...common, choices, onRemove: () => focus(name) };
  const unset = field.isRequired
    ? []
    : [{ value: '', label: ['', 'none', 'different'].includes(placeholder) ? 'Not set' : `Not set (${placeholder})` }];
  return (
    <>
      <div class={['field', control, ...states].filter(Boolean).join(' ')}>
        {row?.start ??
          (control !== 'line' && (
            <span class="label" aria-hidden="true" onClick={() => focus(name)}>
              {label}
            </span>
          ))}
        <div class="control">
          {control === 'choice' && (
            <ChoiceControl
              {...common}
              value={shown}
              choices={[...(variants ? [{ value: '', label: 'None' }] : unset), ...choices]}
              onSelect={select}
            />
          )}
          {control === 'list' && (
            <Entries {...names} items={items} text={items.length > 0 ? 'Add…' : undefined} onChange={setItems} />
          )}
          {control === 'needs' && (
            <Needs {...names} rows={field.alternatives ?? []} onChange={(text) => void commit(text)} />
          )}
          {(control === 'text' || control === 'line') && (
            <TextControl
              {...common}
              value={shown}
              onInput={setDraft}
              onKeyDown={onKeyDown}
              onLeave={({ relatedTarget }) => void commit(draft, relatedTarget === null)}
            />
          )}
          {row?.end}
        </div>
      </div>
      {error !== undefined && (
        <p class="refusal" role="alert">
          {error}
        </p>
      )}
      <Findings findings={findings} />
      {active === name && field.help !== '' && (
        <p class="help" aria-hidden="true">
          {field.help}
        </p>
      )}
      {variant && shown !== value && (
        <div class="finding warning">
          <p role="status">Not applied yet: the design changes when “{variant.label}” is filled in.</p>
        </div>
      )}
      {variant && <Field key={variant.key} field={variant} />}
    </>
  );
}
