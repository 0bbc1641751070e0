/** The diagram panel: one row of controls, one sentence, the diagram, and below it lists or a simulation. */

import type { VNode } from 'preact';
import { useEffect, useErrorBoundary, useLayoutEffect, useReducer, useState } from 'preact/hooks';
import type { DiagramOptions } from '../../src/protocol/diagram';
import { menuContext } from '../../src/protocol/element-menu';
import { EffectsBar } from '../shared/EffectsBar';
import { Button, LinkButton } from '../shared/controls';
import { Icon } from '../shared/icons';
import type { MenuItem } from '../shared/Menu';
import { RunActions } from '../simulation/RunActions';
import { RunControls } from '../simulation/RunControls';
import { Headline, layoutOf, Simulation } from '../simulation/Simulation';
import { DiagramColumn, type ColumnParts } from './DiagramColumn';
import { Drawing } from './Drawing';
import { FindingList, SingleFaultList } from './Lists';
import { SelectionDetails } from './Selection';
import { ShowControl } from './ShowControl';
import { Summary } from './Summary';
import { DesignControls, SearchField, ViewTabs } from './Toolbar';
import type { PanelHost, SendFromPanel } from './host';
import { usePanelKeys } from './panel-keys';
import { useImages } from './images';
import { DiagramScrolling } from './scrolling';
import { hasDrawer, initialState, reducePanel, type PanelAction } from './state';
import { useWheelZoom, zoomItems, type ZoomChange } from './zoom';

/** In px: what the padding, border and scroll bar of the details take. */
const detailsInset = 32;

/** The toolbar and the sentence above a diagram, in px. */
const headlineHeight = 120;

function useWindowSize(): { readonly width: number; readonly height: number } {
  const read = () => ({ width: window.innerWidth, height: window.innerHeight });
  const [size, setSize] = useState(read);
  useEffect(() => {
    const onResize = (): void => setSize(read);
    window.addEventListener('resize', onResize);
    return () => window.removeEventListener('resize', onResize);
  }, []);
  return size;
}

function useConnection(host: PanelHost, act: (action: PanelAction) => void): void {
  useLayoutEffect(() => {
    host.listen(act);
    host.send({ type: 'ready' });
  }, [host]);
}

function Failure({
  message,
  send,
  onRetry,
}: {
  readonly message: string;
  readonly send: SendFromPanel;
  readonly onRetry?: () => void;
}): VNode {
  const retry = (): void => {
    onRetry?.();
    send({ type: 'retry' });
  };
  return (
    <p class="notice" role="status">
      <Icon name="error" />
      <span>
        {`Could not draw the diagram. ${message} `}
        <LinkButton onClick={retry}>Try Again</LinkButton>{' '}
        <LinkButton onClick={() => send({ type: 'command', command: 'showLog' })}>Show Log</LinkButton>
      </span>
    </p>
  );
}

function Empty({ send }: { readonly send: SendFromPanel }): VNode {
  return (
    <div class="empty">
      <Icon name="group" size={32} />
      <h1>Nothing to draw yet</h1>
      <p>Declare nodes, disks and roles in the design, or start a new one.</p>
      <Button primary onClick={() => send({ type: 'command', command: 'newDesign' })}>
        New Design…
      </Button>
    </div>
  );
}

/** Below the Network view of a design without switches. */
function NoSwitches({ send }: { readonly send: SendFromPanel }): VNode {
  return (
    <section class="no-switches">
      <p class="quiet">Without switches, the networks count as independent of each other.</p>
      <div class="actions">
        <Button onClick={() => send({ type: 'command', command: 'addSwitches' })}>Add Two Switches</Button>
        <LinkButton onClick={() => send({ type: 'manual', page: 'language.md#switch' })}>
          How to Declare Switches
        </LinkButton>
      </div>
    </section>
  );
}

/** The whole page. It sends its options to the extension whenever they change. */
export function Panel({ host }: { readonly host: PanelHost }): VNode {
  const { send } = host;
  const [state, dispatch] = useReducer(reducePanel, host.saved, initialState);
  const [scrolling] = useState(() => new DiagramScrolling());
  const act = (action: PanelAction): void => {
    dispatch(action);
    if (action.type !== 'select' && action.type !== 'pick') return;
    send({ type: 'select', id: reducePanel(state, action).selected ?? null });
    if (action.type === 'select' && !scrolling.isKept(action.id)) scrolling.show([{ element: action.id }]);
  };
  const [error, resetError] = useErrorBoundary((thrown: unknown) => {
    send({ type: 'problem', message: thrown instanceof Error ? (thrown.stack ?? thrown.message) : String(thrown) });
  }) as readonly [unknown, () => void];
  const { uri, view, unfolded, zoom, search, selected, picked, diagram, run, problem, connection } = state;
  const size = useWindowSize();
  const layout = layoutOf(size);
  const width = run ? layout.diagramWidth : size.width;
  const scale = zoom / 100;
  const onZoom = (change: ZoomChange): void => {
    scrolling.keepPlace();
    act({ type: 'zoom', change });
  };
  const onWheel = useWheelZoom(onZoom);
  const options: DiagramOptions = {
    view,
    width: Math.floor(width / scale),
    height: Math.floor((run ? layout.diagramHeight : size.height - headlineHeight) / scale),
    unfolded,
    search,
    selected,
    previewed: run ? [] : picked,
    detailsWidth: Math.max(0, size.width - detailsInset),
    show: state.show,
  };
  const copyPicture = useImages(host);
  usePanelKeys(state, act, send, copyPicture);
  useConnection(host, act);
  useLayoutEffect(() => {
    if (connection === 0) return;
    send({ type: 'options', options });
    host.save({ uri, view, unfolded, zoom });
  }, [connection, JSON.stringify(options)]);

  if (error !== undefined) return <Failure message="" send={send} onRetry={resetError} />;
  const drawing =
    diagram &&
    (diagram.shapes.length === 0 ? (
      diagram.view === 'network' ? (
        <p class="sentence">{`${diagram.sentence.lead}.`}</p>
      ) : (
        <Empty send={send} />
      )
    ) : (
      <Drawing
        key={`${diagram.view} ${diagram.show?.shown ?? ''}`}
        uri={uri}
        diagram={diagram}
        scale={scale}
        scrolling={scrolling}
        selected={selected}
        step={run?.currentStep}
        act={act}
        send={send}
      />
    ));
  // The first rows of *If it fails* would push the findings down.
  const awaitsFaults =
    diagram?.view === 'overview' && !state.singleFaults && !state.partialFaults && !state.haveFaultsEnded;
  const lacksSwitches =
    diagram?.view === 'network' && !diagram.shapes.some(({ kind }) => kind === 'switch' || kind === 'adapter');
  const failure = problem?.type === 'failed' && <Failure message={problem.message} send={send} />;
  const onView = (next: typeof view): void => act({ type: 'view', view: next });
  const toggleActions = (): void => act({ type: 'toggleActions' });
  const onFind = (): void => act({ type: 'search', search: '' });
  const viewItems: readonly MenuItem[] = [...zoomItems(zoom, onZoom), ['Copy Picture', copyPicture]];
  const column: ColumnParts = {
    width,
    drawingWidth: Math.floor((diagram?.width ?? 0) * scale),
    head: (
      <>
        {failure}
        {run && <Headline run={run} send={send} />}
        <ShowControl state={state} act={act} />
        {!run && <Summary state={state} act={act} send={send} />}
      </>
    ),
    drawing,
    details: <SelectionDetails state={state} act={act} send={send} />,
    hasDrawer: hasDrawer(state),
  };
  return (
    <div
      class={layout.isCompact ? 'panel compact' : 'panel'}
      data-vscode-context={menuContext(uri, undefined, run !== undefined)}
      onWheel={onWheel}
    >
      <header class="controls">
        {search === undefined ? (
          <ViewTabs view={view} asList={run !== undefined && !layout.isWide} onView={onView} />
        ) : (
          <SearchField search={search} diagram={diagram} scrolling={scrolling} act={act} />
        )}
        {run ? (
          <RunControls
            run={run}
            viewName={view}
            viewItems={viewItems}
            onFind={onFind}
            onTitle={toggleActions}
            send={send}
          />
        ) : (
          <DesignControls viewItems={viewItems} onFind={onFind} send={send} />
        )}
      </header>
      {run?.showsActions && <RunActions run={run} onClose={toggleActions} send={send} />}
      {run ? (
        <Simulation run={run} layout={layout} send={send} column={column} selected={selected} />
      ) : (
        <div class="design">
          <DiagramColumn key={`${uri} ${diagram?.view ?? ''}`} {...column}>
            {diagram && diagram.shapes.length > 0 && <SingleFaultList state={state} send={send} />}
            {lacksSwitches && <NoSwitches send={send} />}
            {diagram && state.findings && !awaitsFaults && (
              <FindingList findings={state.findings} diagram={diagram} send={send} />
            )}
          </DiagramColumn>
        </div>
      )}
      <EffectsBar bar={state.bar} send={send} />
    </div>
  );
}
