import { expect, it } from 'vitest';
import { keepRolesApart, selectDomainControllers } from '../../../src/analysis/questions/answers';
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

const together = `cluster C { version = "2022" }  node A { memory = 32GB }  node B { memory = 32GB }
  group One { owner = A  virtual_machine One { memory = 12GB } }
  group Two { owner = A  virtual_machine Two { memory = 12GB } }
  nlb_cluster Web { members = [One, Two] }
`;

it.each([
  ['', ['A', 'B']],
  ['group Big { virtual_machine Big { memory = 24GB } }', ['A', 'A']],
  ['group DB { owner = A  generic_service S }  affinity_rule R { kind = same_node  groups = [Two, DB] }', ['B', 'A']],
  [
    'group DB { owner = B  generic_service S }  affinity_rule R { kind = different_node  groups = [Two, DB] }',
    ['B', 'A'],
  ],
])('beside “%s”, two members get the owners %j', (others, expected) => {
  const design = designOf(together + others);
  const { groups } = editedDesign(design, keepRolesApart(design, ['One', 'Two'], false)).cluster;
  expect(['one', 'two'].map((key) => groups.get(key)?.values.owner?.name)).toEqual(expected);
});

it('keeps the owners if the answer only says which computers are the domain controllers', () => {
  const design = designOf(together);
  const { groups } = editedDesign(design, selectDomainControllers(design, ['One', 'Two'])).cluster;
  expect(groups.all.map(({ values }) => values.owner?.name)).toEqual(['A', 'A']);
});
