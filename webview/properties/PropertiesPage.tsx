/** The page of the Properties view: the form that the extension sends, and below it the state of the files. */

import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type {
  Form,
  FormAction,
  FormRefusal,
  FormRow,
  FormSectionView,
  FromPropertiesPage,
  ToPropertiesPage,
} from '../../src/protocol/properties';
import { Button, IconButton, LinkButton } from '../shared/controls';
import { KindIcon } from '../shared/drawing';
import type { PageHost } from '../shared/host';
import { Icon } from '../shared/icons';
import { isShortcut } from '../shared/keys';
import { Field, Findings, FormContext, useForm, type FormServices } from './Field';

type Message<T> = Extract<ToPropertiesPage, { readonly type: T }>;

/** A command names a field by its attribute alone. */
function isFieldOf(key: string, name: string | undefined): boolean {
  return name !== undefined && (key === name || key.split('.')[1] === name);
}

function Row({ row }: { readonly row: FormRow }): VNode {
  const { run } = useForm();
  const { step, label, detail, field, canDelete, findings } = row;
  const start = (
    <button
      type="button"
      class="link-button label"
      title={detail}
      aria-label={`Open ${detail}`}
      onClick={() => run({ type: 'open', step })}
    >
      {label}
    </button>
  );
  const end = (
    <IconButton title={`Delete ${label}`} disabled={!canDelete} onClick={() => run({ type: 'delete', step })}>
      <Icon name="close" />
    </IconButton>
  );
  return (
    <>
      {field ? (
        <Field field={field} row={{ step, name: label, start, end }} />
      ) : (
        <div class="field plain">
          {start}
          {end}
        </div>
      )}
      <Findings findings={findings} />
    </>
  );
}

interface SectionProps {
  readonly section: Omit<FormSectionView, 'isSecondary'>;
  /** Sections inside this one. */
  readonly inner?: readonly FormSectionView[];
  readonly focused: string | undefined;
}

function Section({ section, inner = [], focused }: SectionProps): VNode {
  const { run } = useForm();
  const { title, summary, fields, rows, additions } = section;
  const [isOpen, setOpen] = useState(section.isOpen);
  const [isChoosing, setChoosing] = useState(false);
  const hasFocus = [section, ...inner].flatMap((one) => one.fields).some(({ key }) => isFieldOf(key, focused));
  // A section opens when it gets a finding, but does not close under the user when that is fixed.
  useLayoutEffect(() => {
    if (section.isOpen || hasFocus) setOpen(true);
  }, [section.isOpen, hasFocus]);
  const [first, second] = additions;
  return (
    <section>
      <div class="section-head">
        <h2>
          <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            <Icon name={isOpen ? 'down' : 'right'} />
            {title} <small>{summary}</small>
          </button>
        </h2>
        {first && (
          <IconButton
            title={second ? `Add to ${title}` : `Add ${first.label}`}
            {...(second && { pressed: isChoosing })}
            onClick={() => (second ? setChoosing(!isChoosing) : run({ type: 'new', kind: first.value }))}
          >
            <Icon name="zoomIn" />
          </IconButton>
        )}
      </div>
      {isChoosing && (
        <div class="additions">
          {additions.map(({ value, label }) => (
            <LinkButton key={value} onClick={() => run({ type: 'new', kind: value })}>
              {label}
            </LinkButton>
          ))}
        </div>
      )}
      {isOpen && rows.map((row) => <Row key={JSON.stringify(row.step)} row={row} />)}
      {isOpen && fields.map((field) => <Field key={field.key} field={field} />)}
      {isOpen && inner.map((one) => <Section key={one.title} section={one} focused={focused} />)}
    </section>
  );
}

function FormView({ form, focused }: { readonly form: Form; readonly focused: string | undefined }): VNode {
  const { run, refusal } = useForm();
  const { icon, title, subtitle, parent, notice, findings, fields, sections, submit } = form;
  const isAtField = fields.some(({ key }) => key === refusal?.field);
  const secondary = sections.filter(({ isSecondary }) => isSecondary);
  const more = {
    title: 'More settings',
    summary: form.secondarySummary ?? '',
    isOpen: secondary.some(({ isOpen }) => isOpen),
    fields: [],
    rows: [],
    additions: [],
  };
  return (
    <>
      {parent !== undefined && (
        <div class="back">
          <LinkButton onClick={() => run({ type: 'back' })}>
            <Icon name="left" />
            <span class="unseen">Back to </span>
            {parent}
          </LinkButton>
        </div>
      )}
      <header>
        {submit === undefined ? <KindIcon kind={icon} /> : <Icon name="zoomIn" />}
        <h1 tabIndex={-1} data-field="title">
          {title} <small>{subtitle}</small>
        </h1>
      </header>
      {notice !== undefined && <p class="help">{notice}</p>}
      <Findings findings={findings} />
      {fields.map((field) => (
        <Field key={field.key} field={field} />
      ))}
      {sections
        .filter(({ isSecondary }) => !isSecondary)
        .map((section) => (
          <Section key={section.title} section={section} focused={focused} />
        ))}
      {secondary.length > 0 && <Section section={more} inner={secondary} focused={focused} />}
      {submit !== undefined && (
        <div class="buttons">
          <Button primary onClick={() => run({ type: 'submit' })}>
            {submit}
          </Button>
          <Button onClick={() => run({ type: 'back' })}>Cancel</Button>
        </div>
      )}
      {refusal && !isAtField && (
        <p class="refusal general" role="alert">
          {refusal.refused}
        </p>
      )}
    </>
  );
}

/** Returns the field that last had the keyboard. Its help moves the fields below, so that waits for the end of a click. */
function useActiveField(): string | undefined {
  const [active, setActive] = useState<string>();
  useEffect(() => {
    let isPressed = false;
    const update = (): void => {
      const field = document.activeElement?.closest('[data-field]')?.getAttribute('data-field');
      if (!isPressed && field) setActive(field);
    };
    document.addEventListener('focusin', update);
    document.addEventListener('pointerdown', () => (isPressed = true));
    document.addEventListener('pointerup', () => {
      isPressed = false;
      setTimeout(update);
    });
  }, []);
  return active;
}

/** Gives the keyboard to a field, and selects its text. */
function focusFieldNow(name: string): void {
  const all = [...document.querySelectorAll<HTMLElement>('[data-field]')];
  const control = all.find(({ dataset }) => isFieldOf(dataset['field'] ?? '', name)) ?? all[1] ?? all[0];
  control?.focus();
  control?.shadowRoot?.querySelector('input')?.select();
}

/** Waits until the field is rendered. If the user is elsewhere by then, the field gets the keyboard when the view does. */
function focusField(name: string, signal?: AbortSignal): void {
  setTimeout(() => {
    if (document.hasFocus()) focusFieldNow(name);
    else if (signal) window.addEventListener('focus', () => focusFieldNow(name), { once: true, signal });
  });
}

export function PropertiesPage({ host }: { readonly host: PageHost<ToPropertiesPage, FromPropertiesPage> }): VNode {
  const [shown, setShown] = useState<Message<'form'>>();
  const [files, setFiles] = useState<Message<'files'>>();
  const [refusal, setRefusal] = useState<FormRefusal>();
  const waiting = useRef(new Map<number, (refusal: FormRefusal | undefined) => void>());
  const requests = useRef(0);
  /** The form that the user sees, unless another element was selected since. */
  const latest = useRef<Message<'form'> | undefined>(undefined);
  const [isOutdated, setOutdated] = useState(false);
  const active = useActiveField();
  useEffect(() => {
    host.listen((message) => {
      if (message.type === 'form') {
        latest.current = message;
        setShown(message);
        setOutdated(false);
      } else if (message.type === 'outdated') {
        latest.current = undefined;
        // A field sends its text when it is left, and the extension then says that it was not applied.
        if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
        setOutdated(true);
      } else if (message.type === 'files') setFiles(message);
      else {
        waiting.current.get(message.request)?.(message.refusal);
        waiting.current.delete(message.request);
      }
    });
    host.send({ type: 'ready' });
  }, [host]);
  const id = shown?.id ?? 0;
  useLayoutEffect(() => setRefusal(undefined), [id]);
  const formLifetime = useMemo(() => new AbortController(), [id]);
  useLayoutEffect(() => () => formLifetime.abort(), [formLifetime]);
  useLayoutEffect(() => {
    if (shown?.focus !== undefined) focusField(shown.focus, formLifetime.signal);
  }, [shown]);

  const actions = useMemo(() => {
    let last: Promise<FormRefusal | undefined> | undefined;
    const act = (action: FormAction, isLeaving = false): Promise<FormRefusal | undefined> =>
      (last = new Promise((resolve) => {
        const request = (requests.current += 1);
        waiting.current.set(request, resolve);
        setRefusal(undefined);
        const form = latest.current?.id === id ? latest.current : undefined;
        const revision = form?.revision ?? 0;
        host.send({ type: 'action', id, revision, isLeaving: isLeaving && form !== undefined, request, action });
      }));
    /** The click has ended the typing in a field. If that text is refused, the element must not be added without it. */
    const submit = async (): Promise<void> => {
      await last;
      await new Promise((rendered) => setTimeout(rendered));
      const unread = document.querySelector<HTMLElement>('.field.typed.invalid [data-field]');
      if (unread) unread.focus();
      else setRefusal(await act({ type: 'submit' }));
    };
    const run = (action: FormAction): void => void (action.type === 'submit' ? submit() : act(action).then(setRefusal));
    return { act, run };
  }, [host, id]);
  const { run } = actions;
  const form = shown?.form;
  const submits = form !== undefined && 'submit' in form;
  const services: FormServices = { ...actions, focus: focusField, active, refusal, submits };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Escape' && submits && !isOutdated) run({ type: 'back' });
    const isTyping = event.target instanceof Element && event.target.closest('.typed') !== null;
    const isUndo = isShortcut(event, 'z') && !isTyping;
    // Both must follow the changes that are still on their way.
    if (!isUndo && !isShortcut(event, 's')) return;
    event.preventDefault();
    if (!isUndo) run({ type: 'save' });
    else if (!submits) run({ type: 'undo' });
  };
  // After a row was deleted, no element has the keyboard.
  useEffect(() => {
    document.documentElement.addEventListener('keydown', onKeyDown);
    return () => document.documentElement.removeEventListener('keydown', onKeyDown);
  });
  return (
    <div class="properties">
      <main key={id} inert={isOutdated}>
        {form && 'refused' in form && (
          <>
            <p class="help" role="status">
              {form.refused}
            </p>
            {shown.canGoBack && <Button onClick={() => run({ type: 'back' })}>Back</Button>}
          </>
        )}
        {form && !('refused' in form) && (
          <FormContext.Provider value={services}>
            <FormView form={form} focused={shown.focus} />
          </FormContext.Provider>
        )}
      </main>
      {files && (files.canUndo || files.unsaved.length > 0) && (
        <footer>
          <span role="status" title={files.unsaved.join(', ')}>
            {files.unsaved.length > 0 ? `Not saved: ${files.unsaved.join(', ')}` : 'Saved'}
          </span>
          {files.canUndo && <LinkButton onClick={() => run({ type: 'undo' })}>Undo</LinkButton>}
          {files.unsaved.length > 0 && <LinkButton onClick={() => run({ type: 'save' })}>Save</LinkButton>}
        </footer>
      )}
    </div>
  );
}
