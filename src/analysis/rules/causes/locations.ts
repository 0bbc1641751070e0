/** Possible causes in where an element is and what it is connected to: they let it fail together with something else. */
import { insertStatements, setAttribute } from '../../../checks/edits/text';
import type { Edit } from '../../../language/declaration';
import { writeName } from '../../../language/tokens';
import { adaptersOf, haveCommonNetwork } from '../../../model/cabling';
import type { Cluster } from '../../../model/cluster';
import type { Adapter, ClusterNode, Rack, Server, Storage, Switch } from '../../../model/elements';
import { domainControllersOf } from '../../../model/needs/needs';
import { isShareHost, providersOfWitness } from '../../../model/needs/storage';
import { siteOf } from '../../../model/sites';
import { distinct, groupBy, present } from '../../../util/arrays';
import { formatSome } from '../../../util/text';
import { restriction, wrongValue, type CauseSource, type FailureContext, type PossibleCause } from './possible-cause';

/** Returns a cause if everything that an element is attached to is in one other site. */
function siteOfAttached(
  cluster: Cluster,
  element: ClusterNode | Rack | Storage | Switch,
  attached: readonly (ClusterNode | Storage)[],
): readonly PossibleCause[] {
  const [key, ...others] = distinct(attached.map((one) => siteOf(cluster, one)));
  const [written, site] = [element.values.site, cluster.sites.get(key)];
  if (!written || !site || others.length > 0 || site.key === written.key) return [];
  const names = `${formatSome(attached.map(({ name }) => name))} ${attached.length === 1 ? 'is' : 'are'}`;
  const message = `${element.name} is in site ${written.name}, but ${names} in ${site.name}.`;
  return [wrongValue(element, 'site', writeName(site.name), message)];
}

/** A storage, rack or switch is probably in the site of its nodes, and a node in that of the storage that lists it. */
export const wrongSites: CauseSource = ({ cluster }) => {
  const { nodes, racks, storages, switches } = cluster;
  const lists = ({ values }: Storage, node: ClusterNode) => values.nodes?.some(({ key }) => key === node.key);
  const ofNodes = <T extends Rack | Storage | Switch>(all: readonly T[], has: (one: T, node: ClusterNode) => unknown) =>
    all.flatMap((one) =>
      siteOfAttached(
        cluster,
        one,
        nodes.all.filter((node) => has(one, node)),
      ),
    );
  return [
    ...ofNodes(storages.all, lists),
    ...ofNodes(racks.all, ({ key }, { values }) => values.rack?.key === key),
    ...ofNodes(switches.all, ({ key }, { adapters }) => adapters.some(({ values }) => values.switch?.key === key)),
    ...nodes.all.flatMap((node) =>
      siteOfAttached(
        cluster,
        node,
        storages.all.filter((one) => lists(one, node)),
      ),
    ),
  ];
};

/** A node whose rack is in another site fails with both sites. */
export const nodeRacks: CauseSource = ({ cluster: { nodes, racks } }) =>
  nodes.all.flatMap((node) => {
    const [{ site }, rack] = [node.values, racks.get(node.values.rack?.key)];
    if (!site || !rack?.values.site || rack.values.site.key === site.key) return [];
    const message = `${node.name} is in site ${site.name}, but its rack is in ${rack.values.site.name}.`;
    const own = racks.all.find(({ values }) => values.site?.key === site.key);
    return own ? wrongValue(node, 'rack', writeName(own.name), message) : restriction(node, 'rack', message);
  });

export const witnessLocation: CauseSource = ({ cluster, faults }) => {
  const { quorum, settings, sites, nodes } = cluster;
  const host = providersOfWitness(cluster, quorum).find(isShareHost);
  if (!quorum || !settings) return [];
  if (host && host.kind !== 'server') {
    const message = `The witness is on ${host.name}, which is part of this cluster: move it to a computer outside.`;
    return [{ element: quorum, attribute: 'witness', message }];
  }
  const [element, attribute, site] = host?.values.site
    ? [host, 'site', host.values.site]
    : [settings, 'witness_site', settings.values.witness_site];
  if (!site || !faults.some(({ kind, key }) => kind === 'site' && key === site.key)) return [];
  const message = `The witness is in site ${site.name}.`;
  const third = sites.all.find(({ key }) => nodes.all.every((node) => siteOf(cluster, node) !== key));
  return [third ? wrongValue(element, attribute, writeName(third.name), message) : { element, attribute, message }];
};

/** If several domain controllers fail with one site, none of them is more at fault than the others. The fix moves the last. */
export const domainControllers: CauseSource = ({ cluster, failedDevices, remainingNodes }) => {
  if (!cluster.settings) return [];
  const list = { element: cluster.settings, attribute: 'domain_controllers' };
  const noneRemains = { ...list, message: 'None of these domain controllers remains available.' };
  const servers = domainControllersOf(cluster).filter((one): one is Server => one.kind === 'server');
  const failed = servers.filter((one) => failedDevices.includes(one) && one.values.site);
  const last = failed.slice(1).at(-1);
  const site = cluster.sites.get(remainingNodes[0] && siteOf(cluster, remainingNodes[0]));
  if (!last || !site) return [noneRemains];
  const message = `The domain controllers ${formatSome(failed.map(({ name }) => name))} fail together.`;
  const title = `Set site of ${last.name} to ${writeName(site.name)}`;
  const edits = (): readonly Edit[] => [setAttribute(last, 'site', writeName(site.name))];
  return [{ ...list, message, change: { title, edits } }, noneRemains];
};

export const uplinks: CauseSource = ({ cluster, faults }) =>
  cluster.switches.all.flatMap((device) => {
    const failed = faults.find(({ kind, key }) => kind === 'switch' && key === device.values.uplinks?.[0]?.key);
    return failed ? restriction(device, 'uplinks', `${device.name} reaches the outside through ${failed.name}.`) : [];
  });

/**
 * Returns a remaining switch for an adapter of a remaining node, if its switch has failed with a site or rack, or also has
 * an earlier adapter of the node for the same network.
 */
function otherSwitchFor(context: FailureContext, node: ClusterNode, adapter: Adapter): Switch | undefined {
  const { cluster, faults, failedDevices } = context;
  const failed = cluster.switches.all.filter((one) => failedDevices.includes(one));
  const position = failed.findIndex(({ key }) => key === adapter.values.switch?.key);
  const isSecond = node.adapters
    .slice(0, node.adapters.indexOf(adapter))
    .some((other) => other.values.switch?.key === adapter.values.switch?.key && haveCommonNetwork(other, adapter));
  if (position < 0 || (faults.some(({ kind }) => kind === 'switch') && !isSecond)) return undefined;
  const near = cluster.switches.all.filter(
    (one) => !failed.includes(one) && siteOf(cluster, one) === siteOf(cluster, node),
  );
  const isOfPeer = ({ key }: Switch): boolean =>
    adaptersOf(cluster).some((other) => other.key === adapter.key && other.values.switch?.key === key);
  return near.find(isOfPeer) ?? near[position % near.length];
}

export const cables: CauseSource = (context) => {
  const moves = context.remainingNodes.flatMap((node) =>
    node.adapters.flatMap((adapter) =>
      present(otherSwitchFor(context, node, adapter)).map(({ name }) => ({ node, adapter, name })),
    ),
  );
  // A block in `defaults` is only changed if that is right for all its nodes. Otherwise a node gets its own.
  const blocks = [...groupBy(moves, ({ adapter }) => adapter.block).values()];
  const inPlace = blocks.filter((some) => {
    const [{ adapter, name }] = some;
    const sharing = adaptersOf(context.cluster).filter(({ block }) => block === adapter.block);
    return some.length === sharing.length && some.every((move) => move.name === name);
  });
  const added = blocks.filter((some) => !inPlace.includes(some)).flat();
  const edits = (): readonly Edit[] => [
    ...inPlace.map(([{ adapter, name }]) => setAttribute(adapter, 'switch', writeName(name))),
    ...[...groupBy(added, ({ node }) => node)].map(([node, own]) =>
      insertStatements(
        node,
        own.map(({ adapter, name }) => `adapter ${writeName(adapter.name)} { switch = ${writeName(name)} }`),
        node.block.items.at(-1),
      ),
    ),
  ];
  const element = inPlace[0]?.[0].adapter ?? added[0]?.node;
  if (!element) return [];
  const names = (nameOf: (move: (typeof moves)[number]) => string): string => formatSome(distinct(moves.map(nameOf)));
  const cabled = `${names(({ adapter }) => adapter.name)} of ${names(({ node }) => node.name)}`;
  const message = `The cables from ${cabled} lead to ${names(({ adapter }) => adapter.values.switch?.name ?? '')}.`;
  const title = `Connect ${cabled} to ${names(({ name }) => name)}`;
  return [{ element, attribute: 'switch', message, change: { title, edits } }];
};
