/** The text above a diagram: the verdict in the Overview, and one sentence in the other views. */

import type { VNode } from 'preact';
import { LinkButton } from '../shared/controls';
import { Icon, type IconName } from '../shared/icons';
import type { SendFromPanel } from './host';
import type { PanelState } from './state';
import './summary.css';

const marks: Readonly<Record<string, IconName>> = { online: 'present', pending: 'warning', failed: 'error' };

function Statement({ state: { diagram, singleFaults, version = 0 } }: { readonly state: PanelState }): VNode | null {
  if (!diagram || diagram.shapes.length === 0) return null;
  const { lead, rest } = diagram.sentence;
  if (diagram.view !== 'overview')
    return (
      <p class="sentence" title={lead + rest}>
        <b>{lead}</b>
        {rest}
      </p>
    );
  const { state, title, detail } = singleFaults?.faults.verdict ?? { state: '', title: lead, detail: '' };
  const isOutdated = singleFaults !== undefined && singleFaults.version < version;
  return (
    <div class={isOutdated ? 'design-verdict outdated' : 'design-verdict'} role="status">
      <Icon name={marks[state] ?? 'information'} size={20} />
      <div>
        <h1>{title}</h1>
        <p class="quiet">{detail}</p>
      </div>
    </div>
  );
}

/** A syntax error takes the place of the text, so that the diagram neither moves nor is covered. */
export function Summary({ state, send }: { readonly state: PanelState; readonly send: SendFromPanel }): VNode {
  const { uri, problem } = state;
  return (
    <div class="above-diagram">
      {problem?.type === 'unreadable' && (
        <p class="notice" role="status" title={problem.message}>
          <Icon name="warning" />
          <span>
            <LinkButton onClick={() => send({ type: 'place', uri, line: problem.line })}>
              {`Line ${problem.line + 1}`}
            </LinkButton>
            {' cannot be read, so the diagram may be outdated.'}
          </span>
        </p>
      )}
      <Statement state={state} />
    </div>
  );
}
