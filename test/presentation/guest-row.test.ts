import { expect, it } from 'vitest';
import { sourceInRun } from '../../src/presentation/diagram-source';
import { sideBarSections } from '../../src/presentation/side-bar/sections';
import { phasesOf } from '../../src/presentation/timeline/phases';
import { historyOf } from '../../src/run/history';
import { guestDesign } from '../simulation/guests-support';
import { runOf } from '../simulation/support';
import { clusterOf } from '../support/design';

it('the side bar says once that the roles of a guest cluster are down', () => {
  const cluster = clusterOf(guestDesign({ hosts: [1, 2, 3] }));
  const run = runOf(cluster, ['0s fail node HV-01']);
  const step = phasesOf(run, cluster)[0]?.stop ?? 0;
  const source = sourceInRun(cluster, [], run, { step, state: historyOf(run).at(step) });
  const entries = sideBarSections(source, new Map()).flatMap(({ children }) => children?.() ?? []);
  expect(entries.find(({ row }) => row.label === 'FC')?.row.description).toBe('roles down · 2 of 3 members running');
});
