/** The page *Maintenance*: the order in which the nodes are drained and updated, and the effects on their roles. */
import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { MaintenanceStepView, MaintenanceView, NameList } from '../../src/protocol/maintenance';
import type { FromPlanPage, PlanAction, PlanValues } from '../../src/protocol/planning';
import { formatNumber } from '../../src/util/text';
import { readTimeOfDay, timeOfDayAdvice } from '../../src/util/time-of-day';
import { InputField } from '../shared/Field';
import { Assumptions } from '../shared/Assumptions';
import { Button, IconButton, LinkButton } from '../shared/controls';
import { Fold } from '../shared/Fold';
import { Icon } from '../shared/icons';
import { NumberField } from '../shared/plan-fields';
import { PlanPage } from '../shared/planning';
import { usePlan, type PlanHost } from '../shared/plan-state';
import { TimeLine } from './TimeLine';
import './maintenance.css';

/** The longest update of a node: a week. */
const maxMinutes = 10_080;

/** Performs an action with the whole plan, or with the plan for one `host`. */
type Act = (action: PlanAction, given?: Omit<Extract<FromPlanPage, { type: 'act' }>, 'type' | 'action'>) => void;

interface PartProps {
  readonly plan: MaintenanceView;
  readonly act: Act;
}

function Fields({ plan, act }: PartProps): VNode {
  const [start, setStart] = useState(plan.start);
  const [isRefused, setRefused] = useState(false);
  const showStart = (text: string): void => {
    setStart(text);
    setRefused(false);
  };
  useEffect(() => showStart(plan.start), [plan.start]);
  const commitStart = (): void => {
    if (readTimeOfDay(start.trim()) === undefined) setRefused(true);
    else act('setStart', { texts: [start.trim()] });
  };
  return (
    <div class="assumptions">
      <div onChange={commitStart}>
        <InputField
          label="Start time"
          usual="22:00"
          value={start}
          refusal={isRefused ? timeOfDayAdvice : undefined}
          onInput={showStart}
        />
      </div>
      <NumberField
        label="Update of a node"
        unit="min"
        value={plan.updateMinutes}
        range={[0.1, maxMinutes]}
        waits
        onChange={(typed) => act('setUpdateTime', { typed })}
      />
      <p class="migration-network">
        Live migrations count on {plan.speed} Gbit/s{plan.network === null ? '. ' : ' in network '}
        <LinkButton onClick={() => act('showNetwork')}>{plan.network ?? 'Add Network…'}</LinkButton>
      </p>
    </div>
  );
}

/** Nodes that a long plan shows at first. */
const maxSteps = 16;

interface LengthProps {
  readonly count: number;
  readonly isWhole: boolean;
  readonly setWhole: (isWhole: boolean) => void;
}

/** Shows the other nodes of a long plan, or hides them. */
function Length({ count, isWhole, setWhole }: LengthProps): VNode | null {
  if (count <= maxSteps) return null;
  return (
    <p>
      <LinkButton onClick={() => setWhole(!isWhole)}>
        {isWhole ? `Show the First ${maxSteps} Nodes` : `Show All ${count} Nodes`}
      </LinkButton>
    </p>
  );
}

function formatNames({ names, others }: NameList): string {
  return [...names, ...(others > 0 ? [`${formatNumber(others)} more`] : [])].join(', ');
}

/** Lists the roles that have to be off during a step, with the reason. */
function Off({ label, list, why }: { label: string; list: NameList; why: string }): VNode | null {
  if (list.names.length === 0) return null;
  return (
    <>
      <dt>{label}</dt>
      <dd>
        <div>
          <b class="interrupted">{formatNames(list)}</b>
          {`: ${why}`}
        </div>
      </dd>
    </>
  );
}

function Moves({ label, text }: { label: string; text: string | null }): VNode | null {
  if (text === null) return null;
  return (
    <>
      <dt>{label}</dt>
      <dd>{`live: ${text}`}</dd>
    </>
  );
}

function GuestSteps({ text }: { text: string | null }): VNode | null {
  if (text === null) return null;
  return (
    <>
      <dt>Guests</dt>
      <dd>{text}</dd>
    </>
  );
}

function Saving({ text }: { text: string | null }): VNode | null {
  if (text === null) return null;
  return (
    <>
      <dt class="quiet">of which</dt>
      <dd>{text}</dd>
    </>
  );
}

interface StepProps {
  readonly step: MaintenanceStepView;
  readonly index: number;
  readonly order: readonly string[];
  readonly catchUp: string;
  readonly act: Act;
  readonly reorder: (names: readonly string[]) => void;
}

function Step({ step, index, order, catchUp, act, reorder }: StepProps): VNode {
  const { host, when, load, drain, update, back, repair, targets, risk } = step;
  const others = order.filter((name) => name !== host);
  const isAlone = others.length === 0;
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
        <IconButton title={`Leave out ${host}`} disabled={isAlone} onClick={() => reorder(others)}>
          <Icon name="close" />
        </IconButton>
      </header>
      <dl>
        <GuestSteps text={step.guestsBefore} />
        <Off label="Stop first" list={step.stopFirst} why="memory needed for the drain" />
        {step.failovers !== null && [<dt key="failover">Fail over first</dt>, <dd key="groups">{step.failovers}</dd>]}
        <Moves label="Move first" text={step.moveFirst} />
        <dt>Drain</dt>
        <dd>
          {load}
          <span>{drain}</span>
        </dd>
        <Saving text={step.savingInDrain} />
        {targets.map((target) => [
          <dt key={target.host} class="quiet">{`to ${target.host}`}</dt>,
          <dd key={`${target.host} VMs`}>
            <ul>
              {target.machines.map(({ name, isInterrupted }) => (
                <li key={name} class={isInterrupted ? 'interrupted' : undefined}>
                  {name}
                  {isInterrupted && <span class="unseen"> (interrupted)</span>}
                </li>
              ))}
              {target.others > 0 && <li>{`${formatNumber(target.others)} more`}</li>}
            </ul>
          </dd>,
        ])}
        <Off label="Off" list={step.stuck} why="no other node possible" />
        <Off label="Stopped" list={step.preempted} why="memory needed for others" />
        <dt>Update</dt>
        <dd>
          and restart
          <span>{update}</span>
        </dd>
        <GuestSteps text={step.guestsBeforeFailback} />
        {back !== null && [
          <dt key="return">Return</dt>,
          <dd key="return time">
            {step.returning}
            <span>{back}</span>
          </dd>,
        ]}
        <Saving text={step.savingInReturn} />
        <Moves label="Move back" text={step.moveBack} />
        {step.start !== null && [<dt key="start">Start</dt>, <dd key="started">{step.start}</dd>]}
        {repair !== null && [
          <dt key="storage">Data</dt>,
          <dd key="storage time">
            {`${catchUp}, before the next node`}
            <span>{repair}</span>
          </dd>,
        ]}
        <GuestSteps text={step.guestsAfter} />
      </dl>
      {risk !== null && (
        <p class="risk">
          <Icon name="warning" />
          {risk.text}
        </p>
      )}
    </li>
  );
}

function Reasons({ plan: { interrupted }, act }: PartProps): VNode | null {
  if (interrupted.length === 0) return null;
  return (
    <Fold title="Why roles are interrupted">
      {interrupted.map(({ why, canRaise, machines, others }) => (
        <div key={why} class="interruptions">
          <b>{formatNames({ names: machines.map(({ name }) => name), others })}</b>
          <p>{why}</p>
          {canRaise && <Button onClick={() => act('raisePriority')}>Raise to Medium Priority</Button>}
        </div>
      ))}
    </Fold>
  );
}

function Plan({ plan, change, act }: PartProps & { readonly change: (values: PlanValues) => void }): VNode {
  const order = plan.steps.map(({ host }) => host);
  // A plan for only some nodes is a trial. The design and its report have all of them.
  const reorder = (names: readonly string[]): void =>
    names.length < order.length + plan.left.length ? change({ order: names }) : act('setOrder', { texts: names });
  const hasOwnOrder = plan.order === null && plan.left.length === 0 && order.length > 1;
  const [isWhole, setWhole] = useState(false);
  const shown = isWhole ? order.length : maxSteps;
  const length = <Length count={order.length} isWhole={isWhole} setWhole={setWhole} />;
  return (
    <>
      {plan.obstacles !== null && <p>{plan.obstacles}</p>}
      {plan.advice !== null && <p>{plan.advice}</p>}
      {plan.steps.some(({ moveFirst }) => moveFirst !== null) && (
        <p>
          This plan needs the live moves in its steps. A drain alone does not make them.{' '}
          <LinkButton onClick={() => act('setMoveFirst', { typed: 0 })}>Plan Without Them</LinkButton>
        </p>
      )}
      <div class="actions">
        <Button primary onClick={() => act('stepThroughPlan')}>
          Step Through
        </Button>
        <Button title="Add the plan to the design as a scenario" onClick={() => act('addScenario')}>
          Add Scenario
        </Button>
        <Button title="Save the commands as a PowerShell checklist" onClick={() => act('saveChecklist')}>
          Save Checklist…
        </Button>
      </div>
      <Fields plan={plan} act={act} />
      <TimeLine plan={plan} shownSteps={shown} />
      {length}
      {plan.left.length > 0 && (
        <p>
          {`Left out: ${plan.left.join(', ')}. `}
          <LinkButton onClick={() => change({ order: undefined })}>Plan All Nodes</LinkButton>
        </p>
      )}
      <Reasons plan={plan} act={act} />
      <Fold title="Steps and their order" count={formatNumber(order.length)}>
        <p class="quiet">
          {plan.order} Marked roles are interrupted, all others move live.{' '}
          {hasOwnOrder && (
            <LinkButton onClick={() => act('setOrder', { texts: [] })}>Use the Suggested Order</LinkButton>
          )}
        </p>
        <ol class="steps">
          {plan.steps.slice(0, shown).map((step, index) => (
            <Step
              key={step.host}
              step={step}
              index={index}
              order={order}
              reorder={reorder}
              act={act}
              catchUp={plan.catchUp}
            />
          ))}
        </ol>
        {length}
      </Fold>
      {plan.displaced !== null && <p>{plan.displaced}</p>}
      <Assumptions assumptions={plan.assumptions} />
    </>
  );
}

/** Shows the plan for the values that the user has chosen. */
export function MaintenancePage({ host }: { readonly host: PlanHost }): VNode {
  const [shown, change, perform] = usePlan(host);
  const plan = shown.answers.maintenance;
  const act: Act = (action, given) => perform({ action, ...given });
  return (
    <PlanPage
      host={host}
      shown={shown}
      verdict={plan?.verdict}
      part="maintenance"
      questions={{ questions: plan?.questions }}
      question={{ page: 'maintenance', order: shown.values?.order }}
      waiting="Simulating the maintenance of each node…"
    >
      {plan && <Plan plan={plan} change={change} act={act} />}
    </PlanPage>
  );
}
