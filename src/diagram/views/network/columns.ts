/** The columns of the Network view: the outside, nodes, storages and servers, each with the lines that it is connected to. */

import { farEnd } from '../../../model/cabling';
import type { Adapter, ClusterNode, Network, Server, Storage, Switch } from '../../../model/elements';
import { locationOfNode } from '../../../model/locations';
import { carries, isConnected, pathNetworksOf } from '../../../model/networks';
import { reaches } from '../../../model/owners';
import { isPool } from '../../../model/pools';
import { miscabledPathsOf } from '../../../model/single-paths';
import { siteOf } from '../../../model/sites';
import type { ShownState } from '../../../run/status/states';
import { groupBy } from '../../../util/arrays';
import { formatCount } from '../../../util/text';
import { adaptersOfFinding } from '../../anchors';
import { deviceId, ids } from '../../ids';
import { joinDetails } from '../../labels';
import type { Card } from '../../layout/card';
import { cabledStorages, cablesOf, networkNames, type CableLink, type LinkEnd } from '../../links';
import { deviceCard, elementCard, hasWorkingPath, storageCard } from '../elements';
import { someNames } from '../image-names';
import { stateDetail, type Role } from '../roles';
import { failsInPreview, type PreviewInput } from '../selection';
import { busIdOf, isNetworkDown, uncabledNetworksOf, type Bus } from './buses';
import { clientNetworksOf } from './summary';

/** Where a column is connected to a line. It is drawn as its adapter, or else as a dot. */
export interface Port {
  /** The id of the line. */
  readonly bus: string;
  readonly adapter?: Card;
  /** Where the cable of the adapter leads, such as "to LAN1". */
  readonly cable?: string;
  /** Why a dot does not work. */
  readonly problem?: ShownState | undefined;
}

export interface Column {
  readonly id: string;
  readonly name: string;
  readonly card: Card;
  /** For merged columns: cards with fewer names, in case `card` takes too many lines. */
  readonly shorterCards?: readonly Card[];
  readonly ports: readonly Port[];
  /** The keys of its site and its rack. */
  readonly site?: string | undefined;
  readonly rack?: string | undefined;
  /** Whether the run changes it at any time. */
  readonly isAffected?: boolean;
  readonly rolesDown?: number;
}

class ColumnBuilder {
  readonly #input: PreviewInput;
  readonly #buses: ReadonlyMap<string, Bus>;
  readonly #links: readonly CableLink[];
  readonly #uncabled: readonly Network[];
  /** The switch that a wrongly cabled adapter should be plugged into. */
  readonly #proposed: ReadonlyMap<Adapter, Switch>;
  /** The adapters with an error or a warning. */
  readonly #warned: ReadonlySet<Adapter>;

  constructor(buses: readonly Bus[], input: PreviewInput) {
    const { cluster, source, previewed } = input;
    this.#input = input;
    this.#buses = new Map(buses.map((bus) => [bus.card.id, bus]));
    this.#links = cablesOf(cluster);
    this.#uncabled = uncabledNetworksOf(cluster);
    // In a run or a preview, every color is about the failure.
    const showsFindings = !source.run && previewed.size === 0;
    const problems = source.findings?.filter(({ severity }) => severity === 'warning' || severity === 'error') ?? [];
    this.#warned = new Set(showsFindings ? problems.flatMap((finding) => adaptersOfFinding(cluster, finding)) : []);
    const miscabled = showsFindings ? miscabledPathsOf(cluster) : [];
    this.#proposed = new Map(miscabled.map(({ adapter, proposed }) => [adapter, proposed]));
  }

  outside(): Column {
    const card: Card = { id: ids.outside, kind: 'outside', name: 'Outside', description: 'clients, never fails' };
    const clientNetworks = this.#uncabled.filter((network) => clientNetworksOf(this.#input.cluster).includes(network));
    return this.#column(card, [...this.#cabledPorts(undefined), ...this.#networkPorts(clientNetworks)]);
  }

  node(node: ClusterNode, rolesDown: number): Column {
    const { cluster, statuses, source } = this.#input;
    const { infrastructure } = statuses;
    const state = this.#input.nodeState(node);
    const trouble = stateDetail(state);
    // The adapters still have their link, so only the card can show this.
    const disconnected = cluster.networks.all.filter(
      (network) => !this.#uncabled.includes(network) && infrastructure.isDisconnected(node, network),
    );
    const lost = disconnected.length > 0 ? `no link to ${someNames(disconnected, 'network', this.#input)}` : undefined;
    const card: Card = {
      ...elementCard(ids.node(node.name), 'node', node.name, state),
      detail: joinDetails(trouble?.detail, lost),
      detailColor: lost === undefined ? trouble?.detailColor : 'failed',
    };
    const dots = this.#uncabled
      .filter((network) => isConnected(node, network))
      .map((network) => ({ bus: ids.network(network.name), problem: this.#problemOn(network, node) }));
    return {
      ...this.#column(card, [...node.adapters.flatMap((adapter) => this.#adapterPorts(adapter, node)), ...dots]),
      site: siteOf(cluster, node),
      rack: locationOfNode(cluster, node, 'rack')?.key,
      isAffected: source.run?.changing.has(node.key) === true,
      rolesDown,
    };
  }

  storage(storage: Storage): Column {
    const card = storageCard(storage, this.#input);
    const keys = pathNetworksOf(storage).map(({ key }) => key);
    const networks = this.#uncabled.filter(({ key }) => keys.includes(key));
    const described = {
      ...card,
      description: card.detail,
      ...(stateDetail(card.state) ?? this.#describePaths(storage, networks)),
    };
    const ports = [...this.#cabledPorts(storage), ...this.#networkPorts(networks)];
    return { ...this.#column(described, ports), site: siteOf(this.#input.cluster, storage) };
  }

  server(server: Server, plugged: Switch): Column {
    const card = deviceCard(server, this.#input);
    const column = this.#column(card, [this.#dot(ids.switch(plugged.name))]);
    return { ...column, site: siteOf(this.#input.cluster, server) };
  }

  /** Screen readers do not see dots, so the card names their lines. */
  #column(card: Card, ports: readonly Port[]): Column {
    const dots = ports.filter(({ adapter }) => !adapter);
    const connections = [...groupBy(dots, ({ problem }) => stateDetail(problem)?.detail)].map(([problem, some]) => {
      const names = some.map(({ bus }) => this.#buses.get(bus)?.card.name).join(', ');
      return problem === undefined ? `connected to ${names}` : `${names}: ${problem}`;
    });
    const description = joinDetails(card.description, ...connections);
    return { id: card.id, name: card.name, card: { ...card, description }, ports };
  }

  #dot(bus: string): Port {
    return { bus, problem: this.#buses.get(bus)?.isDown === true ? 'no_link' : undefined };
  }

  #networkPorts(networks: readonly Network[]): readonly Port[] {
    return networks.map(({ name }) => this.#dot(ids.network(name)));
  }

  #cabledPorts(end: LinkEnd): readonly Port[] {
    const { cluster } = this.#input;
    return this.#links
      .filter(({ from }) => from === end)
      .map(({ to }) => this.#dot(to.kind === 'adapter' ? busIdOf(cluster, to) : ids.switch(to.name)));
  }

  #problemOn(network: Network, node: ClusterNode): ShownState | undefined {
    const { infrastructure } = this.#input.statuses;
    if (infrastructure.countsAsFailed(network, node)) return 'counts_as_failed';
    return infrastructure.hasLink(node, network) ? this.#dot(ids.network(network.name)).problem : 'no_link';
  }

  #farEndName(adapter: Adapter): string | undefined {
    const { cluster } = this.#input;
    const end = farEnd(cluster, adapter);
    if (end?.kind === 'adapter') return `${end.adapter.name} of ${cluster.nodes.get(end.adapter.node)?.name ?? ''}`;
    return end?.kind === 'switch' ? end.switch.name : end?.storage.name;
  }

  /** Returns the port of an adapter and, if its cable is wrong, the place where it belongs. */
  #adapterPorts(adapter: Adapter, node: ClusterNode): readonly Port[] {
    const { cluster, statuses } = this.#input;
    const id = deviceId(cluster, adapter);
    const bus = busIdOf(cluster, adapter);
    const state = statuses.infrastructure.adapterState(adapter);
    const networks = networkNames(cluster, [adapter]);
    const hasAllNetworks = networks.length === this.#buses.get(bus)?.networks.length;
    const farEndName = this.#farEndName(adapter);
    const cable = farEndName === undefined ? 'no cable' : `to ${farEndName}`;
    const proposed = this.#proposed.get(adapter);
    const card: Card = {
      ...elementCard(id, 'adapter', adapter.name, state === 'up' ? undefined : state),
      style: 'adapter',
      detail: hasAllNetworks ? undefined : networks.join(', '),
      detailPlace: 'below',
      description: joinDetails(`of ${node.name}`, cable),
      emphasis: proposed || this.#warned.has(adapter) ? 'warned' : undefined,
    };
    if (!proposed) return [{ bus, adapter: card, cable }];
    const rightCable = `belongs on ${proposed.name}`;
    const fix: Card = {
      ...card,
      id: `fix:${id}`,
      isReference: true,
      detail: undefined,
      description: joinDetails(`of ${node.name}`, rightCable),
      emphasis: 'proposed',
    };
    return [
      { bus, adapter: card, cable },
      { bus: ids.switch(proposed.name), adapter: fix, cable: rightCable },
    ];
  }

  /** A path is an adapter that leads to the storage, or one of its `uncabled` networks. */
  #describePaths(storage: Storage, uncabled: readonly Network[]): Pick<Card, 'detail' | 'detailColor'> {
    const input = this.#input;
    const { cluster } = input;
    const { infrastructure } = input.statuses;
    const networks = cluster.networks.all.filter(({ key }) => pathNetworksOf(storage).some((own) => own.key === key));
    const available = networks.filter((network) => !isNetworkDown(network, input));
    const pathCount = (node: ClusterNode): number => {
      if (!hasWorkingPath(node, storage, input) || failsInPreview(ids.storage(storage.name), input)) return 0;
      const usable = available.filter((network) => infrastructure.hasLink(node, network));
      const adapters = infrastructure.connectivity
        .workingPaths(node, storage)
        .filter((adapter) => !failsInPreview(deviceId(cluster, adapter), input))
        .filter((adapter) => usable.some((network) => carries(adapter, network)));
      return adapters.length + usable.filter((network) => uncabled.includes(network)).length;
    };
    const site = siteOf(cluster, storage);
    const isMeantToReach = (node: ClusterNode): boolean =>
      storage.values.nodes?.some(({ key }) => key === node.key) ??
      (site === undefined || site === siteOf(cluster, node));
    const attached = cluster.nodes.all.filter(
      (node) => networks.length > 0 && (reaches(node, storage) || isMeantToReach(node)),
    );
    const counts = attached.map(pathCount);
    const least = Math.min(...counts);
    const paths = least === 0 ? 'no path' : formatCount(least, 'path');
    const fewest = attached.filter((_, index) => counts[index] === least);
    if (attached.length === 0) return { detail: undefined };
    if (fewest.length === attached.length)
      return least === 0 ? { detail: paths, detailColor: 'failed' } : { detail: `${paths} per node` };
    const detail = `${paths} from ${someNames(fewest, 'node', input)}`;
    return { detail, detailColor: least === 0 ? 'failed' : 'warning' };
  }
}

/** Returns a column for each element, before any are merged. */
export function columnsOf(buses: readonly Bus[], roles: readonly Role[], input: PreviewInput): readonly Column[] {
  const { cluster, source } = input;
  const builder = new ColumnBuilder(buses, input);
  const down = source.run ? roles.filter(({ service }) => service === 'unavailable') : [];
  const downByNode = groupBy(down, ({ node }) => node);
  return [
    builder.outside(),
    ...cluster.nodes.all.map((node) => builder.node(node, downByNode.get(node.name)?.length ?? 0)),
    // The drives of a pool are inside its nodes.
    ...cabledStorages(cluster)
      .filter((storage) => !isPool(storage))
      .map((storage) => builder.storage(storage))
      .filter(({ ports }) => ports.length > 0),
    ...cluster.servers.all.flatMap((server) => {
      const plugged = cluster.switches.get(server.values.switch?.key);
      return plugged ? [builder.server(server, plugged)] : [];
    }),
  ];
}
