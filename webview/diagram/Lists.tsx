/** The lists below a diagram: what happens if one element fails, and the findings with their fixes. */

import type { VNode } from 'preact';
import type { ShapeKind } from '../../src/diagram/diagram';
import type { ShapeFinding } from '../../src/protocol/diagram';
import type { FindingsView, SingleFaultRow } from '../../src/protocol/overview';
import { KindIcon } from '../shared/KindIcon';
import { LinkButton } from '../shared/controls';
import { Icon, type IconName } from '../shared/icons';
import { faultOf } from './faults';
import type { Send } from './host';
import type { PanelState } from './state';

const outcomeIcons: Readonly<Record<SingleFaultRow['outcome'], IconName>> = {
  keepsRunning: 'present',
  interrupted: 'present',
  staysDown: 'error',
  notTested: 'information',
};

const faultKinds: readonly ShapeKind[] = ['node', 'site', 'rack', 'storage', 'disk', 'network', 'witness'];

/** While the design is edited, the rows of the earlier version stay, so that nothing below them jumps. */
export function SingleFaults({ state, send }: { readonly state: PanelState; readonly send: Send }): VNode | null {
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
        {rows.map(({ label, faults, outcome, text, detail, action }) => (
          <li key={action}>
            <button type="button" title={detail} onClick={() => send({ type: 'simulate', action })}>
              <span class="with-icon name">
                <KindIcon kind={faultKinds.find((kind) => kind === faults[0]?.kind) ?? 'resource'} />
                {label}
              </span>
              <span class="with-icon">
                <Icon name={outcomeIcons[outcome]} />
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
  /** The action that shows what the finding says, if there is one. */
  readonly action?: string | undefined;
  readonly send: Send;
}

export function Finding({ finding, action, send }: FindingProps): VNode {
  const { severity, code, message, fix, uri, range } = finding;
  return (
    <li class="finding">
      <Icon name={severityIcons[severity]} />
      <div>
        <p>
          <span class="unseen">{`${severity}: `}</span>
          {message}
        </p>
        <div class="actions">
          {fix !== null && <LinkButton onClick={() => send({ type: 'fix', uri, range, title: fix })}>{fix}</LinkButton>}
          {action !== undefined && (
            <LinkButton onClick={() => send({ type: 'simulate', action })}>Simulate Its Failure</LinkButton>
          )}
          <LinkButton onClick={() => send({ type: 'place', uri, line: range.start.line })}>Go to Text</LinkButton>
          <LinkButton onClick={() => send({ type: 'rule', code })}>Show Rule</LinkButton>
        </div>
      </div>
    </li>
  );
}

export function Findings({ findings, send }: { readonly findings: FindingsView; readonly send: Send }): VNode | null {
  const { listed, count } = findings;
  if (count === 0) return null;
  return (
    <section class="findings" aria-label="Findings">
      <ul>
        {listed.map((finding, index) => {
          const { code, element } = finding;
          const action = code === 'design/single-point-of-failure' && element !== null ? faultOf(element) : undefined;
          return <Finding key={index} finding={finding} action={action} send={send} />;
        })}
      </ul>
      {count > listed.length && <p class="quiet">{`The Problems view lists ${count - listed.length} more.`}</p>}
    </section>
  );
}
