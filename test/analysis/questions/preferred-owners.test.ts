import { expect, it } from 'vitest';
import { keepRolesApart } from '../../../src/analysis/questions/answers';
import { designOf, editedDesign } from '../../support/design';

it.each([
  ['2GB', ['A', 'B']],
  ['20GB', ['B', 'A']],
])('beside a role of %s on B, a small and a large member are kept apart on %j', (memory, expected) => {
  const design = designOf(`cluster C  node A { memory = 64GB }  node B { memory = 32GB }
    group Small { owner = A  virtual_machine Small { memory = 4GB } }
    group Large { owner = A  virtual_machine Large { memory = 24GB } }
    group Other { owner = B  virtual_machine Other { memory = ${memory} } }
    nlb_cluster Web { members = [Small, Large] }`);
  const { groups } = editedDesign(design, keepRolesApart(design, ['Small', 'Large'], false)).cluster;
  expect(['small', 'large'].map((key) => groups.get(key)?.values.preferred_owners?.[0]?.name)).toEqual(expected);
  expect(['small', 'large'].map((key) => groups.get(key)?.values.owner?.name)).toEqual(expected);
});
