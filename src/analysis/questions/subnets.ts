/** The one question that needs no trial: whether the client subnets reach every site. */
import type { Cluster } from '../../model/cluster';
import { carriesClients } from '../../model/networks';
import { shouldRun } from '../../model/owners';
import { siteOf } from '../../model/sites';
import { distinct } from '../../util/arrays';
import type { SubnetQuestion } from './question';

export function subnetQuestions(cluster: Cluster): readonly SubnetQuestion[] {
  const nodes = cluster.nodes.all;
  const networks = cluster.networks.all.filter(carriesClients);
  const sites = distinct(nodes.flatMap((node) => siteOf(cluster, node) ?? []));
  const subnets = distinct(networks.map(({ key, values }) => values.subnet ?? key));
  if (sites.length < 2 || subnets.length < 2) return [];
  const isAnswered =
    nodes.some(({ values }) => values.networks !== undefined) ||
    networks.some(
      ({ key, values }) => values.site !== undefined || nodes.some((node) => node.adapterNetworks.has(key)),
    );
  const hasAddress = cluster.groups.all.some(
    (role) => shouldRun(role) && role.resources.some(({ kind }) => kind === 'ip_address'),
  );
  return hasAddress && !isAnswered ? [{ kind: 'subnets', elements: networks }] : [];
}
