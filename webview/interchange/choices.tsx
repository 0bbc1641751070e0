/** The fields of the page *Import*: the nodes, the virtual machines to leave out, and the name and release of the cluster. */
import type { VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { HostChoice, ImportChoices, ImportReview, TargetColumnChoice } from '../../src/protocol/interchange';
import type { ChosenColumns } from '../../src/protocol/update';
import { formatCount } from '../../src/util/text';
import { InputField } from '../shared/Field';
import { SizingFields } from '../shared/SizingFields';

/** How long to wait after a keystroke before the fields are sent, ms. */
const pause = 400;

/** Returns a function that delays work until the user pauses. */
function useDebounce(): (work: () => void) => void {
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined);
  return (work) => {
    clearTimeout(timer.current);
    timer.current = setTimeout(work, pause);
  };
}

interface ChoiceProps {
  readonly name: string;
  readonly isChosen: boolean;
  readonly title: string;
  readonly detail: string;
  readonly onChoose: () => void;
}

/** A radio button as a card. */
export function RadioCard({ name, isChosen, title, detail, onChoose }: ChoiceProps): VNode {
  return (
    <label class={isChosen ? 'choice chosen' : 'choice'}>
      <input type="radio" name={name} checked={isChosen} onChange={onChoose} />
      <span>
        <b>{title}</b>
        <small>{detail}</small>
      </span>
    </label>
  );
}

/** Largest values of the fields; memory in GB. */
const max = { count: 64, memory: 24 * 1024, reserve: 1024, cores: 1024 } as const;

/** Returns the number in a field; null if it is empty or out of range. */
function numberIn(text: string, limit: number): number | null {
  const value = Number(text);
  return text !== '' && value >= 0 && value <= limit ? value : null;
}

interface NodesProps {
  readonly review: ImportReview;
  readonly chosen: HostChoice | null;
  readonly choose: (hosts: HostChoice | null) => void;
}

/** Whether the hosts of the input stay, or which new nodes replace them. An empty field shows the proposed value. */
export function NodeFields({ review: { hostsInFiles, hosts, form }, chosen, choose }: NodesProps): VNode {
  const later = useDebounce();
  const [isNew, setNew] = useState(chosen !== null || hostsInFiles === 0);
  const [fields, setFields] = useState({
    count: String(chosen?.count ?? ''),
    memory: String(chosen?.memory ?? ''),
    reserve: String(chosen?.reserve ?? ''),
    cores: String(chosen?.cores ?? ''),
    first: chosen?.first ?? '',
  });
  const [sizing, setSizing] = useState(chosen?.sizing ?? {});
  const choiceIn = (texts: typeof fields, values = sizing): HostChoice => ({
    sizing: values,
    count: numberIn(texts.count, max.count),
    memory: numberIn(texts.memory, max.memory),
    reserve: numberIn(texts.reserve, max.reserve),
    cores: numberIn(texts.cores, max.cores),
    first: texts.first || null,
  });
  const field = (name: keyof typeof fields, label: string, unit?: string): VNode => (
    <InputField
      label={label}
      value={fields[name]}
      {...(name !== 'first' && { max: max[name] })}
      {...(unit !== undefined && { unit })}
      usual={name === 'first' ? 'HV01' : String(hosts?.[name] ?? '')}
      onInput={(value) => {
        const next = { ...fields, [name]: value };
        setFields(next);
        later(() => choose(choiceIn(next)));
      }}
    />
  );
  const select = (wantsNew: boolean): void => {
    setNew(wantsNew);
    later(() => choose(wantsNew ? choiceIn(fields) : null));
  };
  return (
    <section>
      <h3>Nodes</h3>
      {hostsInFiles > 0 && (
        <div class="choices">
          <RadioCard
            name="hosts"
            isChosen={!isNew}
            title={`Keep the ${formatCount(hostsInFiles, 'host')}`}
            detail="as they are in the files"
            onChoose={() => select(false)}
          />
          <RadioCard
            name="hosts"
            isChosen={isNew}
            title="Plan new nodes"
            detail="to see what to buy"
            onChoose={() => select(true)}
          />
        </div>
      )}
      {isNew && form && (
        <SizingFields
          form={form}
          values={sizing}
          change={(changed) => {
            const next = { ...sizing, ...changed };
            setSizing(next);
            later(() => choose(choiceIn(fields, next)));
          }}
        />
      )}
      {isNew && (
        <div class="numbers">
          {field('count', 'Nodes')}
          {field('memory', 'Memory of each', 'GB')}
          {field('cores', 'Cores of each')}
          {field('reserve', 'Memory reserve', 'GB')}
          {field('first', 'Name of the first')}
        </div>
      )}
    </section>
  );
}

interface ExcludeProps {
  readonly chosen: string | null;
  readonly choose: (exclude: string | null) => void;
}

/** The names of the virtual machines that do not move to the new cluster. */
export function ExcludeField({ chosen, choose }: ExcludeProps): VNode {
  const later = useDebounce();
  const [text, setText] = useState(chosen ?? '');
  return (
    <div class="numbers">
      <label class="number exclude">
        <span>Leave out virtual machines</span>
        <input
          type="text"
          value={text}
          placeholder="Names or patterns, such as vcenter*, test-??"
          onInput={({ currentTarget: { value } }) => {
            setText(value);
            later(() => choose(value.trim() || null));
          }}
        />
      </label>
    </div>
  );
}

interface NewClusterProps {
  readonly review: ImportReview;
  readonly choose: (changes: Partial<ImportChoices>) => void;
}

interface TargetProps {
  readonly review: TargetColumnChoice;
  readonly choose: (columns: ChosenColumns) => void;
}

/** The columns from which tiers and applications are kept. */
export function TargetFields({ review, choose }: TargetProps): VNode | null {
  const { columns, tierColumn, applicationColumn } = review;
  const [chosen, setChosen] = useState({ tierColumn, applicationColumn });
  const field = (name: 'tierColumn' | 'applicationColumn', label: string): VNode => (
    <label class="number">
      <span>{label}</span>
      <select
        value={chosen[name]}
        onChange={({ currentTarget: { value } }) => {
          setChosen({ ...chosen, [name]: value });
          choose({ [name]: value });
        }}
      >
        <option value="">none</option>
        {columns.map((title) => (
          <option key={title} value={title}>
            {title}
          </option>
        ))}
      </select>
    </label>
  );
  return columns.length === 0 ? null : (
    <div class="numbers">
      {field('tierColumn', 'Column with tiers')}
      {field('applicationColumn', 'Column with applications')}
    </div>
  );
}

/** Name and Windows release of the cluster in the design. */
export function NewClusterFields({ review, choose }: NewClusterProps): VNode {
  const { name, version, isVersionSet, versions } = review;
  const later = useDebounce();
  const [text, setText] = useState(name);
  return (
    <section>
      <h3>New cluster</h3>
      <div class="numbers">
        <InputField
          label="Name"
          value={text}
          onInput={(value) => {
            setText(value);
            later(() => choose({ name: value.trim() || null }));
          }}
        />
        <label class="number">
          <span>Windows Server</span>
          <select
            value={isVersionSet ? version : ''}
            onChange={({ currentTarget }) => choose({ version: currentTarget.value })}
          >
            {!isVersionSet && <option value="">not set</option>}
            {versions.map((one) => (
              <option key={one} value={one}>
                {one}
              </option>
            ))}
          </select>
        </label>
      </div>
    </section>
  );
}
