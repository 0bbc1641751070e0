import { expect, it } from 'vitest';
import { capacityRequest, findCapacity } from '../../../src/analysis/capacity/more-machines';
import { sizeUnits } from '../../../src/language/schema/units';
import { runToEnd } from '../../../src/util/slices';
import { designOf } from '../../support/design';

it('finds the exact limit if fewer than 100 virtual machines fit, although more were forecast', () => {
  const design = designOf(`cluster C { version = "2025"  quorum { witness = "//Files/Witness" } }
    defaults { node { memory = 64GB } }
    node H1  node H2  node H3  node H4 { memory = 32GB }  node H5  node H6 { memory = 32GB }
    group V { owner = H2  priority = low  virtual_machine V { memory = 24GB } }`);
  const request = capacityRequest(design.cluster, { vmMemory: 2 * sizeUnits.GB });
  const { more, tooMany } = runToEnd(findCapacity(design, request));
  expect(tooMany).toHaveLength(more + 1);
});
