import type { Connection } from 'vscode-languageserver';
import { faultKinds } from '../../analysis/failures/fault-kinds';
import type { ToleranceStep } from '../../analysis/tolerance/downtimes';
import { planEffects, type EffectsRequest } from '../../analysis/tolerance/effects';
import { maxFaultsOfKind } from '../../analysis/tolerance/single-faults';
import type { Cluster } from '../../model/cluster';
import { toleranceDetails } from '../../presentation/tolerance/details';
import type { Grouping } from '../../presentation/tolerance/grouping';
import { toleranceTable } from '../../presentation/tolerance/table';
import type { ToleranceResults } from '../../presentation/tolerance/verdict';
import type { StopParams } from '../../protocol/jobs';
import { methods } from '../../protocol/server';
import type {
  FindToleranceParams,
  ToleranceChoice,
  ToleranceDetailsParams,
  ToleranceDetailsResult,
  ToleranceTable,
  VerifyToleranceParams,
  VerifyToleranceResult,
} from '../../protocol/tolerance';
import type { ErrorBoundary, Log } from '../errors';
import { createTableJobs } from '../jobs/table-jobs';
import type { VerificationService } from '../verification/service';
import type { Workspace } from '../workspace/workspace';

/** What the page of *Verify Failure Tolerance…* asks. */
export interface ToleranceVerification {
  begin(params: VerifyToleranceParams): Promise<VerifyToleranceResult>;
  stop(params: StopParams): void;
  find(params: FindToleranceParams): void;
  details(params: ToleranceDetailsParams): ToleranceDetailsResult;
  dispose(): void;
}

/** Who hears of tables that have changed, and of those whose text has. */
export interface ToleranceListener {
  readonly changed: (table: ToleranceTable) => void;
  readonly outdated: (id: number) => void;
}

interface Watched {
  results: ToleranceResults;
  /** The rows and columns that the page shows. */
  grouping: Grouping | undefined;
  /** Until the table is sent again. */
  timer: ReturnType<typeof setTimeout> | undefined;
  /** How long the last table took, ms. */
  took_ms: number;
}

/** A table is sent again after this time, ms, or this many times as long as it took to make: requests come in between. */
const pause = { ms: 150, times: 10 } as const;

/** The kinds of elements in a design, and whether they are to fail. */
function kindsOf(cluster: Cluster, { kinds }: ToleranceChoice): ToleranceTable['kinds'] {
  const { faults } = planEffects(cluster, { failures: 1, kinds: faultKinds });
  return faultKinds
    .map((kind) => ({ kind, count: faults.filter((fault) => fault.kind === kind).length }))
    .filter(({ count }) => count > 0)
    .map(({ kind, count }) => ({ kind, count, isChosen: kinds?.includes(kind) ?? count <= maxFaultsOfKind }));
}

/** Disks fail last, because there are the most of them. */
function requestOf(failures: number, kinds: ToleranceTable['kinds']): EffectsRequest {
  const chosen = kinds.filter(({ isChosen }) => isChosen).map(({ kind }) => kind);
  return {
    failures,
    kinds: [...chosen.filter((kind) => kind !== 'disk'), ...chosen.filter((kind) => kind === 'disk')],
  };
}

function nothingYet(cluster: Cluster, choice: ToleranceChoice): Watched {
  const { failures } = choice;
  const kinds = kindsOf(cluster, choice);
  const results: ToleranceResults = {
    cluster,
    failures,
    kinds,
    plan: planEffects(cluster, requestOf(failures, kinds)),
    found: [],
    done: 0,
    downtimes: undefined,
    state: 'working',
    words: '',
  };
  return { results, grouping: undefined, timer: undefined, took_ms: 0 };
}

function withParts(results: ToleranceResults, parts: readonly ToleranceStep[]): ToleranceResults {
  const found = parts.flatMap((part) => ('found' in part && part.found ? [part.found] : []));
  const done = parts.reduce((last, part) => ('done' in part ? part.done : last), results.done);
  const downtimes = parts.reduce((last, part) => ('downtimes' in part ? part.downtimes : last), results.downtimes);
  return { ...results, found: found.length > 0 ? [...results.found, ...found] : results.found, done, downtimes };
}

/** Verifies designs as they are when it begins. `listener` receives the tables while they are filled. */
export function createToleranceVerification(
  workspace: Workspace,
  service: VerificationService,
  listener: ToleranceListener,
  log: Log,
): ToleranceVerification {
  const all = createTableJobs<Watched>(workspace, service, listener.outdated, log);
  const tableNow = (id: number, watched: Watched): ToleranceTable => {
    const start_ms = performance.now();
    const { table, grouping } = toleranceTable(id, watched.results);
    watched.grouping = grouping;
    watched.took_ms = performance.now() - start_ms;
    return table;
  };
  const send = (id: number): void => {
    const watched = all.get(id)?.results;
    if (!watched) return;
    clearTimeout(watched.timer);
    watched.timer = undefined;
    listener.changed(tableNow(id, watched));
  };

  return {
    begin: async ({ uri, ...choice }) => {
      const begun = await all.begin(uri, ({ design }) => nothingYet(design.cluster, choice));
      if ('kind' in begun) return begun;
      const { id, results: watched } = begun;
      const { failures, kinds } = watched.results;
      all.run(
        begun,
        { name: 'tolerance', request: requestOf(failures, kinds) },
        (parts) => {
          watched.results = withParts(watched.results, parts);
          watched.timer ??= setTimeout(
            () => {
              send(id);
            },
            Math.max(pause.ms, pause.times * watched.took_ms),
          );
        },
        (state) => {
          watched.results = { ...watched.results, state };
          send(id);
        },
      );
      return { kind: 'table', table: tableNow(id, watched) };
    },
    stop: all.stop,
    find: ({ id, words }) => {
      const watched = all.get(id)?.results;
      if (!watched) return;
      watched.results = { ...watched.results, words };
      send(id);
    },
    details: ({ id, row, column }) => {
      const begun = all.get(id);
      if (!begun) return null;
      const { results, grouping } = begun.results;
      const failure = results.found.find(({ faults }) => faults.join('+') === row);
      const services = grouping?.columns.find(([first]) => String(first) === column);
      return failure && services ? toleranceDetails(results, failure, services, begun.lineOf) : null;
    },
    dispose: all.dispose,
  };
}

interface ToleranceServices {
  readonly connection: Connection;
  readonly workspace: Workspace;
  readonly service: VerificationService;
  readonly boundary: ErrorBoundary<{ readonly uri: string }>;
}

/** Answers the page of *Verify Failure Tolerance…*, and sends it the table while it is filled. */
export function registerToleranceVerification({
  connection,
  workspace,
  service,
  boundary,
}: ToleranceServices): ToleranceVerification {
  const verification = createToleranceVerification(
    workspace,
    service,
    {
      changed: (table) => void connection.sendNotification(methods.toleranceChanged, { table }),
      outdated: (id) => void connection.sendNotification(methods.toleranceOutdated, { id }),
    },
    connection.console,
  );
  connection.onRequest(
    methods.verifyTolerance,
    boundary.orFail('The failure tolerance of a design', (params: VerifyToleranceParams) => verification.begin(params)),
  );
  const details = boundary.orFail(
    'A failure',
    ({ params }: { readonly uri: string; readonly params: ToleranceDetailsParams }) => verification.details(params),
  );
  connection.onRequest(methods.toleranceDetails, (params: ToleranceDetailsParams) =>
    details({ uri: 'a table of failures', params }),
  );
  connection.onNotification(methods.findTolerance, (params: FindToleranceParams) => {
    verification.find(params);
  });
  connection.onNotification(methods.stopTolerance, (params: StopParams) => {
    verification.stop(params);
  });
  return verification;
}
