import { describe, expect, it } from 'vitest';
import { recoveryView } from '../../src/presentation/result/recovery';
import { runViewOf } from '../../src/presentation/timeline/view';
import { runToEnd } from '../../src/util/slices';
import { edited, replicatedDesign } from '../support/infrastructure';
import { runOf, salesDesign as sales } from '../support/result';

const london = 'at 0s fail site London';
const recovered = `${london}; at 5m force quorum on node DR; at 10m force failover of AG to DR`;
const manual = edited(replicatedDesign, ['{ mode = synchronous }', '{ mode = asynchronous }']);

describe('what to do about a run', () => {
  it.each<readonly [design: string, statements: string, ...words: string[]]>([
    [sales, 'at 0s fail node DB1'],
    [sales, london, 'Sales stays down until an administrator acts', 'simulated: Sales is back 10 s after step 2', ''],
    [sales, `${london}; at 0s fail node DR`, 'No step of an administrator helps. Repair site London or node DR.'],
    [
      manual,
      'at 0s fail disk CSV1; at 0s fail node N1',
      'ERP and Sales stay down; an administrator can bring back Sales',
      'simulated: Sales is back 10 s after the step',
      'ERP still stays down. Repair disk CSV1.',
    ],
  ])('case %#', (design, statements, ...words) => {
    const view = runToEnd(recoveryView(...runOf(design, statements)));
    const plan = view?.plan ? [view.plan.headline, view.plan.outcome] : [];
    expect(view ? [...plan, view.repairs] : []).toEqual(words);
  });
});

describe('the time line of a lost site', () => {
  const viewOf = (statements: string) => {
    const [cluster, run] = runOf(sales, statements);
    return runViewOf(cluster, { ...run, input: { ...run.input, scenario: '' } }, { run: '', session: '' });
  };

  it.each([
    [recovered, 'London fails, and is recovered'],
    [`${london}; at 5m force failover of AG to DR`, 'London fails and “force failover of AG to DR” is refused'],
  ])('of “%s” is called “%s”', (statements, title) => {
    expect(viewOf(statements).title).toBe(title);
  });

  it('shows who the role waited for, and nothing in the lost site as working', () => {
    const { rows } = viewOf(recovered);
    const texts = rows.find(({ name }) => name === 'Sales')?.bars.map(({ text }) => text);
    expect([texts?.[1], texts?.at(-1)]).toEqual(['waits for an administrator', 'online']);
    const lost = rows.filter(({ name }) => /DB[12]/.test(name));
    expect(new Set(lost.map(({ bars }) => bars.at(-1)?.state))).toEqual(new Set(['down']));
  });
});
