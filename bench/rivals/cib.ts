import { element, type Tree } from '../../src/diagram/paint/tree';
import { toXml } from '../../src/interchange/junit';
import type { Cluster } from '../../src/model/cluster';
import type { VirtualMachine } from '../../src/model/elements';
import { machineMb, nodeMb } from '../../src/model/memory';

/** An element of a CIB: attributes by `@name`, children by their tag. */
type Element = Readonly<Record<string, unknown>>;

function treeOf(tag: string, inside: Element): Tree {
  const entries = Object.entries(inside);
  const attributes = entries.flatMap(([key, value]) => (key.startsWith('@') ? [[key.slice(1), String(value)]] : []));
  const children = entries.flatMap(([key, value]) => {
    return key.startsWith('@') ? [] : [value].flat().map((child) => treeOf(key, child as Element));
  });
  return element(tag, Object.fromEntries(attributes) as Readonly<Record<string, string>>, children);
}

/** An id as XML allows it. */
function idOf(name: string): string {
  return name.replaceAll(/[^\w.-]+/g, '-');
}

function pairs(id: string, values: Readonly<Record<string, string>>): Element {
  const nvpair = Object.entries(values).map(([name, value]) => ({
    '@id': `${id}-${name}`,
    '@name': name,
    '@value': value,
  }));
  return { '@id': id, nvpair };
}

/** A set of features that Pacemaker has had since 2.0.5: it refuses one newer than its own. */
const featureSet = '3.6.0';

/**
 * What the cluster does by itself, as near to a Windows cluster's as Pacemaker has it: placement by memory, resources stay where
 * they are, and nobody asks every node for every resource before it begins. There is no device to fence with.
 */
const options = {
  'stonith-enabled': 'false',
  'placement-strategy': 'balanced',
  'enable-startup-probes': 'false',
} as const;

const agent = { '@class': 'ocf', '@provider': 'heartbeat', '@type': 'VirtualDomain' } as const;

function primitive(machine: VirtualMachine): Element {
  const id = idOf(machine.name);
  return { '@id': id, ...agent, utilization: pairs(`${id}-utilization`, { memory: String(machineMb(machine)) }) };
}

/** The history of a resource that runs on a node: it was started there and that went well. */
function started(machine: VirtualMachine, node: string): Element {
  const id = idOf(machine.name);
  const transition = '1:1:0:00000000-0000-4000-8000-000000000000';
  return {
    '@id': id,
    ...agent,
    lrm_rsc_op: {
      '@id': `${id}_last_0`,
      '@operation_key': `${id}_start_0`,
      '@operation': 'start',
      '@crm_feature_set': featureSet,
      '@transition-key': transition,
      '@transition-magic': `0:0;${transition}`,
      '@on_node': node,
      '@call-id': '1',
      '@rc-code': '0',
      '@op-status': '0',
      '@interval': '0',
    },
  };
}

/** A generated design as Pacemaker's configuration and state: its nodes, and one resource for each virtual machine. */
export function cibOf(cluster: Cluster): string {
  const ids = new Map(cluster.nodes.all.map(({ key, id }) => [key, String(id)]));
  const machines = cluster.virtualMachines.all;
  const cib: Element = {
    '@validate-with': 'pacemaker-3.4',
    '@crm_feature_set': featureSet,
    '@epoch': '1',
    '@num_updates': '0',
    '@admin_epoch': '0',
    '@have-quorum': '1',
    '@dc-uuid': '1',
    configuration: {
      crm_config: { cluster_property_set: pairs('options', options) },
      nodes: {
        node: cluster.nodes.all.map((node) => ({
          '@id': ids.get(node.key),
          '@uname': node.name,
          utilization: pairs(`node-${idOf(node.name)}-utilization`, { memory: String(nodeMb(node)) }),
        })),
      },
      resources: { primitive: machines.map(primitive) },
      constraints: {},
      rsc_defaults: { meta_attributes: pairs('defaults', { 'resource-stickiness': 'INFINITY' }) },
    },
    status: {
      node_state: cluster.nodes.all.map((node) => ({
        '@id': ids.get(node.key),
        '@uname': node.name,
        '@in_ccm': 'true',
        '@crmd': 'online',
        '@join': 'member',
        '@expected': 'member',
        lrm: {
          '@id': ids.get(node.key),
          lrm_resources: {
            lrm_resource: machines
              .filter(({ group }) => cluster.groups.get(group)?.values.owner?.key === node.key)
              .map((machine) => started(machine, node.name)),
          },
        },
      })),
    },
  };
  return toXml(treeOf('cib', cib));
}
