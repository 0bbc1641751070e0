/** The time line of a maintenance plan: when each role is interrupted, and when each node is drained, updated and used again. */
import type { VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { textWidth } from '../../src/diagram/paint/text';
import type { InterruptedService, MaintenanceView } from '../../src/protocol/maintenance';
import { sumBy } from '../../src/util/arrays';
import { formatNumber } from '../../src/util/text';
import { LinkButton } from '../shared/controls';
import { useViewport } from '../shared/measure';

interface PlanProps {
  readonly plan: MaintenanceView;
}

/** Interrupted roles that are shown at first. */
const maxRoles = 6;

/** The font size of a time of day, and the space around it, in px. */
const tickLabel = { size: 11, space: 8 } as const;

interface BarProps {
  readonly from: number;
  readonly to: number;
  /** The end of the time line. */
  readonly end: number;
  readonly kind: string;
  readonly label?: string;
}

function Bar({ from, to, end, kind, label }: BarProps): VNode | null {
  if (to <= from) return null;
  const style = { left: `${(100 * from) / end}%`, width: `${(100 * (Math.min(to, end) - from)) / end}%` };
  return <i class={kind} style={style} title={label} />;
}

/** Shows as many times of day as fit. */
function Ticks({ plan: { ticks, end_ms } }: PlanProps): VNode {
  const line = useRef<HTMLDivElement>(null);
  const { width } = useViewport(line);
  const leftOf = (at_ms: number): number => (width * at_ms) / end_ms;
  const labelWidth = tickLabel.space + Math.max(...ticks.map(({ label }) => textWidth(label, tickLabel)));
  const stride = Math.ceil(labelWidth / leftOf(ticks[1]?.at_ms ?? end_ms));
  const fitting = ticks.filter(({ at_ms }, index) => index % stride === 0 && leftOf(at_ms) + labelWidth <= width);
  return (
    <div ref={line} class="ticks" aria-hidden="true">
      {fitting.map(({ at_ms, label }) => (
        <span key={at_ms} style={{ left: `${(100 * at_ms) / end_ms}%` }}>
          {label}
        </span>
      ))}
    </div>
  );
}

function totalOf({ periods }: InterruptedService): number {
  return sumBy(periods, ({ from_ms, to_ms }) => to_ms - from_ms);
}

/** The gravest reason comes first, and within it the role that is down longest. */
function InterruptedRoles({ plan: { interrupted, end_ms } }: PlanProps): VNode {
  const services = interrupted.flatMap(({ machines }) =>
    machines.toSorted((left, right) => totalOf(right) - totalOf(left)),
  );
  const others = sumBy(interrupted, (group) => group.others);
  const [isWhole, setWhole] = useState(false);
  return (
    <>
      {(isWhole ? services : services.slice(0, maxRoles)).map(({ name, duration, periods }, index) => (
        <div key={index} class="plan-row interrupted-role">
          <div>
            <b>{name}</b> <small>{duration}</small>
          </div>
          <span role="img" aria-label={`Interrupted: ${periods.map(({ when }) => when).join(', ')}`}>
            {periods.map(({ from_ms, to_ms, when }) => (
              <Bar key={from_ms} from={from_ms} to={to_ms} end={end_ms} kind="interruption" label={when} />
            ))}
          </span>
        </div>
      ))}
      {services.length > maxRoles && (
        <p>
          {isWhole && others > 0 && `${formatNumber(others)} more are not drawn. `}
          <LinkButton onClick={() => setWhole(!isWhole)}>
            {isWhole ? 'Show Fewer Roles' : `Show ${services.length - maxRoles} More`}
          </LinkButton>
        </p>
      )}
    </>
  );
}

function Legend({ plan: { steps, interrupted } }: PlanProps): VNode {
  const entries = [
    ['interruption', 'interrupted', interrupted.length > 0],
    ['draining', 'drains', true],
    ['away', 'updates', true],
    ['returning', 'roles return', true],
    ['repairing', 'data is brought up to date', steps.some(({ repair }) => repair !== null)],
    ['unsafe', 'a second failure keeps roles down', steps.some(({ risk }) => risk !== null)],
  ] as const;
  return (
    <p class="key" aria-hidden="true">
      {entries
        .filter(([, , isDrawn]) => isDrawn)
        .map(([kind, label]) => (
          <span key={kind}>
            <i class={kind} /> {label}
          </span>
        ))}
    </p>
  );
}

export function TimeLine({ plan, shownSteps }: PlanProps & { readonly shownSteps: number }): VNode {
  const { steps, end_ms: end } = plan;
  return (
    <div class="plan-line">
      <Ticks plan={plan} />
      <InterruptedRoles plan={plan} />
      {steps.slice(0, shownSteps).map(({ host, when, from_ms, drained_ms, booted_ms, returned_ms, to_ms, risk }) => (
        <div key={host} class="plan-row">
          <b>{host}</b>
          <span role="img" aria-label={`In maintenance: ${when}`}>
            <Bar from={0} to={from_ms} end={end} kind="running" />
            <Bar from={from_ms} to={drained_ms} end={end} kind="draining" />
            <Bar from={drained_ms} to={booted_ms} end={end} kind="away" />
            <Bar from={booted_ms} to={returned_ms} end={end} kind="returning" />
            <Bar from={returned_ms} to={to_ms} end={end} kind="repairing" />
            <Bar from={to_ms} to={end} end={end} kind="running" />
            {risk !== null && <Bar from={from_ms} to={risk.until_ms} end={end} kind="unsafe" />}
          </span>
        </div>
      ))}
      <Legend plan={plan} />
    </div>
  );
}
