/** The fields of the page *Import*: the nodes, the virtual machines to leave out, and the name and release of the cluster. */
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { HostChoice, ImportChoices, ImportReview, TargetColumnChoice } from '../../src/protocol/interchange';
import type { ChosenColumns } from '../../src/protocol/update';
import { formatCount } from '../../src/util/text';
import { InputField, NumberInput } from '../shared/Field';
import { SizingFields } from '../shared/SizingFields';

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

/** The numbers that describe new nodes. */
const nodeNumbers = {
  count: { label: 'Nodes', unit: '', range: [1, 64], isWhole: true },
  memory: { label: 'Memory of each', unit: 'GB', range: [1, 24 * 1024] },
  cores: { label: 'Cores of each', unit: '', range: [1, 1024], isWhole: true },
  reserve: { label: 'Memory reserve', unit: 'GB', range: [0, 1024] },
} as const;

const proposedNodes: HostChoice = { sizing: {}, count: null, memory: null, reserve: null, cores: null, first: null };

interface NodesProps {
  readonly review: ImportReview;
  readonly chosen: HostChoice | null;
  readonly choose: (hosts: HostChoice | null) => void;
}

/** Whether the hosts of the input stay, or which new nodes replace them. An empty field shows the proposed value. */
export function NodeFields({ review: { hostsInFiles, hosts, form }, chosen, choose }: NodesProps): VNode {
  const [isNew, setNew] = useState(chosen !== null || hostsInFiles === 0);
  const [choice, setChoice] = useState(chosen ?? proposedNodes);
  const change = (changes: Partial<HostChoice>): void => {
    const next = { ...choice, ...changes };
    setChoice(next);
    choose(next);
  };
  const field = (name: keyof typeof nodeNumbers): VNode => (
    <NumberInput
      {...nodeNumbers[name]}
      value={choice[name] ?? undefined}
      usual={String(hosts?.[name] ?? '')}
      onChange={(value) => change({ [name]: value ?? null })}
    />
  );
  const select = (wantsNew: boolean): void => {
    setNew(wantsNew);
    choose(wantsNew ? choice : null);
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
          values={choice.sizing}
          change={(changed) => change({ sizing: { ...choice.sizing, ...changed } })}
        />
      )}
      {isNew && (
        <div class="numbers">
          {field('count')}
          {field('memory')}
          {field('cores')}
          {field('reserve')}
          <InputField
            label="Name of the first"
            value={choice.first ?? ''}
            usual="HV01"
            onInput={(first) => change({ first: first || null })}
          />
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
            choose(value.trim() || null);
          }}
        />
      </label>
    </div>
  );
}

interface NewClusterProps {
  readonly review: ImportReview;
  readonly choose: (changes: Partial<ImportChoices>) => void;
  readonly chooseTyped: (changes: Partial<ImportChoices>) => void;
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
export function NewClusterFields({ review, choose, chooseTyped }: NewClusterProps): VNode {
  const { name, version, isVersionSet, versions } = review;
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
            chooseTyped({ name: value.trim() || null });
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
