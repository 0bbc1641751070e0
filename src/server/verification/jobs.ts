import { toleranceSteps, type ToleranceStep } from '../../analysis/tolerance/downtimes';
import type { EffectsRequest } from '../../analysis/tolerance/effects';
import type { Design } from '../../model/design';
import { rowsInTurn, type TriedRows } from '../../presentation/moves';
import type { SingleFaultsView } from '../../protocol/overview';
import { singleFaultSteps } from '../features/overview';

/** Long work on a design: what it is asked, and the parts in which it reports. */
export interface JobTypes {
  readonly moves: { readonly request: null; readonly part: TriedRows };
  readonly tolerance: { readonly request: EffectsRequest; readonly part: ToleranceStep };
  /** Only the last part is not null. */
  readonly singleFaults: { readonly request: null; readonly part: SingleFaultsView | null };
}

/** A piece of such work. */
export interface Job<K extends keyof JobTypes> {
  readonly name: K;
  readonly request: JobTypes[K]['request'];
}

const works: {
  readonly [K in keyof JobTypes]: (
    design: Design,
    request: JobTypes[K]['request'],
  ) => Generator<JobTypes[K]['part'], void, undefined>;
} = {
  moves: ({ cluster }) => rowsInTurn(cluster),
  tolerance: ({ cluster }, request) => toleranceSteps(cluster, request),
  singleFaults: ({ cluster }) => singleFaultSteps(cluster),
};

/** Parts are reported at most this often, ms: as often as a reader can follow. */
const report_ms = 100;

/** The first parts are reported at once: the next one may take long. */
const promptParts = 200;

/** Does the work, with a turn for others after each part; `report` receives those that have come since the last time. */
export function* workOn<K extends keyof JobTypes>(
  design: Design,
  { name, request }: Job<K>,
  report: (parts: readonly JobTypes[K]['part'][]) => void,
): Generator<undefined, 'done', undefined> {
  let waiting: JobTypes[K]['part'][] = [];
  let reported_ms = -Infinity;
  let done = 0;
  for (const part of works[name](design, request)) {
    waiting.push(part);
    done += 1;
    if (done <= promptParts || performance.now() - reported_ms >= report_ms) {
      report(waiting);
      waiting = [];
      reported_ms = performance.now();
    }
    yield undefined;
  }
  if (waiting.length > 0) report(waiting);
  return 'done';
}
