/** Which applications lose a server that is cut off. */
import { expect, it } from 'vitest';
import { possibleFaults } from '../../src/analysis/failures/faults';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { clusterOf } from '../support/design';
import { faultsNamed } from '../support/plan';
import { roleWithMachine } from '../support/targets';

const design = `cluster C { version = "2022"  quorum { witness = "account" } }
site North
site South
site Third
network LAN
node N { memory = 64GB  site = North }
node S { memory = 64GB  site = South }
storage Array
disk One { storage = Array  shared_volume = true  volume "C:/ClusterStorage/One" }
disk Two { storage = Array  shared_volume = true  volume "C:/ClusterStorage/Two" }
server Keys { site = Third }
${roleWithMachine('A', 'owner = N', 'One')}
${roleWithMachine('B', 'owner = S', 'Two')}
application Near { needs = A and Keys }
application Far { needs = B and Keys }
application Either { needs = (A or B) and Keys }`;

it.each([
  [[], 'Far'],
  [['disk One'], 'Near Far Either'],
])('without the link between South and Third, and without %j: %s', (others, expected) => {
  const cluster = clusterOf(design);
  const link = possibleFaults(cluster, ['link']).filter(({ sites }) => !sites?.includes('North'));
  const { applications } = new FailureSimulator(cluster).failAt([...faultsNamed(cluster, others), ...link], 0);
  expect(applications.map(({ name }) => name).join(' ')).toBe(expected);
});

it.each([
  ['Keys', false],
  ['Keys and Web', true],
  ['Keys and A', true],
  ['Keys and Print', false],
])('without any link to Third, an application that needs %s is down: %s', (needs, isDown) => {
  const cluster = clusterOf(`${design}
    server Web { site = North }
    server Print { site = Third }
    application Office { needs = ${needs} }`);
  const links = possibleFaults(cluster, ['link']).filter(({ sites }) => sites?.includes('Third'));
  const { applications } = new FailureSimulator(cluster).failAt(links, 0);
  expect(applications.some(({ name }) => name === 'Office')).toBe(isDown);
});
