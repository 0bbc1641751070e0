import { cutSets as search } from '../../analysis/availability/cut-sets';
import type { CutSets } from '../../analysis/availability/cut-sets';
import { FailureSimulator } from '../../analysis/failures/simulator';
import { cutSetsText } from '../../presentation/availability';
import { answer, json } from '../call';
import type { CutSetsCall, CommandOutcome, OnProgress } from '../call';
import { readToRun } from '../design';
import { readSource } from '../files';
import { notRun } from '../not-run';
import { runWithProgress } from '../progress';
import { subjectOfText } from '../scenario';
import { untestedJson } from '../verdict-json';

/** Creates the JSON output. Every combination up to the order is checked, so the list is complete. */
function describeCutSets({ of, order, sets, untested }: CutSets): unknown {
  const named = sets.map((set) => set.map(({ kind, name }) => `${kind} ${name}`));
  return {
    version: 1,
    of: { kind: of.kind, name: of.name },
    order,
    complete: true,
    cut_sets: named,
    not_tested: untested.map(untestedJson),
  };
}

/** `hacluster cutsets`: lists the smallest combinations of faults that make an element unavailable. The exit status is always 0. */
export function cutSets(call: CutSetsCall, stdin: Uint8Array, onProgress: OnProgress): CommandOutcome {
  const { design, errors } = readToRun(readSource(call.file, stdin));
  const { cluster, documents } = design;
  if (errors.length > 0) return notRun(call.format, documents[0]?.file ?? call.file, errors);
  const { order, kinds } = call;
  const of = subjectOfText(cluster, call.of, call.file);
  const found = runWithProgress(
    search(new FailureSimulator(cluster), { of, order, kinds }),
    'combinations checked',
    onProgress,
  );
  return answer(
    call.format === 'json' ? json(describeCutSets(found)) : cutSetsText(cluster, found, kinds.includes('site')),
    true,
  );
}
