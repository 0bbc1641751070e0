import { consequencesOf, nodeFailures, withoutMemory } from '../../analysis/tolerance/compare';
import type { Consequence, ServiceOutage } from '../../analysis/tolerance/compare';
import { compareSettings, designSide, fixScript, importedSide } from '../../interchange/compare';
import type { ComparedSide, Difference } from '../../interchange/compare';
import type { Diagnostic } from '../../interchange/diagnostics';
import { importBlocks } from '../../interchange/import';
import { Unusable, answer, json } from '../call';
import type { CompareCall, CommandOutcome, OnProgress } from '../call';
import { readToRun } from '../design';
import { readSource, refuseInputAsOutput, standardInput } from '../files';
import { designFilesIn, importing, isInput, readInputs } from '../inputs';
import { notRun } from '../not-run';
import { runWithProgress } from '../progress';
import { compareText } from '../text/compare';

/** A design with such an error can be compared: the value is missing on one side. */
const missingAttribute = 'language/missing-attribute';

function differenceJson({ subject, part, setting, a, b, verdict, fix }: Difference): unknown {
  return { subject, ...(part && { part }), setting: setting ?? null, a, b, verdict, ...(fix !== undefined && { fix }) };
}

function lostNames(outages: readonly ServiceOutage[]): readonly string[] {
  return outages.filter(({ duration_ms }) => duration_ms === undefined).map(({ service }) => service.name);
}

function interruptions(outages: readonly ServiceOutage[]): readonly unknown[] {
  return outages.flatMap(({ service, duration_ms }) =>
    duration_ms === undefined ? [] : [{ name: service.name, ms: duration_ms }],
  );
}

function byFault(
  consequences: readonly Consequence[],
  list: (outages: readonly ServiceOutage[]) => readonly unknown[],
): readonly unknown[] {
  return consequences
    .map(({ node, a, b }) => ({ faults: node === '' ? [] : [`node ${node}`], a: list(a), b: list(b) }))
    .filter(({ a, b }) => a.length + b.length > 0);
}

/** `hacluster compare`: the settings that differ, the node failures that end differently because of them, and a script that fixes the settings. */
export function compare(call: CompareCall, stdin: Uint8Array, onProgress: OnProgress): CommandOutcome {
  if (call.files.every((name) => name === standardInput))
    throw new Unusable('standard input can be only one of the two designs. Name a file for the other one.');
  const sides: ComparedSide[] = [];
  for (const name of call.files) {
    if (name !== standardInput && isInput(name)) {
      const options = { cluster: call.cluster, hosts: undefined };
      sides.push(importedSide(importing(importBlocks, readInputs([name], stdin), options)));
      refuseInputAsOutput(call.output, designFilesIn(name));
      continue;
    }
    const { design, errors } = readToRun(readSource(name, stdin));
    const { cluster, documents } = design;
    refuseInputAsOutput(
      call.output,
      documents.map(({ file }) => file),
    );
    const isReadable = ({ code }: Diagnostic): boolean => cluster.settings !== undefined && code === missingAttribute;
    if (!errors.every(isReadable))
      return notRun(call.format === 'json' ? 'json' : 'text', documents[0]?.file ?? name, errors, 'Not compared');
    sides.push(designSide(cluster));
  }
  const [a, b, ...others] = sides;
  if (!a || !b || others.length > 0) throw new Unusable('compare needs two designs: name two files or folders.');
  const comparison = compareSettings(a, b);
  const isSame = comparison.differences.every(({ verdict }) => verdict === 'unknown');
  const write = (content: string): CommandOutcome =>
    call.output === undefined
      ? answer(content, isSame)
      : { ...answer('', isSame), writes: [{ file: call.output, bytes: new TextEncoder().encode(content) }] };
  if (call.format === 'powershell') return { ...write(fixScript(a, b, comparison, call.files)), isFileText: true };
  const clusters = [a.simulated(b.cluster), b.simulated(a.cluster)];
  const incomplete = [...new Set(clusters.flatMap(withoutMemory))];
  const [failuresOfA = [], failuresOfB = []] =
    incomplete.length > 0
      ? []
      : clusters.map((cluster) => runWithProgress(nodeFailures(cluster), 'node failures simulated', onProgress));
  const consequences = consequencesOf(failuresOfA, failuresOfB);
  if (call.format === 'text') return write(compareText(call.files, [a, b], comparison, consequences, incomplete));
  const report = {
    version: 1,
    same: comparison.same,
    differences: comparison.differences.map(differenceJson),
    state: comparison.state.map(differenceJson),
    consequences: byFault(consequences, lostNames),
    interruptions: byFault(consequences, interruptions),
    without_memory: incomplete,
  };
  return write(json(report));
}
