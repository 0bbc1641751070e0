/** The lists below a diagram: what happens if one element fails, and the findings with their fixes. */

import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { Diagram } from '../../src/diagram/diagram';
import type { ShapeFinding } from '../../src/protocol/diagram';
import type { FindingsView, SingleFaultRow } from '../../src/protocol/overview';
import { formatCount } from '../../src/util/text';
import { Assumptions } from '../shared/Assumptions';
import { KindIcon } from '../shared/drawing';
import { Fold } from '../shared/Fold';
import { Button, LinkButton } from '../shared/controls';
import { Icon, type IconName } from '../shared/icons';
import { Calculated } from '../shared/waiting';
import type { SendFromPanel } from './host';
import { shownFaults, type PanelState } from './state';

const markIcons: Readonly<Record<SingleFaultRow['mark'], IconName>> = {
  none: 'information',
  green: 'present',
  amber: 'warning',
  red: 'error',
};

function isHarmless({ outcome, mark }: SingleFaultRow): boolean {
  return outcome === 'keepsRunning' && (mark === 'green' || mark === 'none');
}

/** A failover is what most users want to see first, and a small window only has space for a few rows. */
function withNodeFirst(rows: readonly SingleFaultRow[]): readonly SingleFaultRow[] {
  const node = rows.find(({ faults }) => faults[0]?.kind === 'node');
  return node ? [node, ...rows.filter((row) => row !== node)] : rows;
}

function FaultItem({ row, send }: { readonly row: SingleFaultRow; readonly send: SendFromPanel }): VNode {
  const { label, faults, mark, text, detail, action, needsAdministrator } = row;
  return (
    <li>
      <button type="button" title={detail} onClick={() => send({ type: 'simulate', action })}>
        <span class="with-icon name">
          <KindIcon kind={faults[0]?.kind ?? 'resource'} />
          {label}
        </span>
        <span class="with-icon">
          <Icon name={needsAdministrator ? 'administrator' : markIcons[mark]} />
          {text}
        </span>
        <Icon name="play" size={14} />
      </button>
    </li>
  );
}

/** While the design is edited, the rows of the earlier version stay until there are new ones, so that nothing below them jumps. */
export function SingleFaultList({
  state,
  send,
}: {
  readonly state: PanelState;
  readonly send: SendFromPanel;
}): VNode | null {
  const { diagram } = state;
  const { faults: shown, isOutdated, isUnchecked, stage } = shownFaults(state);
  const application = [state.selected, diagram?.show?.shown].find((id) => id?.startsWith('application:'));
  const { notes = [], assumptions = [] } = shown;
  const { rows = [] } = application ? (shown.applications?.find(({ id }) => id === application) ?? {}) : shown;
  const [isOpen, setOpen] = useState(false);
  if (diagram?.view !== 'overview' && !(diagram?.view === 'dependencies' && application)) return null;
  const harmless = rows.filter(isHarmless);
  const commonText = harmless.every(({ text }) => text === harmless[0]?.text) ? harmless[0]?.text : undefined;
  const isFolded = harmless.length > 1;
  const item = (row: SingleFaultRow): VNode => <FaultItem key={row.action} row={row} send={send} />;
  const hints = {
    simulating: 'simulating…',
    checking: 'still checking for open questions…',
    complete: rows.length > 0 ? 'select a row to step through it' : '',
  };
  return (
    <section class="single-faults" aria-busy={stage !== 'complete'} data-unchecked={isUnchecked || undefined}>
      <h2>
        If it fails <span>{hints[stage]}</span>
      </h2>
      <ul class={isOutdated ? 'rows outdated' : 'rows'}>
        {withNodeFirst(rows.filter((row) => !isFolded || !isHarmless(row))).map(item)}
        {isFolded && (
          <li>
            <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
              <span class="with-icon name">
                <Icon name={isOpen ? 'down' : 'right'} />
                {formatCount(
                  harmless.flatMap(({ faults }) => faults).length,
                  harmless.length < rows.length ? 'other' : 'element',
                )}
              </span>
              <span class="with-icon">
                <Icon name={markIcons[harmless[0]?.mark ?? 'none']} />
                {commonText ?? 'No outage'}
              </span>
            </button>
          </li>
        )}
        {isFolded && isOpen && harmless.map(item)}
      </ul>
      <Calculated isOutdated={isOutdated}>
        <Assumptions assumptions={assumptions} />
        {notes.map((note) => (
          <p key={note} class="quiet">
            {note}
          </p>
        ))}
      </Calculated>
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
  const { severity, code, message, detail, fixes, uri, range } = finding;
  const [kind = '', ...rest] = fails?.split(':') ?? [];
  const name = unnamed[kind] ?? rest.join(':');
  return (
    <li class="finding">
      <Icon name={severityIcons[severity]} />
      <div>
        <p title={detail}>
          <span class="unseen">{`${severity}: `}</span>
          {message}
        </p>
        <div class="actions">
          {fixes.map((fix) => (
            <Button key={fix} onClick={() => send({ type: 'fix', uri, range, title: fix })}>
              {fix}
            </Button>
          ))}
          {typeof fails === 'string' && (
            <LinkButton onClick={() => send({ type: 'fail', id: fails })}>{`Fail ${name}`}</LinkButton>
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
  readonly diagram: Diagram;
  readonly send: SendFromPanel;
}

/** The most severe findings that concern a view. Errors and warnings are open, and the rest is folded. */
export function FindingList({ findings, diagram, send }: FindingsProps): VNode | null {
  const { view, show, shapes } = diagram;
  const isShown = (elements: readonly string[]): boolean =>
    show?.shown === undefined ||
    shapes.some(({ element = '', isReference }) => elements.includes(element) && !isReference);
  const listed = findings.listed.filter(({ views, elements }) => views.includes(view) && isShown(elements));
  if (listed.length === 0) return null;
  const open = listed.filter(({ severity }) => severity === 'error' || severity === 'warning');
  const folded = listed.filter((finding) => !open.includes(finding));
  const list = (some: typeof listed): VNode => (
    <ul>
      {some.map((finding, index) => (
        <FindingItem key={index} finding={finding} fails={finding.elementToFail} send={send} />
      ))}
    </ul>
  );
  return (
    <section class="findings" aria-label="Findings">
      {list(open)}
      {folded.length > 0 && (
        <Fold title="Information" count={formatCount(folded.length, 'finding')}>
          {list(folded)}
        </Fold>
      )}
    </section>
  );
}
