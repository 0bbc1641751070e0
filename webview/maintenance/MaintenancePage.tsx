/** The page *Maintenance*: how an element, or each node in turn, is taken out of service, and who notices. */
import type { VNode } from 'preact';
import type { MaintenanceView } from '../../src/protocol/maintenance';
import type { PlanValues } from '../../src/protocol/planning';
import { Assumptions } from '../shared/Assumptions';
import { Button, LinkButton } from '../shared/controls';
import { Fold } from '../shared/Fold';
import { PlanPage } from '../shared/planning';
import { usePlan, type PlanHost, type PlanState } from '../shared/plan-state';
import { Fields } from './Fields';
import { Steps, type Act } from './Steps';
import { TimeLine } from './TimeLine';
import './maintenance.css';

interface PlanProps {
  readonly plan: MaintenanceView;
  readonly shown: PlanState;
  readonly change: (values: PlanValues) => void;
  readonly act: Act;
}

function Reasons({ plan: { interrupted }, act }: PlanProps): VNode | null {
  if (interrupted.length === 0) return null;
  return (
    <Fold title="Why roles are interrupted">
      {interrupted.map(({ why, canRaise, names }) => (
        <div key={why} class="interruptions">
          <b>{names}</b>
          <p>{why}</p>
          {canRaise && <Button onClick={() => act('raisePriority')}>Raise to Medium Priority</Button>}
        </div>
      ))}
    </Fold>
  );
}

function Plan(props: PlanProps): VNode {
  const { plan, change, act } = props;
  const { applications, roles } = plan.timeLine;
  return (
    <>
      <Fields {...props} />
      <div class="actions">
        <Button primary onClick={() => act('stepThroughPlan')}>
          Step Through
        </Button>
        <Button title="Add the plan to the design as a scenario" onClick={() => act('addScenario')}>
          Add Scenario
        </Button>
        <Button
          title="Save the steps with their checks and commands, to print them"
          onClick={() => act('saveChecklist')}
        >
          Save Checklist…
        </Button>
      </div>
      <TimeLine key={plan.element} timeLine={plan.timeLine} />
      {plan.unaffected !== '' && <p class="quiet">{plan.unaffected}</p>}
      <p class="plan-links">
        {applications.length + roles.length > 0 && (
          <LinkButton onClick={() => act('copyAnnouncement')}>Copy Announcement</LinkButton>
        )}
        <LinkButton onClick={() => act('saveScript')}>Save PowerShell Script…</LinkButton>
      </p>
      {plan.obstacles !== null && <p>{plan.obstacles}</p>}
      {plan.advice !== null && <p>{plan.advice}</p>}
      {plan.movesFirst && (
        <p>
          This plan needs the live moves in its steps. A drain alone does not make them.{' '}
          <LinkButton onClick={() => act('setMoveFirst', { typed: 0 })}>Plan Without Them</LinkButton>
        </p>
      )}
      {plan.left.length > 0 && (
        <p>
          {`Left out: ${plan.left.join(', ')}. `}
          <LinkButton onClick={() => change({ order: undefined })}>Plan All Nodes</LinkButton>
        </p>
      )}
      <Steps {...props} />
      <Reasons {...props} />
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
  const { element, work_ms, order } = shown.values ?? {};
  return (
    <PlanPage
      host={host}
      shown={shown}
      verdict={plan?.verdict}
      part="maintenance"
      questions={{ questions: plan?.questions }}
      question={{ page: 'maintenance', element, work_ms, order }}
      waiting={element === undefined ? 'Simulating the maintenance of each node…' : 'Simulating the work…'}
    >
      {plan && <Plan plan={plan} shown={shown} change={change} act={act} />}
    </PlanPage>
  );
}
