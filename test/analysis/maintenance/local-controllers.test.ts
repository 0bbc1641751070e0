import { expect, it } from 'vitest';
import { describeWarnings } from '../../../src/presentation/maintenance/advice';
import { clusterOf } from '../../support/design';
import { maintenanceOf } from '../../support/questions';

it.each([
  ['host = B', '', true],
  ['host = B', 'application Directory { needs = DC1 or DC2 }', true],
  ['host = B', 'application Licenses { needs = DC2 }', false],
  ['host = B', 'virtual_machine Print { host = A  memory = 4GB }', false],
  ['host = B  workload Files', '', false],
  ['host = B  state = off', '', false],
  ['host = A', '', false],
])(
  'a plan with a second local domain controller that has %j, and with %j, is possible: %s',
  (second, more, isPossible) => {
    const cluster = clusterOf(`cluster C { version = "2022"  domain_controllers = [DC1, DC2] }
    defaults { node { memory = 64GB } }
    node A  node B  node D
    virtual_machine DC1 { memory = 4GB  host = A }
    virtual_machine DC2 { memory = 4GB  ${second} }
    ${more}`);
    const { plan } = maintenanceOf(cluster);
    expect(plan.isPossible).toBe(isPossible);
    expect(describeWarnings(plan).length === 0).toBe(isPossible);
  },
);

it.each([
  ['DC1', 'low', false],
  ['DC1', 'medium', true],
  ['FILES', 'low', true],
])('a plan with a guest witness on %s and members of %s priority is possible: %s', (server, priority, isPossible) => {
  const cluster = clusterOf(String.raw`cluster C { version = "2022"  domain_controllers = [DC1, DC2] }
    defaults { node { memory = 64GB }  virtual_machine { memory = 8GB } }
    node A  node B  node D
    virtual_machine DC1 { host = A }
    virtual_machine DC2 { host = B }
    group S1 { owner = A  priority = ${priority}  virtual_machine S1 }
    group S2 { owner = B  priority = ${priority}  virtual_machine S2 }
    guest_cluster G { members = [S1, S2]  quorum { witness = "\\${server}\G" }  group R { generic_service Orders } }`);
  expect(maintenanceOf(cluster).plan.isPossible).toBe(isPossible);
});
