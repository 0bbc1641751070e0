import { describe, expect, it } from 'vitest';
import { elementMenu } from '../../../../src/protocol/element-menu';
import { actionText } from '../../../../src/server/features/side-bar/actions';
import { diagramAfter, shapeOf } from '../../../diagram/draw';
import { clusterOf } from '../../../support/design';

const cluster = `cluster C { version = "2022"  quorum { witness = "account" } }
node A { memory = 8GB }
node B { memory = 64GB }
`;

describe('the menu after a resource has failed over', () => {
  const design = `${cluster}group Print { owner = A  generic_service Spooler  generic_service Index }`;
  const failure = '0s fail resource Spooler on node A';

  it.each([
    ['resource:Spooler', [failure], true],
    ['group:Print', [failure], true],
    ['resource:Index', [failure], false],
    ['resource:Spooler', [failure, '5m repair resource Spooler'], false],
  ])('of %s after %j offers Repair: %s', async (element, actions, isOffered) => {
    const shape = shapeOf(await diagramAfter(design, actions, { view: 'dependencies' }), element);
    expect(shape.state).toBe('online');
    expect(
      elementMenu({ ...shape, element }, true)
        .split(' ')
        .includes('repair'),
    ).toBe(isOffered);
  });
});

it.each([0, 600])('Fail names the node that really runs the role, beside %d other roles', (count) => {
  const others = Array.from(
    { length: count },
    (_, index) => `group G${index} { owner = B  generic_service S${index} }`,
  );
  const design = `${cluster}${others.join('\n')}
    group Large { owner = A  virtual_machine VM { memory = 16GB }  generic_service Agent }`;
  expect(actionText(clusterOf(design), { element: 'resource:Agent', action: 'fail' }, [])).toBe(
    'fail resource Agent on node B',
  );
});
