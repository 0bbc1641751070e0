/** The details of the selected element: its state, its findings, what it needs, what its failure does, and what can be done with it. */

import type { VNode } from 'preact';
import type { Shape } from '../../src/diagram/diagram';
import { elementMenu } from '../../src/protocol/element-menu';
import { Button, IconButton, LinkButton } from '../shared/controls';
import { Icon } from '../shared/icons';
import { canShowAlone } from './Drawing';
import type { SendFromPanel } from './host';
import { Impact } from './Impact';
import { FindingItem } from './Lists';
import { ownShape } from './scroll-targets';
import { hasDrawer, type PanelAction, type PanelState } from './state';

type Act = (action: PanelAction) => void;

interface SelectionProps {
  readonly state: PanelState;
  readonly act: Act;
  readonly send: SendFromPanel;
}

interface ElementProps extends SelectionProps {
  readonly shape: Shape;
}

function menuOf({ state, shape }: ElementProps): readonly string[] {
  return elementMenu({ ...shape, element: shape.element ?? '' }, state.run !== undefined).split(' ');
}

/** The state and the owner are those before a failure, so a preview leaves them out. */
function Facts({ state, send }: SelectionProps): VNode {
  const { needs, whatIf } = state.diagram ?? {};
  const details = state.details?.id === state.selected ? state.details?.details : undefined;
  const facts = [...(details?.facts ?? []).map(({ label, value }) => `${label}: ${value}`), ...(details?.notes ?? [])];
  return (
    <>
      {!whatIf && facts.length > 0 && <p class="quiet">{facts.join(' · ')}</p>}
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
    </>
  );
}

function Links(props: ElementProps): VNode {
  const { state, shape, act, send } = props;
  const { selected: id = '', diagram, run } = state;
  const menu = menuOf(props);
  const isDeclared = menu.includes('goToText');
  const otherView = diagram?.view === 'dependencies' ? 'storage' : 'dependencies';
  return (
    <>
      {run && isDeclared && shape.kind !== 'link' && !id.startsWith('application:') && (
        <LinkButton onClick={() => send({ type: 'why', id })}>Explain State</LinkButton>
      )}
      {diagram?.show && diagram.show.shown !== shape.element && canShowAlone(shape) && (
        <LinkButton onClick={() => act({ type: 'show', id })}>Show Alone</LinkButton>
      )}
      {menu.includes(otherView === 'storage' ? 'showInStorage' : 'showInDependencies') && (
        <LinkButton onClick={() => act({ type: 'view', view: otherView })}>
          {otherView === 'storage' ? 'Show in Storage' : 'Show Dependencies'}
        </LinkButton>
      )}
      {isDeclared && <LinkButton onClick={() => send({ type: 'reveal', id })}>Go to Text</LinkButton>}
    </>
  );
}

function ElementDetails(props: ElementProps): VNode {
  const { state, shape, act, send } = props;
  return (
    <section class={hasDrawer(state) ? 'selection picked' : 'selection'} aria-label={`Selected: ${shape.name}`}>
      <h2>
        {shape.name}
        <IconButton title="Clear the selection" onClick={() => act({ type: 'pick', id: undefined })}>
          <Icon name="close" />
        </IconButton>
      </h2>
      <div class="selection-body">
        <Facts {...props} />
      </div>
      <div class="actions">
        {menuOf(props).includes('fail') && (
          <Button onClick={() => send({ type: 'fail', id: shape.element ?? '' })}>
            <span class="with-icon">
              <Icon name="inject" size={14} />
              {`Fail ${shape.kind === 'link' ? 'the Link' : shape.name}`}
            </span>
          </Button>
        )}
        <Links {...props} />
      </div>
    </section>
  );
}

/** What the failure does, and below it a few words on the highlighted element. */
function PreviewDetails({ shape, ...props }: SelectionProps & { readonly shape: Shape | undefined }): VNode {
  const { diagram } = props.state;
  return (
    <section class="selection picked preview" aria-label={diagram?.whatIf?.question}>
      <div class="selection-body">
        {diagram?.impact && <Impact impact={diagram.impact} act={props.act} />}
        {shape && (
          <>
            <div class="actions">
              <b>{shape.name}</b>
              <Links {...props} shape={shape} />
            </div>
            <Facts {...props} />
          </>
        )}
      </div>
    </section>
  );
}

/** An element that is only highlighted has details if the view says what it needs. */
export function SelectionDetails(props: SelectionProps): VNode | null {
  const { state } = props;
  const { selected, diagram } = state;
  if (!diagram) return null;
  const shape = selected === undefined ? undefined : ownShape(diagram.shapes, diagram.selected);
  if (diagram.whatIf && hasDrawer(state)) return <PreviewDetails {...props} shape={shape} />;
  return shape && (hasDrawer(state) || diagram.needs !== undefined) ? (
    <ElementDetails {...props} shape={shape} />
  ) : null;
}
