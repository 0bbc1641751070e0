import { describe, it } from 'vitest';
import { checkExample, designOf, share, type Example } from './membership-support';
import { machineGroup } from './support';

const groups = ['V', 'L', 'Own'].map((name) =>
  machineGroup({
    name,
    group: `owner = ${name === 'Own' ? 'HV-02' : 'HV-01'}  priority = ${name === 'L' ? 'low' : 'medium'}`,
  }),
);

const returns: readonly Example[] = [
  {
    says: 'what the drain has moved returns, and nothing else; low priority is saved and restored',
    design: designOf({ version: '2012', nodes: 2, quorum: share, groups }),
    lines: [
      'at 0s drain node HV-01',
      'expect V online on HV-02 at 10m',
      'at 1h resume node HV-01 failback',
      'expect V online on HV-01',
      'expect L online on HV-01',
      'expect Own owned by HV-02 always',
      'expect no outage of V',
    ],
  },
  {
    says: 'without it the groups stay',
    design: designOf({ version: '2022', nodes: 2, quorum: share, groups }),
    lines: [
      'at 0s drain node HV-01',
      'at 1h resume node HV-01',
      'expect V online on HV-02',
      'expect L online on HV-02',
    ],
  },
  {
    says: 'groups return after the restart of a drained host, too',
    design: designOf({ version: '2022', nodes: 2, quorum: share, groups }),
    lines: [
      'at 0s drain node HV-01',
      'at 1h restart node HV-01',
      'at 2h resume node HV-01 failback',
      'expect V online on HV-01',
      'expect L online on HV-01',
      'expect no outage of V',
    ],
  },
  {
    says: 'a pause ends the return of a group that is still leaving',
    design: designOf({ version: '2022', nodes: 2, quorum: share, groups: groups.slice(0, 1) }),
    lines: [
      'at 0s drain node HV-01',
      'at 5s resume node HV-01 failback',
      'at 10s pause node HV-01',
      'at 15s resume node HV-01',
      'expect V online on HV-02',
    ],
  },
  {
    says: 'a group that is still leaving arrives first, then returns; one that waits for its turn stays',
    design: designOf({
      version: '2022',
      nodes: 2,
      quorum: share,
      groups: ['K', 'M'].map((name) => machineGroup({ name, group: 'owner = HV-01' })),
    }),
    lines: [
      'at 0s drain node HV-01',
      'at 10s resume node HV-01 failback',
      'expect K online on HV-02 at 60s',
      'expect K online on HV-01',
      'expect M owned by HV-01 always',
      'expect no outage of K',
    ],
  },
  {
    says: 'a group returns when its node is back, if that was away',
    design: designOf({ version: '2022', nodes: 3, quorum: share, groups }),
    lines: [
      'at 0s drain node HV-01',
      'at 1h shutdown node HV-01',
      'at 2h resume node HV-01 failback',
      'at 3h start node HV-01',
      'expect node HV-01 up',
      'expect V online on HV-01',
    ],
  },
  {
    says: 'groups of an earlier drain do not return',
    design: designOf({ version: '2022', nodes: 2, quorum: share, groups }),
    lines: [
      'at 0s drain node HV-01',
      'at 1h resume node HV-01',
      'at 2h pause node HV-01',
      'at 3h resume node HV-01 failback',
      'expect V online on HV-02',
    ],
  },
];

describe('worked examples of resuming a drained node', () => {
  it.each(returns)('$says', (example) => {
    checkExample(example);
  });
});
