import { expect, it } from 'vitest';
import { clusterOf } from '../../support/design';
import { maintenanceOf } from '../../support/questions';

it.each(['Down', 'Small', 'B'])('interrupts nothing if the owner of the only domain controller is %s', (owner) => {
  const cluster = clusterOf(`cluster C { version = "2022"  domain_controllers = [DC] }
    defaults { node { memory = 64GB } }
    node Down { state = down }  node B  node D  node E  node Small { memory = 4GB }
    group DC { owner = ${owner}  virtual_machine DC { memory = 4GB } }
    group V { owner = B  virtual_machine V { memory = 4GB } }`);
  const { isPossible, interrupted } = maintenanceOf(cluster).plan;
  expect(isPossible).toBe(true);
  expect(interrupted.filter(({ why }) => why !== 'not_running')).toEqual([]);
});
