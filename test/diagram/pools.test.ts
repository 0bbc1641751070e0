import { describe, expect, it } from 'vitest';
import { elementMenu } from '../../src/protocol/element-menu';
import { failDrive, nested, poolDesign, repairDrive, twoWay } from '../simulation/pool-design';
import { diagramAfter, diagramOf, draw, shapeOf, stepsOf } from './draw';

const options = { view: 'storage', width: 540 } as const;
const full = poolDesign({ nodes: 2, size: '7800GB' });

function diagram(design: string, actions: readonly string[]) {
  return actions.length > 0 ? diagramAfter(design, actions, options) : diagramOf(design, options);
}

describe('a pool in the Storage view', () => {
  it.each([
    ['healthy', twoWay, [], 'online', 'two-way mirror'],
    ['on its last copy', twoWay, ['0s drain node N2'], 'degraded', 'the next failed drive in N1 can stop it'],
    ['nested', nested, ['0s drain node N2'], 'degraded', 'can lose another drive'],
    ['with a paused node', poolDesign({ nodes: 2, second: 'state = paused' }), [], 'degraded', 'drive in N1'],
    ['of many nodes', poolDesign({ nodes: 16 }), ['0s fail node N2'], 'degraded', 'in any of 15 nodes'],
    ['rebuilt', twoWay, [failDrive('0s', 1)], 'online', 'two-way mirror'],
  ])('shows a volume that is %s', async (_, design, actions, state, words) => {
    const volume = shapeOf(await diagram(design, actions), 'disk:V');
    expect(volume.state).toBe(state);
    expect(volume.accessibleName).toContain(words);
  });

  it.each([
    [twoWay, [], '4 drives', 'failDrive'],
    [poolDesign({ nodes: 2, pool: '' }), [], 'drives not stated', 'failDrive'],
    [twoWay, ['0s drain node N2'], 'in maintenance mode', 'failDrive'],
    [twoWay, ['0s fail node N2'], 'unavailable', 'failDrive'],
    [twoWay, [failDrive('0s', 2)], '1 of 4 failed · data rebuilt', 'failDrive repairDrive'],
    [full, Array<string>(4).fill(failDrive('0s', 2)), '4 of 4 failed · not rebuilt', 'repairDrive'],
    [full, [failDrive('0s', 2), repairDrive('1h', 2)], '4 drives', 'failDrive'],
  ])('shows the drives of a node, and offers to fail or replace one: %#', async (design, actions, words, menu) => {
    const drives = shapeOf(await diagram(design, actions), 'drives:Pool/N2');
    expect(drives.accessibleName).toContain(words);
    expect(elementMenu({ ...drives, element: drives.element ?? '' }, true)).toBe(menu);
  });

  it.each([
    [[failDrive('1h', 2)], 'rebuilding until 5 h'],
    [['0s fail node N2', '1h repair node N2'], 'repairing until 1 h 30 min'],
  ])('says when the pool is done after %j', async (actions, words) => {
    const steps = await Promise.all(stepsOf(twoWay, actions).map((source) => draw(source, options)));
    expect(steps.map((step) => shapeOf(step, 'drives:Pool/N2').accessibleName).join()).toContain(words);
  });
});
