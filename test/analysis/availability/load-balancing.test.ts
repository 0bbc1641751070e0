import { expect, it } from 'vitest';
import { estimateAvailability } from '../../../src/analysis/availability/availability';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';

const design = `cluster C { version = "2025"  reaction_time = 15m  quorum { witness = "//Files/Witness" } }
  defaults { node { memory = 32GB  mtbf = 200d  mttr = 8h } }
  site East  site West
  node H1 { site = East }  node H2 { site = West }  node H3 { site = East }  node H4 { site = West  memory = 48GB }
  group V1 { virtual_machine V1 { memory = 12GB } }
  group V2 { owner = H4  virtual_machine V2 { memory = 2GB } }
  group V3 { owner = H3  virtual_machine V3 { memory = 12GB  possible_owners = [H3] } }
  group V4 { owner = H3  virtual_machine V4 { memory = 4GB } }
  group V5 { owner = H4  virtual_machine V5 { memory = 12GB } }
  group V6 { owner = H1  priority = no_auto_start  state = online  virtual_machine V6 { memory = 4GB } }
  virtual_machine V7 { host = H4  memory = 24GB }
  group V8 { owner = H2  virtual_machine V8 { memory = 8GB } }
  group V9 { owner = H4  virtual_machine V9 { memory = 24GB } }
  group V10 { owner = H3  priority = high  virtual_machine V10 { memory = 8GB } }
  group V11 { owner = H3  virtual_machine V11 { memory = 4GB } }`;

it('counts a pair that hits a role where the load balancer puts it if no administrator acts', () => {
  const { subjects } = runToEnd(estimateAvailability(new FailureSimulator(clusterOf(design)), ['node']));
  const contributions = subjects.find(({ subject }) => subject.name === 'V2')?.contributions ?? [];
  expect(contributions.map(({ faults }) => faults.map(({ name }) => name).join(' '))).toContain('H1 H2');
});
