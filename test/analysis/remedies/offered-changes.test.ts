import { expect, it } from 'vitest';
import { isFeasibleChange } from '../../../src/analysis/fixes/feasibility';
import { pageRemedies } from '../../../src/presentation/remedies/pages';
import { designOf } from '../../support/design';
import { remediesIn } from '../../support/remedies';

it('no remedy lets a replica take over by itself from one that may be in an instance', () => {
  const text = `cluster SQL { version = "2012R2"  quorum { witness = "//FS/W" } }
    node A  node B
    group Sales { owner = A  availability_group Sales { replica A  replica B { failover_mode = manual } } }
    storage SAN
    disk Data { storage = SAN  volume "E:" }
    group FCI { owner = A  physical_disk Data  resource Engine { type = "SQL Server"  depends_on = Data  possible_owners = [A] } }`;
  const automatic = text.replace('manual', 'automatic');
  expect(isFeasibleChange(designOf(text), designOf(automatic))).toBe(false);
});

it.each([
  ['', /node_and_file_share_majority/],
  ['site = Undeclared', undefined],
])('a further node for nodes with %j names the warning %s, if there is an answer at all', (site, warning) => {
  const nodes = ['A', 'B', 'C', 'D'].map(
    (name) => `node ${name} { memory = 32GB  ${site} }
    group V${name} { owner = ${name}  virtual_machine V${name} { memory = 24GB } }`,
  );
  const design = designOf(`cluster C { version = "2012"  quorum { witness = "//FS/W" } }\n${nodes.join('\n')}`);
  const remedies = remediesIn(pageRemedies(design, { page: 'tolerance' }));
  if (warning) expect(remedies.find(({ title }) => title.startsWith('Add node'))?.remark).toMatch(warning);
  else expect(remedies).toEqual([]);
});
