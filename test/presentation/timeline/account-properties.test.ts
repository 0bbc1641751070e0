import fc from 'fast-check';
import { expect, it } from 'vitest';
import { describeFacts } from '../../../src/presentation/timeline/fact-words';
import { factsOfPhase } from '../../../src/presentation/timeline/facts';
import { openingAction, phasesOf } from '../../../src/presentation/timeline/phases';
import { futileRetries } from '../../../src/presentation/timeline/retries';
import { historyOf } from '../../../src/run/history';
import type { TraceEvent } from '../../../src/run/trace';
import { anyDesign } from '../../analysis/any-design';
import { anyActions } from '../../analysis/any-scenario';
import { clusterOf } from '../../support/design';
import { propertyRuns } from '../../support/property-runs';
import { runOf } from '../../support/result';

function isEssential({ kind, from, to }: TraceEvent): boolean {
  const isFailedStart = kind === 'resource' && from === 'online_pending' && to === 'failed';
  return isFailedStart || (kind === 'quorum' && to === 'stopped');
}

it('each phase has something to tell, agrees with its picture, and leaves out no lost quorum or failed start', () => {
  const property = fc.property(anyDesign, anyActions, (text, actionsFor) => {
    const [cluster, run] = runOf(text, actionsFor(clusterOf(text)).join('; '));
    const phases = phasesOf(run, cluster);
    const told = new Set<TraceEvent>();
    for (const [index, phase] of phases.entries()) {
      const facts = factsOfPhase(cluster, run, phase, phases[index - 1]?.stop ?? 0);
      const sentences = describeFacts(cluster, run, facts);
      if (index < phases.length - 1) expect(sentences, `${phase.kind} from ${phase.first}`).not.toEqual([]);
      const state = historyOf(run).at(phase.stop);
      for (const { kind, subject, node, event } of facts) {
        told.add(event);
        if (kind === 'moved') expect(state.get('group', subject.name, 'owner') ?? node).toBe(node);
      }
    }
    const action = phases[0] && openingAction(run, phases[0]);
    const untold = run.events
      .slice(action?.id)
      .filter((event) => !told.has(event) && !futileRetries(run).has(event.id));
    expect(untold.filter(isEssential).map((event) => event.text)).toEqual([]);
  });
  fc.assert(property, { numRuns: propertyRuns(200) });
});
