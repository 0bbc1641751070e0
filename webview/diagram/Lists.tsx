/** The lists below a diagram: what happens if one element fails, and the findings with their fixes. */

import type { VNode } from 'preact';
import type { ViewName } from '../../src/diagram/diagram';
import type { ShapeFinding } from '../../src/protocol/diagram';
import type { FindingsView, SingleFaultRow } from '../../src/protocol/overview';
import { KindIcon } from '../shared/drawing';
import { Button, LinkButton } from '../shared/controls';
import { Icon, type IconName } from '../shared/icons';
import { faultOf } from './faults';
import type { SendFromPanel } from './host';
import type { PanelState } from './state';

const outcomeIcons: Readonly<Record<SingleFaultRow['outcome'], IconName>> = {
  keepsRunning: 'present',
  interrupted: 'present',
  staysDown: 'error',
  notTested: 'information',
};

/** While the design is edited, the rows of the earlier version stay, so that nothing below them jumps. */
export function SingleFaultList({
  state,
  send,
}: {
  readonly state: PanelState;
  readonly send: SendFromPanel;
}): VNode | null {
  const { singleFaults, version = 0 } = state;
  const isCurrent = singleFaults !== undefined && singleFaults.version >= version;
  const { rows = [], notes = [] } = singleFaults?.faults ?? {};
  const hint = rows.length > 0 ? 'select a row to step through it' : '';
  return (
    <section class="single-faults" aria-busy={!isCurrent}>
      <h2>
        If it fails <span>{isCurrent ? hint : 'simulating…'}</span>
      </h2>
      <ul class={isCurrent ? 'rows' : 'rows outdated'}>
        {rows.map(({ label, faults, outcome, text, detail, action, needsAdministrator, mayLoseData }) => (
          <li key={action}>
            <button type="button" title={detail} onClick={() => send({ type: 'simulate', action })}>
              <span class="with-icon name">
                <KindIcon kind={faults[0]?.kind ?? 'resource'} />
                {label}
              </span>
              <span class="with-icon">
                <Icon name={needsAdministrator ? 'administrator' : mayLoseData ? 'warning' : outcomeIcons[outcome]} />
                {text}
              </span>
              <Icon name="play" size={14} />
            </button>
          </li>
        ))}
      </ul>
      {notes.map((note) => (
        <p key={note} class="quiet">
          {note}
        </p>
      ))}
    </section>
  );
}

const severityIcons: Readonly<Record<ShapeFinding['severity'], IconName>> = {
  error: 'error',
  warning: 'warning',
  info: 'information',
  hint: 'information',
};

interface FindingProps {
  readonly finding: ShapeFinding;
  /** Id of the element whose failure shows what the finding warns of. */
  readonly fails?: string | null;
  readonly send: SendFromPanel;
}

/** What a button calls the kinds of elements whose name would not be understood. */
const unnamed: Readonly<Record<string, string>> = { witness: 'the Witness', link: 'the Link' };

/** A finding with its fixes and links. */
export function FindingItem({ finding, fails, send }: FindingProps): VNode {
  const { severity, code, message, fixes, uri, range } = finding;
  const action = typeof fails === 'string' ? faultOf(fails) : undefined;
  const [kind = '', ...rest] = fails?.split(':') ?? [];
  const name = unnamed[kind] ?? rest.join(':');
  return (
    <li class="finding">
      <Icon name={severityIcons[severity]} />
      <div>
        <p>
          <span class="unseen">{`${severity}: `}</span>
          {message}
        </p>
        <div class="actions">
          {fixes.map((fix) => (
            <Button key={fix} onClick={() => send({ type: 'fix', uri, range, title: fix })}>
              {fix}
            </Button>
          ))}
          {action !== undefined && (
            <LinkButton onClick={() => send({ type: 'simulate', action })}>{`Fail ${name}`}</LinkButton>
          )}
          <LinkButton onClick={() => send({ type: 'place', uri, line: range.start.line })}>Go to Text</LinkButton>
          <LinkButton onClick={() => send({ type: 'rule', code })}>Show Rule</LinkButton>
        </div>
      </div>
    </li>
  );
}

interface FindingsProps {
  readonly findings: FindingsView;
  readonly view: ViewName;
  readonly send: SendFromPanel;
}

/** The most severe findings that concern a view. */
export function FindingList({ findings, view, send }: FindingsProps): VNode | null {
  const listed = findings.listed.filter(({ views }) => views.includes(view));
  const others = findings.count - listed.length;
  if (findings.count === 0) return null;
  return (
    <section class="findings" aria-label="Findings">
      <ul>
        {listed.map((finding, index) => (
          <FindingItem key={index} finding={finding} fails={finding.elementToFail} send={send} />
        ))}
      </ul>
      {others > 0 && (
        <p class="quiet">{`The Problems view lists ${others} other ${others === 1 ? 'finding' : 'findings'}.`}</p>
      )}
    </section>
  );
}
