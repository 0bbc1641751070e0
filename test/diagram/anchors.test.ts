import { describe, expect, it } from 'vitest';
import { placeOfShape, shapeAt } from '../../src/diagram/anchors';
import { clusterOf } from '../support/design';
import { twoNodes } from './two-nodes-2008';

const cluster = clusterOf(twoNodes);

/** Returns the declaration that contains a text, and the offset of the text in it. */
function find(piece: string) {
  for (const { declaration } of cluster.bound) {
    const offset = declaration.text.indexOf(piece);
    if (offset >= 0) return { declaration, offset };
  }
  throw new Error(`"${piece}" is not in the text.`);
}

describe('from a shape to its declaration', () => {
  const table = [
    ['cluster:HV-CLUSTER', 'cluster "HV-CLUSTER"'],
    ['network:LAN', 'network "LAN"'],
    ['storage:SAN1', 'storage "SAN1"'],
    ['workload:Order entry', 'workload "Order entry"'],
    ['node:HostA', 'node "HostA"'],
    ['disk:LUN2', 'disk "LUN2"'],
    ['volume:LUN2/G:', 'volume "G:"'],
    ['group:VM2', 'group "VM2"'],
    ['resource:VM2 Configuration', 'virtual_machine_configuration "VM2 Configuration"'],
    ['resource:VM2', 'virtual_machine "VM2"'],
    ['resource:LUN2', 'physical_disk LUN2'],
    ['file:g:\\vm2\\os.vhd', 'vhd "G:\\VM2\\os.vhd"'],
    ['file:g:\\base\\data.vhd', '"G:\\Base\\data.vhd"'],
    ['file:f:\\vm1\\virtual machines\\vm1.xml', '"F:\\VM1\\Virtual Machines\\vm1.xml"'],
  ] as const;
  it.each(table)('%s is declared at %s', (id, piece) => {
    const place = placeOfShape(cluster, id);
    expect(place?.declaration.text.slice(place.span.start).startsWith(piece)).toBe(true);
  });

  it.each(['node:HostC', 'lane:node:HostA', 'gathering:no owner', ''])('%s is not declared', (id) => {
    expect(placeOfShape(cluster, id)).toBeUndefined();
  });
});

describe('from the cursor to a shape', () => {
  const table = [
    ['overview', 'subnet = "10', 'network:LAN'],
    ['overview', 'witness = Witness', 'disk:Witness'],
    ['overview', 'preferred_owners = [HostA', 'resource:VM2'],
    ['overview', 'workload "Order', 'resource:VM2'],
    ['storage', 'memory = 32GB', 'node:HostA'],
    ['storage', 'guid = ', 'disk:LUN2'],
    ['storage', 'physical_disk LUN2', 'disk:LUN2'],
    ['storage', 'kind = differencing', 'resource:VM2'],
    ['storage', 'subnet = "10', undefined],
    ['dependencies', 'kind = differencing', 'resource:VM2'],
    ['dependencies', 'path       = "G', 'resource:VM2 Configuration'],
    ['dependencies', 'workload "Order', 'workload:Order entry'],
    ['dependencies', 'preferred_owners = [HostA', 'group:VM2'],
    ['dependencies', 'lun     = 2', 'resource:LUN2'],
    ['dependencies', 'memory = 32GB', undefined],
  ] as const;
  it.each(table)('in the %s view "%s" is in %s', (view, piece, expected) => {
    const { declaration, offset } = find(piece);
    expect(shapeAt(cluster, view, declaration, offset)).toBe(expected);
  });
});

it.each([0, 20, 30])(
  'in the storage view the cursor is on a virtual machine in short form, %i characters from its start',
  (at) => {
    const short = clusterOf(`node "HV-01" { }
disk "CSV-01" { shared_volume = true  volume "C:\\ClusterStorage\\CSV-01" { } }
group "SQL-01" { virtual_machine "SQL-01" { memory = 8GB  vhd "C:\\ClusterStorage\\CSV-01\\SQL-01.vhdx" { } } }`);
    const declaration = short.groups.all[0]?.declaration;
    if (!declaration) throw new Error('The group is missing.');
    const offset = declaration.text.indexOf('virtual_machine') + at;
    expect(shapeAt(short, 'storage', declaration, offset)).toBe('resource:SQL-01');
  },
);
