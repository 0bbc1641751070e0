import { describe, expect, it } from 'vitest';
import { findRepairs } from '../../src/analysis/recovery/repairs';
import { checkDesign } from '../../src/checks/check';
import { describeResult } from '../../src/presentation/result/headline';
import { runToEnd } from '../../src/util/slices';
import { clusterOf, designOf } from '../support/design';
import { checkExample } from './membership-support';
import { runOf } from './support';

const design = `cluster C { version = "2022"  quorum { witness = "account" } }
node N1 { memory = 64GB }
node N2 { memory = 64GB }
node N3 { memory = 64GB }
group ERP { owner = N1  preferred_owners = [N1, N2, N3]  generic_service SQL }
group Pair { owner = N1  generic_service Two { possible_owners = [N1, N2] } }
group Fixed { owner = N1  generic_service Local { restart_action = restart } }
group Tired { owner = N1  failover_threshold = 0  generic_service Once }
group Sales { owner = N1  availability_group AG { replica N1  replica N2 } }
group A { owner = N2  virtual_machine A { memory = 4GB } }
group B { owner = N3  virtual_machine B { memory = 4GB } }
group V { owner = N1  virtual_machine V { memory = 4GB } }
guest_cluster Guest { members = [A, B]  group App { owner = A  generic_service Svc } }
`;

const fail = (resource: string, node: string): string => `at 0s fail resource ${resource} on node ${node}`;

describe('a resource that fails on one node', () => {
  it.each([
    [fail('SQL', 'N1'), 'expect ERP online on N2 within 10s'],
    [fail('SQL', 'N2'), 'expect no outage of ERP'],
    [fail('SQL', 'N1'), fail('SQL', 'N2'), 'expect ERP online on N3'],
    [fail('Two', 'N2'), 'at 1m fail node N1', 'expect Two failed'],
    [fail('Two', 'N2'), 'at 9s repair resource Two', 'at 1m fail node N1', 'expect Two online on N2'],
    [fail('AG', 'N1'), 'expect Sales online on N2'],
    [fail('Svc', 'A'), 'expect App online on B'],
    [fail('V', 'N2'), 'at 1s move group V to N2 live', 'expect V online on N1', 'expect no outage of V'],
  ])('%s; %s', (...lines) => {
    checkExample({ id: '', says: '', design, lines });
  });

  it.each([
    [[fail('SQL', 'N1')], 'ERP is back on N2 after'],
    [[fail('Two', 'N1'), fail('Two', 'N2')], 'no other node can run Two'],
    [[fail('Local', 'N1')], 'the restart_action of Local allows no failover'],
    [[fail('Once', 'N1')], 'failover threshold'],
  ])('explains %j', (actions, expected) => {
    const cluster = clusterOf(design);
    const { headline, sentence } = describeResult(cluster, runOf(cluster, actions));
    expect(`${headline} ${sentence}`).toContain(expected);
  });

  it('is found as what to repair', () => {
    const cluster = clusterOf(design);
    const repairs = runToEnd(findRepairs(cluster, runOf(cluster, [fail('Local', 'N1')])));
    expect(repairs?.failures.map(({ phrase }) => phrase.form)).toEqual(['fail resource on node']);
  });

  it.each([
    [fail('Svc', 'A'), []],
    [fail('Svc', 'N1'), ['language/unresolved-reference']],
    [fail('Svc', 'V'), ['language/unresolved-reference']],
    [fail('SQL', 'A'), ['language/unresolved-reference']],
    [fail('Two', 'N3'), ['scenario/unreachable']],
    [`${fail('SQL', 'N1')}\nat 1m fail resource SQL on node N2\nat 2m repair resource SQL`, []],
    [`${fail('SQL', 'N1')}\nat 0s repair resource SQL`, ['scenario/unexpected-action']],
  ])('checks %s', (lines, expected) => {
    const findings = checkDesign(designOf(`${design}scenario S {\n${lines}\nexpect cluster running\n}`));
    const own = findings.filter(({ place }) => place.declaration.text.includes('scenario S'));
    expect(own.map(({ code }) => code)).toEqual(expected);
  });
});
