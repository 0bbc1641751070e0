import type { VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { HostChoice, ImportChoices, ImportReview } from '../../src/protocol/interchange';
import { Field } from '../shared/Field';
import { figure } from '../shared/parts';

/** How long to wait after a keystroke before the fields are sent, ms. */
const pause = 400;

/** Calls a function when the user pauses. */
function useLater(): (work: () => void) => void {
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

export function Choice({ name, isChosen, title, detail, onChoose }: ChoiceProps): VNode {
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
const most = { count: 64, memory: 24 * 1024, reserve: 1024, processors: 2048 } as const;

/** What applies to fields that are empty. */
const usual: Readonly<Record<string, string>> = { reserve: '2', first: 'HV01' };

/** The number in a field; null if it is empty or cannot be. */
function numberIn(text: string, limit: number): number | null {
  const value = Number(text);
  return text !== '' && value >= 0 && value <= limit ? value : null;
}

interface HostsProps {
  readonly count: number;
  readonly hosts: HostChoice | null;
  readonly choose: (hosts: HostChoice | null) => void;
}

/** Whether the hosts of the input stay, or which new ones replace them. */
export function Hosts({ count, hosts, choose }: HostsProps): VNode {
  const later = useLater();
  const [isNew, setNew] = useState(hosts !== null || count === 0);
  const [fields, setFields] = useState({
    count: String(hosts?.count ?? ''),
    memory: String(hosts?.memory ?? ''),
    reserve: String(hosts?.reserve ?? ''),
    processors: String(hosts?.processors ?? ''),
    first: hosts?.first ?? '',
  });
  const change = (next: typeof fields): void => {
    setFields(next);
    const [number, memory] = [numberIn(next.count, most.count), numberIn(next.memory, most.memory)];
    if (number === null || !Number.isInteger(number) || number < 1 || memory === null || memory < 1) return;
    const reserve = numberIn(next.reserve, most.reserve);
    const processors = numberIn(next.processors, most.processors);
    later(() => choose({ count: number, memory, reserve, processors, first: next.first || null }));
  };
  const field = (name: keyof typeof fields, label: string, unit?: string): VNode => (
    <Field
      label={label}
      value={fields[name]}
      {...(name !== 'first' && { most: most[name] })}
      {...(unit !== undefined && { unit })}
      {...(name in usual && { usual: usual[name] })}
      onInput={(value) => change({ ...fields, [name]: value })}
    />
  );
  return (
    <section>
      <h3>Hosts</h3>
      <div class="choices">
        {count > 0 && (
          <Choice
            name="hosts"
            isChosen={!isNew}
            title={`Keep the ${figure(count)} hosts`}
            detail="as they are in the files"
            onChoose={() => {
              setNew(false);
              choose(null);
            }}
          />
        )}
        <Choice
          name="hosts"
          isChosen={isNew}
          title={count > 0 ? 'Replace them with new hosts' : 'Plan new hosts'}
          detail="to see how many you need"
          onChoose={() => {
            setNew(true);
            change(fields);
          }}
        />
      </div>
      {isNew && (
        <div class="numbers">
          {field('count', 'Hosts')}
          {field('memory', 'Memory of each', 'GB')}
          {field('reserve', 'Reserved for the host', 'GB')}
          {field('processors', 'Processors')}
          {field('first', 'Name of the first')}
        </div>
      )}
    </section>
  );
}

interface NewClusterProps {
  readonly review: ImportReview;
  readonly choose: (changes: Partial<ImportChoices>) => void;
}

/** Name and Windows release of the cluster in the design. */
export function NewCluster({ review: { name, version, versions }, choose }: NewClusterProps): VNode {
  const later = useLater();
  const [text, setText] = useState(name);
  return (
    <section>
      <h3>New cluster</h3>
      <div class="numbers">
        <Field
          label="Name"
          value={text}
          onInput={(value) => {
            setText(value);
            later(() => choose({ name: value.trim() || null }));
          }}
        />
        <label class="number">
          <span>Windows Server</span>
          <select value={version} onChange={({ currentTarget }) => choose({ version: currentTarget.value })}>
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
