/** The details of the selected element: its state, its findings, what it needs, what its failure does, and what can be done with it. */

import type { VNode } from 'preact';
import { elementMenu } from '../../src/protocol/element-menu';
import { Button, IconButton, LinkButton } from '../shared/controls';
import { Icon } from '../shared/icons';
import { Consequences } from './Consequences';
import { canShowAlone } from './Drawing';
import type { SendFromPanel } from './host';
import { FindingItem } from './Lists';
import { ownShape } from './scroll-targets';
import type { PanelAction, PanelState } from './state';

type Act = (action: PanelAction) => void;

interface SelectionProps {
  readonly state: PanelState;
  readonly act: Act;
  readonly send: SendFromPanel;
}

/** An element that was clicked stays in view at the lower edge. One that was selected elsewhere only has details in Dependencies and Storage. */
export function SelectionDetails({ state, act, send }: SelectionProps): VNode | null {
  const { selection, diagram, run } = state;
  const element = diagram?.selected;
  const shape = ownShape(diagram?.shapes ?? [], element);
  if (!selection || !diagram || !shape || element === undefined) return null;
  const { id, isPicked } = selection;
  const { dependents, needs } = diagram;
  if (!isPicked && !dependents && needs === undefined) return null;
  const details = state.details?.id === id ? state.details.details : undefined;
  const facts = [...(details?.facts ?? []).map(({ label, value }) => `${label}: ${value}`), ...(details?.notes ?? [])];
  const menu = elementMenu({ ...shape, element }, run !== undefined).split(' ');
  const isDeclared = menu.includes('goToText');
  const isApplication = id.startsWith('application:');
  const otherView = diagram.view === 'dependencies' ? 'storage' : 'dependencies';
  return (
    <section class={isPicked ? 'selection picked' : 'selection'} aria-label={`Selected: ${shape.name}`}>
      <h2>
        {shape.name}
        <IconButton title="Clear the selection" onClick={() => act({ type: 'select', id: undefined })}>
          <Icon name="close" />
        </IconButton>
      </h2>
      <div class="selection-body">
        {dependents && <Consequences consequences={dependents} act={act} />}
        {facts.length > 0 && <p class="quiet">{facts.join(' · ')}</p>}
        {needs !== undefined && (
          <p>
            <b>{'Needs: '}</b>
            {needs}
          </p>
        )}
        {details && details.findings.length > 0 && (
          <ul>
            {details.findings.map((finding, index) => (
              <FindingItem key={index} finding={finding} send={send} />
            ))}
          </ul>
        )}
      </div>
      <div class="actions">
        {menu.includes('fail') && (
          <Button onClick={() => send({ type: 'fail', id: element })}>
            <span class="with-icon">
              <Icon name="inject" size={14} />
              {`Fail ${shape.kind === 'link' ? 'the Link' : shape.name}`}
            </span>
          </Button>
        )}
        {run && isDeclared && shape.kind !== 'link' && !isApplication && (
          <LinkButton onClick={() => send({ type: 'why', id })}>Explain State</LinkButton>
        )}
        {diagram.show && diagram.show.shown !== shape.element && canShowAlone(shape) && (
          <LinkButton onClick={() => act({ type: 'show', id })}>Show Alone</LinkButton>
        )}
        {menu.includes(otherView === 'storage' ? 'showInStorage' : 'showInDependencies') && (
          <LinkButton onClick={() => act({ type: 'view', view: otherView })}>
            {otherView === 'storage' ? 'Show in Storage' : 'Show Dependencies'}
          </LinkButton>
        )}
        {isDeclared && <LinkButton onClick={() => send({ type: 'reveal', id })}>Go to Text</LinkButton>}
      </div>
    </section>
  );
}
