/** The instructions of a maintenance plan. In the patch night they are folded, and the order of the nodes can be changed. */
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { MaintenanceStepView, MaintenanceView, StepLine } from '../../src/protocol/maintenance';
import type { FromPlanPage, PlanAction, PlanValues } from '../../src/protocol/planning';
import { formatNumber } from '../../src/util/text';
import { IconButton, LinkButton } from '../shared/controls';
import { Fold } from '../shared/Fold';
import { Icon } from '../shared/icons';

/** Performs an action with the whole plan, or with the plan for one `host`. */
export type Act = (action: PlanAction, given?: Omit<Extract<FromPlanPage, { type: 'act' }>, 'type' | 'action'>) => void;

interface StepsProps {
  readonly plan: MaintenanceView;
  readonly change: (values: PlanValues) => void;
  readonly act: Act;
}

/** Nodes that a long plan shows at first. */
const maxSteps = 16;

function Lines({ lines }: { readonly lines: readonly StepLine[] }): VNode {
  return (
    <ol class="work-steps">
      {lines.map(({ kind, time, day, text, reason }, index) => (
        <li key={index} class={`line-${kind}`}>
          <span class="quiet">
            {time} {day !== '' && <small>{day}</small>}
          </span>
          <div>
            {kind === 'work' ? <b>{text}</b> : text}
            {reason !== '' && <p class="quiet">{reason}</p>}
          </div>
        </li>
      ))}
    </ol>
  );
}

function Instructions({ step: { lines, risk } }: { readonly step: MaintenanceStepView }): VNode {
  return (
    <>
      <Lines lines={lines} />
      {risk !== null && (
        <p class="risk">
          <Icon name="warning" />
          <span>{risk}</span>
        </p>
      )}
    </>
  );
}

interface NodeProps {
  readonly step: MaintenanceStepView;
  readonly index: number;
  readonly order: readonly string[];
  readonly act: Act;
  readonly reorder: (names: readonly string[]) => void;
}

function NodeStep({ step, index, order, act, reorder }: NodeProps): VNode {
  const { host, when } = step;
  const others = order.filter((name) => name !== host);
  return (
    <li class="step" aria-label={`Step ${index + 1}: ${host}`}>
      <header>
        <span class="count">{index + 1}</span>
        <div>
          <h3>{host}</h3>
          <span class="quiet">{when}</span>
        </div>
        <IconButton title={`Simulate the maintenance of ${host}`} onClick={() => act('stepThroughPlan', { host })}>
          <Icon name="play" />
        </IconButton>
        <IconButton
          title={`Update ${host} earlier`}
          disabled={index === 0}
          onClick={() => reorder(others.toSpliced(index - 1, 0, host))}
        >
          <Icon name="up" />
        </IconButton>
        <IconButton
          title={`Update ${host} later`}
          disabled={index === order.length - 1}
          onClick={() => reorder(others.toSpliced(index + 1, 0, host))}
        >
          <Icon name="down" />
        </IconButton>
        <IconButton title={`Leave out ${host}`} disabled={others.length === 0} onClick={() => reorder(others)}>
          <Icon name="close" />
        </IconButton>
      </header>
      <Instructions step={step} />
    </li>
  );
}

function MigrationSpeed({ plan: { speed, network }, act }: StepsProps): VNode {
  return (
    <p class="quiet">
      Live migrations count on {speed} Gbit/s{network === null ? '. ' : ' in network '}
      <LinkButton onClick={() => act('showNetwork')}>{network ?? 'Add Network…'}</LinkButton>
    </p>
  );
}

function PatchNight(props: StepsProps): VNode {
  const { plan, change, act } = props;
  const [isWhole, setWhole] = useState(false);
  const order = plan.steps.map(({ host }) => host);
  // A plan for only some nodes is a trial. The design and its report have all of them.
  const reorder = (names: readonly string[]): void =>
    names.length < order.length + plan.left.length ? change({ order: names }) : act('setOrder', { texts: names });
  const hasOwnOrder = plan.order === null && plan.left.length === 0 && order.length > 1;
  return (
    <Fold title="Steps" count={formatNumber(order.length)}>
      {plan.order !== null && <p class="quiet">{plan.order}</p>}
      {hasOwnOrder && (
        <p>
          <LinkButton onClick={() => act('setOrder', { texts: [] })}>Use the Suggested Order</LinkButton>
        </p>
      )}
      <Lines lines={plan.preparations} />
      <ol class="steps">
        {(isWhole ? plan.steps : plan.steps.slice(0, maxSteps)).map((step, index) => (
          <NodeStep key={step.host} step={step} index={index} order={order} reorder={reorder} act={act} />
        ))}
      </ol>
      {order.length > maxSteps && (
        <p>
          <LinkButton onClick={() => setWhole(!isWhole)}>
            {isWhole ? `Show the First ${maxSteps} Nodes` : `Show All ${order.length} Nodes`}
          </LinkButton>
        </p>
      )}
      <MigrationSpeed {...props} />
    </Fold>
  );
}

export function Steps(props: StepsProps): VNode {
  const { element, preparations, steps } = props.plan;
  if (element === null) return <PatchNight {...props} />;
  return (
    <section class="element-steps" aria-label="Steps">
      <h3>Steps</h3>
      <Lines lines={preparations} />
      {steps.map((step) => (
        <Instructions key={step.host} step={step} />
      ))}
      <MigrationSpeed {...props} />
    </section>
  );
}
