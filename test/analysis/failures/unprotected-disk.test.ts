import { expect, it } from 'vitest';
import { possibleFaults } from '../../../src/analysis/failures/faults';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { clusterOf } from '../../support/design';

it.each(['2008R2', '2022'])(
  'counts a role with one possible owner and a disk in a site as unprotected in %s',
  (version) => {
    const cluster = clusterOf(`cluster C { version = "${version}" }  site East  site West
    defaults { node { memory = 32GB  site = East } }  node A  node B  node D { site = West }
    storage SAN { site = East }  disk Data { storage = SAN  volume "F:" }
    group V { owner = A  physical_disk Data
      virtual_machine V { memory = 2GB  possible_owners = [A]  vhd "F:/v.vhd"  depends_on = Data } }
    group Other { owner = B  generic_service Service }`);
    const { unprotected } = new FailureSimulator(cluster).fail(possibleFaults(cluster, ['node']).slice(0, 1));
    expect(unprotected.map(({ name }) => name)).toEqual(['V']);
  },
);
