/** The page *Capacity*: which nodes and storage are needed, and how many more virtual machines fit. */
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { CapacityMore, CapacityReplaced } from '../../src/protocol/capacity';
import type { PlanAnswer, PlanReason } from '../../src/protocol/pages';
import { formatNumber } from '../../src/util/text';
import { Assumptions } from '../shared/Assumptions';
import { Button, LinkButton } from '../shared/controls';
import { usePlan, type PlanHost } from '../shared/plan-state';
import { NumberField, SelectField, ExplainedRow, PlanPage, WhyNot } from '../shared/planning';
import { SizingFields } from '../shared/SizingFields';
import { Alternatives } from './Alternatives';
import { Calculation, Remark, Resources } from './Needed';
import { Question, sizes, type PartProps } from './Question';
import './capacity.css';

function Bars({ title, bars, others }: CapacityMore): VNode {
  const width = (share: number): { readonly width: string } => ({ width: `${share * 100}%` });
  return (
    <figure>
      <figcaption>{title}</figcaption>
      <table class="bars">
        <tbody>
          {bars.map(({ host, used, added, free }) => (
            <ExplainedRow key={host} explained={free} columns={3}>
              <th scope="row" title={host}>
                {host}
              </th>
              <td class="bar" aria-hidden="true">
                <span>
                  {used > 0 && <i class="used" style={width(used)} />}
                  {added > 0 && <i class="added" style={width(added)} />}
                  <i class="free" />
                </span>
              </td>
            </ExplainedRow>
          ))}
        </tbody>
      </table>
      <p class="key" aria-hidden="true">
        <i class="used" /> in use <i class="added" /> new <i class="free" /> free
        {others > 0 && <span>{`${formatNumber(others)} more nodes have at least as much free`}</span>}
      </p>
    </figure>
  );
}

function More({ part, values, change, act }: PartProps & { readonly part: CapacityMore }): VNode {
  const { like, more } = part;
  const memory = values.vmMemory ?? part.vmMemory;
  const isBesideOthers = Boolean(values.growth) || values.newMemory !== undefined;
  const today = `today’s nodes${values.growth ? ', without growth' : ''}`;
  const alike = like.find((one) => one.memory === memory);
  return (
    <Question
      title="How many more VMs fit"
      count={isBesideOthers ? `${formatNumber(more)} on ${today}` : formatNumber(more)}
      fields={
        <>
          {like.length > 0 && (
            <SelectField
              label="Like"
              value={alike?.name ?? ''}
              options={[
                ...(alike ? [] : [{ value: '', label: 'another size' }]),
                ...like.map((one) => ({ value: one.name, label: `${one.name}, ${one.memory} GB` })),
              ]}
              onChange={(name) => {
                const chosen = like.find((one) => one.name === name);
                if (chosen) change({ vmMemory: chosen.memory });
              }}
            />
          )}
          <NumberField
            label="Memory of each"
            unit="GB"
            value={memory}
            max={sizes.max}
            steps={sizes.machine}
            onChange={(vmMemory) => change({ vmMemory })}
          />
        </>
      }
      chart={<Bars {...part} />}
    >
      <Reply answer={part} />
      {part.placement !== null && <p>{part.placement}</p>}
      {part.stopped !== null && <p>{isBesideOthers ? `On ${today}: ${part.stopped}` : part.stopped}</p>}
      <div class="actions">
        {more > 0 && (
          <Button
            onClick={() => act('addMachines')}
          >{`Add ${formatNumber(more)} ${more === 1 ? 'VM' : 'VMs'} to Design`}</Button>
        )}
        {part.canStepThrough && (
          <LinkButton
            onClick={() => act('stepThroughMore')}
          >{`Step Through with ${formatNumber(part.tooMany)}`}</LinkButton>
        )}
      </div>
    </Question>
  );
}

function Replaced({ part, values, change, act }: PartProps & { readonly part: CapacityReplaced }): VNode {
  /** The row whose number is explained: at first that of the new host. */
  const [explainedRow, setExplainedRow] = useState(1);
  const largest = Math.max(1, ...part.rows.map(({ more }) => more));
  const host = values.host ?? part.host;
  return (
    <Question
      title="If a node is replaced"
      fields={
        <>
          <SelectField
            label="Node"
            value={host}
            options={part.hosts.map((name) => ({ value: name, label: name }))}
            onChange={(name) => change({ host: name })}
          />
          <NumberField
            label="Memory of the new node"
            unit="GB"
            value={values.hostMemory ?? part.hostMemory}
            max={sizes.max}
            steps={sizes.server}
            onChange={(hostMemory) => change({ hostMemory })}
          />
        </>
      }
      chart={
        <table class="choices">
          <thead>
            <tr>
              <th scope="col">Select a row to see what limits it</th>
              <th scope="col" class="end">
                More VMs
              </th>
              <td />
            </tr>
          </thead>
          <tbody>
            {part.rows.map(({ label, more }, index) => (
              <tr key={index} class={index === explainedRow ? 'chosen' : undefined}>
                <th scope="row">
                  <button type="button" aria-pressed={index === explainedRow} onClick={() => setExplainedRow(index)}>
                    {label}
                  </button>
                </th>
                <td class="end">{formatNumber(more)}</td>
                <td class="bar" aria-hidden="true">
                  <i style={{ width: `${(more / largest) * 100}%` }} />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      }
    >
      <Reply answer={part} why={part.rows[explainedRow]?.why ?? null} />
      <div class="actions">
        <Button onClick={() => act('changeHost')}>{`Change ${host} in Design`}</Button>
      </div>
    </Question>
  );
}

/** Shows what is needed first, and the other answers as they arrive. */
export function CapacityPage({ host }: { readonly host: PlanHost }): VNode {
  const [shown, change] = usePlan(host);
  const { answers, values = {} } = shown;
  const { more, replaced, hosts, alternatives } = answers;
  const parts: PartProps = { values, change, act: (action) => host.send({ type: 'act', action }) };
  return (
    <PlanPage host={host} shown={shown} verdict={hosts?.verdict} waiting="Simulating the loss of each node…">
      {hosts && (
        <div class="capacity">
          {hosts.givenUp && <Remark {...hosts.givenUp} />}
          <SizingFields form={hosts.form} values={values} change={change} />
          <Alternatives hosts={hosts} part={alternatives} {...parts} />
          <Resources {...hosts} />
          <Assumptions assumptions={[...hosts.assumptions, ...(alternatives?.assumptions ?? [])]} />
          <Calculation {...hosts} />
          {more && <More part={more} {...parts} />}
          {replaced && <Replaced part={replaced} {...parts} />}
          <p class="quiet">{more?.about}</p>
        </div>
      )}
    </PlanPage>
  );
}

/**
 * The answer in a few words, what it means, and why it is not better. `why` replaces that reason if the user has
 * selected another number.
 */
function Reply({ answer, why = answer.why }: { readonly answer: PlanAnswer; readonly why?: PlanReason | null }): VNode {
  const { title, detail } = answer.verdict;
  return (
    <div role="status">
      <h3 class="result">{title}</h3>
      <p>{detail}</p>
      {why && <WhyNot why={why} />}
    </div>
  );
}
