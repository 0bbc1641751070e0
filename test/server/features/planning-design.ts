import type { Design } from '../../../src/model/design';
import { headOf, machineGroup, nodeName } from '../../simulation/support';
import { designOf } from '../../support/design';

/** Returns three nodes with 32 GB, 30 GB of them for virtual machines; one virtual machine of a size on each of the first. */
export function designWith(memory: readonly number[], group = '', more = ''): Design {
  const groups = memory.map((size, index) =>
    machineGroup({
      name: `VM${String(index + 1)}`,
      group: `owner = ${nodeName(index + 1)}  ${group}`,
      memory: `${String(size)}GB`,
    }),
  );
  const head = headOf({ nodes: 3, version: '2022', node: 'memory_reserve = 2GB' });
  return designOf([head, 'network "LAN" { speed = 10Gbps }', more, ...groups].join('\n'));
}
