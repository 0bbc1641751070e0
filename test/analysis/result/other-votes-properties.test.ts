import fc from 'fast-check';
import { expect, it } from 'vitest';
import { runsWithOtherVotes } from '../../../src/analysis/result/other-votes';
import type { Run } from '../../../src/run/trace';
import { simulate } from '../../../src/simulation/simulate';
import { propertyRuns } from '../../support/property-runs';
import { runOf } from '../../support/result';

const anyAction = fc.record({
  time: fc.constantFrom('0s', '5s', '1m', '10m'),
  verb: fc.constantFrom('fail', 'fail', 'repair', 'isolate', 'rejoin', 'shutdown', 'restart'),
  node: fc.nat(5),
});

const anySettings = fc.constantFrom(
  'version = "2012"',
  'version = "2022"',
  'version = "2022"  preferred_site = S0',
  'version = "2022"  lower_quorum_priority_node = N0',
);

function outagesOf({ outages }: Run): string {
  return outages.map(({ from_ms, to_ms }) => [from_ms, to_ms]).join(' ');
}

it('finds the outages of every node that could lose its vote, without trying each', () => {
  fc.assert(
    fc.property(
      fc.integer({ min: 2, max: 6 }),
      anySettings,
      fc.array(anyAction, { minLength: 1, maxLength: 6 }),
      (count, settings, actions) => {
        const nodes = Array.from(
          { length: count },
          (_, index) => `node N${index} { memory = 8GB  site = S${index % 2} }`,
        );
        const [cluster, run] = runOf(
          `cluster C { ${settings} }\nsite S0\nsite S1\n${nodes.join('\n')}\ngroup Mail { owner = N0  generic_service Store }`,
          actions.map(({ time, verb, node }) => `at ${time} ${verb} node N${node % count}`).join(';'),
        );
        const tried = [run, ...runsWithOtherVotes(run, cluster).map((other) => other.run)];
        const all = cluster.nodes.all.map(({ name }) =>
          simulate(cluster, { ...run.input, losesVoteByChance: { name } }),
        );
        expect(new Set(tried.map(outagesOf))).toEqual(new Set([run, ...all].map(outagesOf)));
      },
    ),
    { numRuns: propertyRuns(200) },
  );
});

it('tries the node that is isolated, although it stops like the others', () => {
  const nodes = [0, 1, 2, 3, 4, 5].map((index) => `node N${index} { site = S${index % 2} }`);
  const [cluster, run] = runOf(
    `cluster C { version = "2022"  preferred_site = S0 }\nsite S0\nsite S1\n${nodes.join('\n')}`,
    'at 0s fail node N0; at 0s fail node N2; at 0s isolate node N3',
  );
  expect(runsWithOtherVotes(run, cluster).map(({ node }) => node.name)).toContain('N3');
});
