/** The page behind two views of the same results: failure tolerance and availability. */
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import type { PlanningView } from '../../src/protocol/pages';
import type { FromTolerancePage, ToTolerancePage } from '../../src/protocol/tolerance';
import { usePageState, type PageHost } from '../shared/host';
import { NotVerified, Notice, Outdated, WorkStatus } from '../shared/parts';
import { Availability } from './Availability';
import { FailureTable } from './FailureTable';
import { initialToleranceState, reduceTolerance } from './state';
import './tolerance.css';

interface TolerancePageProps {
  readonly host: PageHost<ToTolerancePage, FromTolerancePage>;
  readonly view: PlanningView;
}

/** Shows what each failure does to each role, or the availability that follows from it. */
export function TolerancePage({ host, view }: TolerancePageProps): VNode {
  const [state, dispatch] = usePageState(host, reduceTolerance, initialToleranceState);
  const { send } = host;
  const { table, refused, failed, outdated, selected } = state;
  // When the work ends, there can be more to say about the selected cell.
  useEffect(() => {
    if (selected) send({ type: 'details', ...selected });
  }, [table?.id, table?.isWorking, selected?.row, selected?.column]);

  const again = (): void => send({ type: 'again' });
  const isRefused = refused.length > 0 || failed !== undefined;
  return (
    <>
      <WorkStatus
        work="verification"
        isWorking={table?.isWorking === true}
        progress={table}
        onStop={() => send({ type: 'stop' })}
        onAgain={again}
      />
      {outdated && <Outdated onAgain={again} />}
      {isRefused && (
        <NotVerified refused={refused} failed={failed} goTo={(place) => send({ type: 'place', ...place })} />
      )}
      {!isRefused && !table && <Notice>Reading the design…</Notice>}
      {table && view === 'availability' && (
        <Availability view={table.downtimes} refusals={state.refusals} send={send} />
      )}
      {table && view !== 'availability' && <FailureTable state={state} table={table} send={send} dispatch={dispatch} />}
    </>
  );
}
