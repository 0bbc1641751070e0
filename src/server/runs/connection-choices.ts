import { writeName } from '../../language/tokens';
import type { ActionPhrase } from '../../language/tree';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Network, Storage } from '../../model/elements';
import { carriesClients, isConnected } from '../../model/networks';
import { reaches } from '../../model/owners';
import { siteOf } from '../../model/sites';
import { shortListOf } from '../../model/words';
import type { FaultChoice } from '../../protocol/actions';
import type { Scope } from './fault-scope';

/** Number of names in a text before the rest is only counted. */
const maxNames = 3;

export function naming(names: readonly string[]): string {
  return shortListOf(names, maxNames);
}

/**
 * Returns the last of the performed actions that has one of these forms and names no other elements, with its option;
 * undefined if there is none. The state of a run does not contain which connections are lost.
 */
export function lastOf(
  performed: readonly ActionPhrase[],
  forms: readonly string[],
  names: readonly string[],
): string | undefined {
  const wanted = new Set(names.map((name) => name.toLowerCase()));
  const formOf = ({ form, options }: ActionPhrase): string => [form, ...options].join(' ');
  const last = performed.findLast(
    (phrase) =>
      forms.includes(formOf(phrase)) &&
      phrase.arguments.every(({ words }) => words.every(({ text }) => wanted.has(text.toLowerCase()))),
  );
  return last && formOf(last);
}

function choice(action: string, label: string, group: FaultChoice['group'] = 'network'): FaultChoice {
  return { action, label, description: '', group };
}

/** Nodes can lose their path to a storage that works for the others. */
export function pathChoices(
  performed: readonly ActionPhrase[],
  nodes: readonly ClusterNode[],
  storages: readonly Storage[],
): readonly FaultChoice[] {
  const forms = ['disconnect storage', 'connect storage'];
  return storages.flatMap((storage) =>
    nodes
      .filter((node) => reaches(node, storage))
      .map(({ name }) => {
        const [node, target] = [writeName(name), writeName(storage.name)];
        return lastOf(performed, forms, [name, storage.name]) === 'disconnect storage'
          ? choice(
              `connect node ${node} to storage ${target}`,
              `${name} has its path to ${storage.name} again`,
              'storage',
            )
          : choice(
              `disconnect node ${node} from storage ${target}`,
              `${name} loses its path to ${storage.name}`,
              'storage',
            );
      }),
  );
}

/** Nodes can lose their connection to a network that clients use. */
export function linkChoices(
  performed: readonly ActionPhrase[],
  nodes: readonly ClusterNode[],
  networks: readonly Network[],
): readonly FaultChoice[] {
  const forms = ['disconnect network', 'connect network', 'rejoin node'];
  return networks.filter(carriesClients).flatMap((network) =>
    nodes
      .filter((node) => isConnected(node, network))
      .map(({ name }) => {
        const [node, target] = [writeName(name), writeName(network.name)];
        return lastOf(performed, forms, [name, network.name]) === 'disconnect network'
          ? choice(`connect node ${node} to network ${target}`, `${name} is connected to ${network.name} again`)
          : choice(`disconnect node ${node} from network ${target}`, `${name} loses its connection to ${network.name}`);
      }),
  );
}

/** Nodes can lose all cluster networks. */
export function isolationChoices(
  performed: readonly ActionPhrase[],
  nodes: readonly ClusterNode[],
): readonly FaultChoice[] {
  return nodes.map(({ name }) =>
    lastOf(performed, ['isolate node', 'rejoin node'], [name]) === 'isolate node'
      ? choice(`rejoin node ${writeName(name)}`, `${name} is connected to all cluster networks again`, 'partition')
      : choice(`isolate node ${writeName(name)}`, `${name} loses all cluster networks`, 'partition'),
  );
}

interface Part {
  readonly name: string;
  readonly nodes: readonly string[];
}

/** Returns the parts into which a cluster can be partitioned: its sites, else its racks, else two halves. */
function partsOf(cluster: Cluster, { nodes, sites, racks }: Scope): readonly Part[] {
  const partOf = (name: string, isIn: (node: ClusterNode) => boolean): readonly Part[] => {
    const inside = nodes.filter(isIn).map((node) => node.name);
    return inside.length > 0 ? [{ name, nodes: inside }] : [];
  };
  const inSites = sites.flatMap(({ key, name }) => partOf(name, (node) => siteOf(cluster, node) === key));
  if (inSites.length > 1) return inSites;
  const inRacks = racks.flatMap(({ key, name }) => partOf(name, ({ values }) => values.rack?.key === key));
  if (inRacks.length > 1) return inRacks;
  const names = nodes.map(({ name }) => name);
  const middle = Math.ceil(names.length / 2);
  const halves = [names.slice(0, middle), names.slice(middle)].filter(({ length }) => length > 0);
  return halves.map((half) => ({ name: naming(half), nodes: half }));
}

/** Parts of a cluster can lose contact with each other. */
export function partitionChoices(
  performed: readonly ActionPhrase[],
  cluster: Cluster,
  scope: Scope,
): readonly FaultChoice[] {
  const listed = ({ nodes }: Part): string => `[${nodes.map(writeName).join(', ')}]`;
  const parts = partsOf(cluster, scope);
  const faults = parts.flatMap((one, index) =>
    parts
      .slice(index + 1)
      .map((other) =>
        choice(
          `partition ${listed(one)} from ${listed(other)}`,
          `${one.name} cannot communicate with ${other.name}`,
          'partition',
        ),
      ),
  );
  const last = performed.findLast(({ form }) => form === 'partition' || form === 'heal partition');
  return last?.form === 'partition'
    ? [choice('heal partition', 'All nodes can communicate again', 'partition'), ...faults]
    : faults;
}
