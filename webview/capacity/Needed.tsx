/** The first card of the capacity page: the size of the nodes and the growth, and what they mean for memory, processors and storage. */
import { Fragment, type VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { CapacityHosts, PoolSteps } from '../../src/protocol/capacity';
import { formatNumber } from '../../src/util/text';
import { InputField } from '../shared/Field';
import { NumberField, ExplainedRow, WhyNot } from '../shared/planning';
import { Question, sizes, type PartProps } from './Question';

type NeededProps = PartProps & { readonly part: CapacityHosts };

interface OptionalProps {
  readonly label: string;
  readonly unit: string;
  readonly value: number;
  readonly max: number;
  /** Shown while the field is empty. */
  readonly usual: string;
  readonly onChange: (value: number) => void;
}

/** A number that can be left empty, which means 0. */
function OptionalNumber({ value, onChange, ...field }: OptionalProps): VNode {
  const [text, setText] = useState(value > 0 ? String(value) : '');
  useEffect(() => {
    setText((typed) => (Number(typed) === value ? typed : String(value)));
  }, [value]);
  const onInput = (typed: string): void => {
    setText(typed);
    if (Number(typed) >= 0 && Number(typed) <= field.max) onChange(Number(typed));
  };
  return <InputField {...field} value={text} onInput={onInput} />;
}

function Failures({ failures, change }: { readonly failures: number } & Pick<PartProps, 'change'>): VNode {
  const counts = Array.from({ length: Math.max(2, failures) + 1 }, (_, count) => count);
  return (
    <div class="number">
      <span>Nodes that can fail</span>
      <div class="views" role="group" aria-label="Nodes that can fail">
        {counts.map((count) => (
          <button
            key={count}
            type="button"
            aria-pressed={count === failures}
            onClick={() => change({ failures: count })}
          >
            {count}
          </button>
        ))}
      </div>
    </div>
  );
}

function Resources({ title, resources }: CapacityHosts): VNode {
  return (
    <figure>
      <figcaption>{title}</figcaption>
      <table class="bars resources">
        <tbody>
          {resources.map(({ name, needed, available, share, why, isLimit }) => (
            <Fragment key={name}>
              <tr class={isLimit ? 'limit' : undefined}>
                <th scope="row">{isLimit ? `${name} (limit)` : name}</th>
                <td class="bar" aria-hidden="true">
                  {share !== null && (
                    <span>
                      <i class="used" style={{ width: `${Math.min(1, share) * 100}%` }} />
                      {share < 1 && <i class="free" />}
                    </span>
                  )}
                </td>
                <td class="end">{available === null ? needed : `${needed} of ${available}`}</td>
              </tr>
              <tr>
                <td class="basis" colSpan={3}>
                  {why}
                </td>
              </tr>
            </Fragment>
          ))}
        </tbody>
      </table>
    </figure>
  );
}

function Pool({ title, steps }: PoolSteps): VNode {
  return (
    <figure class="pool">
      <figcaption>{title}</figcaption>
      <table class="choices">
        <tbody>
          {steps.map(({ name, size, why }) => (
            <tr key={why}>
              <th scope="row">{name}</th>
              <td class="end">{size}</td>
              <td class="basis">{why}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </figure>
  );
}

function OtherSizes({ part, values, change }: NeededProps): VNode {
  const chosen = values.newMemory ?? part.newMemory;
  return (
    <table class="choices">
      <thead>
        <tr>
          <th scope="col">Each with</th>
          <th scope="col" class="end">
            Nodes
          </th>
          <th scope="col" class="end">
            {part.failures > 0 ? 'Free after the failover' : 'Free memory'}
          </th>
        </tr>
      </thead>
      <tbody>
        {part.rows.map(({ memory, hosts, free }) => (
          <ExplainedRow key={memory} explained={free} columns={3} class={memory === chosen ? 'chosen' : undefined}>
            <th scope="row">
              <button type="button" aria-pressed={memory === chosen} onClick={() => change({ newMemory: memory })}>
                {`${memory} GB`}
              </button>
            </th>
            <td class="end">{hosts === null ? 'none is enough' : formatNumber(hosts)}</td>
          </ExplainedRow>
        ))}
      </tbody>
    </table>
  );
}

/** Shows why the nodes and storage of the opening sentence are needed. */
export function NeededNodes(props: NeededProps): VNode {
  const { part, values, change } = props;
  return (
    <Question
      title="What is needed?"
      fields={
        <>
          <NumberField
            label="Memory of each node"
            unit="GB"
            value={values.newMemory ?? part.newMemory}
            max={sizes.max}
            steps={sizes.server}
            onChange={(newMemory) => change({ newMemory })}
          />
          <OptionalNumber
            label="Processors"
            unit="logical"
            value={values.newProcessors ?? 0}
            usual={part.newProcessors > 0 ? String(part.newProcessors) : ''}
            max={2048}
            onChange={(newProcessors) => change({ newProcessors })}
          />
          <OptionalNumber
            label="Growth"
            unit="%"
            usual="0"
            value={values.growth ?? 0}
            max={1000}
            onChange={(growth) => change({ growth })}
          />
          <Failures failures={values.failures ?? part.failures} change={change} />
        </>
      }
      chart={
        <>
          {part.pools.map((pool) => (
            <Pool key={pool.title} {...pool} />
          ))}
          <OtherSizes {...props} />
        </>
      }
    >
      <Resources {...part} />
      {part.today && <WhyNot why={part.today} />}
      {part.why && <WhyNot why={part.why} />}
      {part.note !== null && <p>{part.note}</p>}
    </Question>
  );
}
