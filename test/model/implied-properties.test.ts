/** A sketch behaves like the design that states what it implies. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { runResult } from '../../src/analysis/result/result';
import { verdictForRun } from '../../src/analysis/result/verdict';
import { anyActions } from '../analysis/any-scenario';
import { clusterOf } from '../support/design';
import { propertyRuns } from '../support/property-runs';
import { runOf } from '../support/result';

function anySketch(storage: string): fc.Arbitrary<string> {
  const parameters = fc.record({
    version: fc.constantFrom('2016', '2022', '2025'),
    nodes: fc.integer({ min: 2, max: 5 }),
    quorum: fc.constantFrom('', 'quorum { witness = "account" }'),
  });
  return parameters.map(
    ({ version, nodes, quorum }) => `cluster C { version = "${version}"  ${quorum} }
      ${Array.from({ length: nodes }, (_, index) => `node N${index} { memory = 64GB }`).join('\n')}
      storage Store { ${storage} }
      group ERP { owner = N0  virtual_machine ERP { memory = 8GB } }
      group Web { owner = N1  ip_address IP { address = "10.0.0.9" }  generic_service Site { depends_on = IP } }`,
  );
}

function resultOf(text: string, lines: readonly string[]) {
  const [cluster, run] = runOf(text, [...lines, 'expect no data loss'].join(';'));
  const { refused } = runResult(cluster, run);
  return {
    mark: verdictForRun(cluster, run).mark,
    refused: refused.map(({ action }) => action.text),
    keepsData: run.verdicts[0]?.passed,
    outages: run.outages.map(({ subject, from_ms, to_ms }) => `${subject.name} ${from_ms} ${to_ms}`).sort(),
  };
}

it.each([
  ['network LAN', 'kind = smb'],
  ['disk CSV { storage = Store  shared_volume = true }', 'kind = storage_spaces_direct  drives = 4  drive_size = 2TB'],
])('“%s” changes no run of a sketch', (implied, storage) => {
  const property = fc.property(anySketch(storage), anyActions, (sketch, actionsFor) => {
    const lines = actionsFor(clusterOf(sketch));
    expect(resultOf(sketch, lines)).toEqual(resultOf(`${sketch}\n${implied}`, lines));
  });
  fc.assert(property, { numRuns: propertyRuns(200) });
});
