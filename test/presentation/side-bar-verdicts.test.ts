import { describe, expect, it } from 'vitest';
import { capacitySummary } from '../../src/presentation/capacity/verdict';
import { simulateSingleFaults } from '../../src/presentation/overview';
import {
  blockedVerdict,
  calculatingVerdict,
  capacityVerdict,
  fitsRow,
  skippedVerdict,
  verdictsView,
} from '../../src/presentation/side-bar/verdicts';
import type { VerdictRow } from '../../src/protocol/side-bar';
import { runToEnd } from '../../src/util/slices';
import { exampleText } from '../diagram/examples';
import { designOf } from '../support/design';

/** No row that fits in the workbench has more. This keeps `fitsRow` from being loosened. */
const maxCharacters = 37;

function tooLong(rows: readonly VerdictRow[]): readonly string[] {
  return rows
    .filter(({ label, description }) => !fitsRow([label, description]) || (label + description).length > maxCharacters)
    .map(({ label, description }) => `${label} ${description}`);
}

/** Returns the final verdicts, and those that are shown meanwhile. */
function verdictsOf(text: string): { readonly final: readonly VerdictRow[]; readonly early: readonly VerdictRow[] } {
  const design = designOf(text);
  const early: VerdictRow[] = [];
  const { sideBar } = runToEnd(simulateSingleFaults(design), (step) => early.push(...(step?.sideBar ?? [])));
  return { final: [...sideBar, capacityVerdict(runToEnd(capacitySummary(design.cluster)))], early };
}

const long = 'WAREHOUSE-MANAGEMENT-DATABASE';
const base = `cluster C { version = "2022"  quorum { witness = "cloud" }  domain_controllers = [] }
node HYPERVISOR-A { memory = 64GB }
node HYPERVISOR-B { memory = 64GB }
storage ${long}-SAN { kind = iscsi }
disk CSV { storage = ${long}-SAN  shared_volume = true  volume "C:\\ClusterStorage\\Volume1" }
group ${long} { owner = HYPERVISOR-A  virtual_machine ${long} { memory = 8GB  vhd "C:\\ClusterStorage\\Volume1\\v.vhdx" } }
`;

describe('the verdicts at the default width of the side bar', () => {
  it.each([
    ['a storage with a long name', base, 'Survives any one node'],
    ['too little memory', base.replace('B { memory = 64GB', 'B { memory = 4GB'), 'Does not survive 1 failed node'],
    ['a VM that fits nowhere', base.replace('8GB', '80GB'), '1 VM cannot run'],
    ['an unclustered VM', `${base}virtual_machine Lone { host = HYPERVISOR-A  memory = 1GB }`, '1 VM is not protected'],
    ['an undeclared site', base.replace('quorum', 'must_survive = [site]  quorum'), 'Not tested no site is declared'],
    [
      'a missed target',
      `${base.replace('owner', 'tier = T  owner')}tier T { rto = 1s }`,
      'Misses its targets for 1 VM',
    ],
  ])('fit, and keep their reservation, with %s', (_, text, expected) => {
    const { final, early } = verdictsOf(text);
    expect(tooLong([...final, ...early])).toEqual([]);
    const first = final.find(({ key }) => key !== 'doubt');
    expect(`${first?.label} ${first?.description}`.trim()).toBe(expected);
  });

  it.each(['small-business', 'sql-two-sites', 'stretched-sites', 'guests', 'hyper-converged'])(
    'fit in the example %s',
    { tags: 'slow' },
    (name) => {
      const { final, early } = verdictsOf(exampleText(name));
      expect(tooLong([...final, ...early])).toEqual([]);
    },
  );

  it('fit while there is no answer', () => {
    const names = ['targets', 'tolerance', 'singlePoints', 'capacity'] as const;
    const rows = names.flatMap((name) => [calculatingVerdict(name), skippedVerdict(name, '')]);
    expect(tooLong([...rows, blockedVerdict('The design has errors.')])).toEqual([]);
  });

  it('follow the effects of edits, whose sentence is in the tooltip', () => {
    const description = 'if CSV1 is lost, Directory and Mail stay down';
    const effects = {
      key: 'effects',
      label: 'Worse after your edits',
      description,
      icon: '',
      tone: 'warning',
    } as const;
    const [first] = verdictsView([calculatingVerdict('tolerance')], effects);
    expect(first).toMatchObject({ key: 'effects', description: '', detail: description });
  });
});
