/** A virtual machine needs as many logical processors on its node as it has virtual ones. */
import { describe, expect, it } from 'vitest';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { tryMoves } from '../../src/analysis/moves/moves';
import { runToEnd } from '../../src/util/slices';
import { endState } from '../../src/run/state';
import { clusterOf } from '../support/design';
import { runOf } from './support';

const head = `cluster C { version = "2022"  quorum { witness = "\\\\FILES\\Vote" } }
node Large { memory = 64GB  processors = 48 }
node Small { memory = 256GB  processors = 16 }
`;
const exact = 'node Exact { memory = 64GB  processors = 24 }\n';
const group = (owner: string, more = ''): string =>
  `group VM { owner = ${owner}  virtual_machine VM { memory = 8GB  processors = 24  ${more} } }`;

describe('too few logical processors', () => {
  it.each<readonly [string, string, readonly string[], string]>([
    ['a failover passes over the node', exact + group('Large'), ['0s fail node Large'], 'Exact'],
    ['a move to it is refused', exact + group('Large'), ['0s move group VM to Small'], 'Large'],
    ['a group that is declared there starts elsewhere', group('Small'), [], 'Large'],
    [
      'a virtual machine that is started there fails over',
      group('Small', 'state = off'),
      ['0s start virtual_machine VM'],
      'Large',
    ],
  ])('%s', (_, text, actions, node) => {
    const state = endState(runOf(clusterOf(head + text), actions));
    expect([state.get('group', 'VM', 'owner'), state.get('resource', 'VM', 'state')]).toEqual([node, 'online']);
  });

  it.each<readonly [string, string, readonly string[]]>([
    ['after the loss of the only large node', group('Large'), ['0s fail node Large']],
    ['if no node is large enough', group('Large').replace('24', '64'), []],
    ['outside the cluster', 'virtual_machine VM { host = Small  memory = 8GB  processors = 24 }', []],
  ])('is the reason %s', (_, text, actions) => {
    const cluster = clusterOf(head + text);
    const { down, whyDown } = new FailureSimulator(cluster).evaluate(runOf(cluster, actions));
    expect(down.map(whyDown)).toEqual(['too_few_processors']);
  });

  it('is the reason why a planned move fails', () => {
    const moves = runToEnd(tryMoves(clusterOf(head + exact + group('Large'))));
    expect(moves.map(({ to, why }) => [to.name, why])).toEqual([
      ['Small', 'too_few_processors'],
      ['Exact', undefined],
    ]);
  });
});
