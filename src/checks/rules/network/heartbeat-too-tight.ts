/** The rule `network/heartbeat-too-tight`, explained in docs/rules/network/heartbeat-too-tight.md. */

import { writeDuration } from '../../../language/schema/units';
import { attributeIn } from '../../edits/text';
import { removeValues } from '../../edits/value-fixes';
import type { AnyElement } from '../../queries/constraints';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

const scopes = ['same_subnet', 'cross_subnet', 'cross_site'];

/** The shortest default of any release, in ms: five heartbeats, one second apart. */
const shortestDefault = 5000;

/** Finds heartbeat settings with which a short interruption removes a node. */
export const heartbeatTooTight: DeclarationRule = {
  code: 'network/heartbeat-too-tight',
  severity: 'warning',
  about: ['cluster', 'guest_cluster'],
  check: ({ parts }) =>
    [...parts.cluster, ...parts.guestClusters].flatMap((cluster) =>
      scopes.flatMap((scope) => tooTight(cluster, scope)),
    ),
};

function tooTight(cluster: AnyElement, scope: string): readonly Found[] {
  const attributes = [`${scope}_delay`, `${scope}_threshold`];
  const time = attributes.reduce((product, name) => product * Number(cluster.values[name] ?? Infinity), 1);
  const stated = attributes.filter((name) => attributeIn(cluster.block, name));
  if (time >= shortestDefault || stated[0] === undefined) return [];
  return [
    {
      message: `With ${stated.join(' and ')}, a node is declared down after only ${writeDuration(time)} without heartbeats.`,
      detail: `A short interruption of the network then causes failovers. No release waits less than ${writeDuration(shortestDefault)} by default.`,
      place: writtenValueOf(cluster, stated[0]),
      related: stated
        .slice(1)
        .map((name) => ({ place: writtenValueOf(cluster, name), message: `${name} is set here.` })),
      fixes: removeValues(cluster, stated),
    },
  ];
}
