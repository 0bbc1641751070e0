/** Holds the timeline of a run against its events and its result. */
import { runResult } from '../../../src/analysis/result/result';
import { statedResult } from '../../../src/presentation/result/headline';
import { describeFacts } from '../../../src/presentation/timeline/fact-words';
import { factsOfPhase } from '../../../src/presentation/timeline/facts';
import { openingAction, phasesOf } from '../../../src/presentation/timeline/phases';
import { futileRetries } from '../../../src/presentation/timeline/retries';
import { historyOf } from '../../../src/run/history';
import type { TraceEvent } from '../../../src/run/trace';
import { runViewOf } from '../../support/run-view';
import { holds, none, same } from '../law';
import type { Sample } from '../sample';

function isEssential({ kind, from, to }: TraceEvent): boolean {
  const isFailedStart = kind === 'resource' && from === 'online_pending' && to === 'failed';
  return isFailedStart || (kind === 'quorum' && to === 'stopped');
}

export function* thePhasesTellEveryLostQuorumAndFailedStart(sample: Sample) {
  const { cluster } = sample;
  const run = sample.run();
  const phases = phasesOf(run, cluster);
  const told = new Set<TraceEvent>();
  for (const [index, phase] of phases.entries()) {
    const facts = factsOfPhase(cluster, run, phase, phases[index - 1]?.stop ?? 0);
    const isLast = index === phases.length - 1;
    yield holds(
      `${phase.kind} from ${phase.first} tells something`,
      isLast || describeFacts(cluster, run, facts).length > 0,
    );
    const state = historyOf(run).at(phase.stop);
    for (const { kind, subject, node, event } of facts) {
      told.add(event);
      if (kind === 'moved')
        yield same(`the owner of ${subject.name}`, state.get('group', subject.name, 'owner') ?? node, node);
    }
  }
  const action = phases[0] && openingAction(run, phases[0]);
  const untold = run.events.slice(action?.id).filter((event) => !told.has(event) && !futileRetries(run).has(event.id));
  yield none(
    'not told',
    untold.filter(isEssential).map(({ text }) => text),
  );
}

export function* theTimelineEndsWithTheResult({ cluster, run }: Sample) {
  const { phases, rows } = runViewOf(cluster, run(), { run: '', session: '' });
  const { headline, mark } = statedResult(cluster, run());
  yield same(
    'the last phase',
    [phases.at(-1)?.headline, phases.at(-1)?.state === 'online'],
    [headline, mark === 'green'],
  );
  const down = runResult(cluster, run()).down.map(({ subject }) => subject.name);
  for (const { name, bars } of rows.flatMap((row) => row.members ?? row).filter((row) => down.includes(row.name))) {
    const state = bars.at(-1)?.state;
    yield holds(`the row of ${name} ends down`, state !== 'online' && state !== 'queued');
  }
}
