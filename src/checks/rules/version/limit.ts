/** The rule `version/limit`, explained in docs/rules/version/limit.md. */

import { blockHeaderOf, type Fix, type Place } from '../../../language/declaration';
import { formatSize } from '../../../language/schema/units';
import { isAtLeast, type Version } from '../../../language/schema/version';
import type { BoundDeclaration } from '../../../model/bind/declaration';
import { diskFormatOf, diskFormats } from '../../../model/disk-formats';
import type { Storage, VirtualMachine } from '../../../model/elements';
import { reaches } from '../../../model/owners';
import { isPool, serversOf } from '../../../model/pools';
import { exceededMaximum, heartbeatThresholds, profileFor, profiles, type MachineLimits } from '../../../model/profile';
import { ofEach, concatenated } from '../../../util/arrays';
import { changeExtension, changeUnit, setValue, writtenNumber } from '../../edits/value-fixes';
import { anyKey } from '../../facts/fact';
import type { Checked } from '../../facts/types';
import { elementsIn, machinesIn } from '../../queries/elements';
import { guestRelease, releaseName } from '../../queries/releases';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds elements that exceed a limit of the release. */
export const limit: DeclarationRule = {
  code: 'version/limit',
  severity: 'error',
  about: ['cluster', 'guest_cluster', 'node', 'storage', 'virtual_machine'],
  oncePerPlace: true,
  check: (bound, design) =>
    concatenated(
      bound.declared.every(({ kind }) => kind === 'group') ? [] : ofEach(counts, (count) => count(bound, design)),
      ofEach(machinesIn(bound), (machine) => oversized(machine, design)),
      ofEach(machinesIn(bound), (machine) => largeDisks(machine, design.cluster.version)),
    ),
};

/** The limits of clusters, nodes and pools. They are skipped for groups, of which there can be thousands. */
const counts = [
  tooManyNodes,
  tooManyMembers,
  tooManyMachines,
  crowdedNodes,
  tooManyPoolServers,
  tooManyInRack,
  tooManyHeartbeats,
];

/** Reported once, at the first node over the limit. */
function tooManyNodes(bound: BoundDeclaration, { cluster }: Checked): readonly Found[] {
  const { maximumNodes, version } = cluster.profile;
  return elementsIn(bound, 'node').flatMap((node) => {
    const first = cluster.nodes.get(node.key);
    if (first?.block !== node.block || first.id !== maximumNodes + 1) return [];
    return {
      message: `${node.name} cannot join: a ${releaseName(version)} cluster supports at most ${maximumNodes} nodes.`,
      place: blockHeaderOf(node),
    };
  });
}

function tooManyMembers(bound: BoundDeclaration, { cluster }: Checked): readonly Found[] {
  return elementsIn(bound, 'guest_cluster').flatMap((guest) => {
    const { maximumNodes, version } = profileFor(guestRelease(cluster, guest.block));
    const count = guest.values.members?.length ?? 0;
    if (count <= maximumNodes) return [];
    return {
      message: `${guest.name} has ${count} nodes, but a ${releaseName(version)} cluster supports at most ${maximumNodes}.`,
      place: writtenValueOf(guest, 'members'),
    };
  });
}

function tooManyMachines(bound: BoundDeclaration, { cluster, facts }: Checked): readonly Found[] {
  const { maximumMachines, version } = cluster.profile;
  const own = elementsIn(bound, 'cluster').find((one) => one === cluster.settings);
  if (!own || maximumMachines === undefined) return [];
  const running = facts.running(anyKey).length;
  if (running <= maximumMachines) return [];
  return [
    {
      message: `A ${releaseName(version)} cluster supports at most ${maximumMachines} running virtual machines; this design has ${running}.`,
      place: blockHeaderOf(own),
    },
  ];
}

/** Counts the virtual machines that are on each node at the start. */
function crowdedNodes(bound: BoundDeclaration, { cluster, facts }: Checked): readonly Found[] {
  const { maximumMachinesOnNode, version } = cluster.profile;
  return elementsIn(bound, 'node').flatMap((node) => {
    const count = facts.running(node.key).length;
    if (count <= maximumMachinesOnNode) return [];
    return {
      message: `A ${releaseName(version)} node supports at most ${maximumMachinesOnNode} running virtual machines; ${count} start on ${node.name}.`,
      place: blockHeaderOf(node),
    };
  });
}

/** The limit applies to all pools of the cluster together. Reported once, at the pool that exceeds it. */
function tooManyPoolServers(bound: BoundDeclaration, { cluster }: Checked): readonly Found[] {
  const own = elementsIn(bound, 'storage').filter(isPool);
  const max = cluster.profile.maximumPoolServers;
  if (own.length === 0 || max === undefined) return [];
  const pools = cluster.storages.all.filter(isPool);
  const serversIn = (some: readonly Storage[]): number =>
    cluster.nodes.all.filter((node) => some.some((pool) => reaches(node, pool))).length;
  const first = pools.find((_, index) => serversIn(pools.slice(0, index + 1)) > max);
  return own
    .filter(({ block }) => block === first?.block)
    .map((pool) => ({
      message: `Storage Spaces Direct supports at most ${max} servers in a cluster; this design has ${serversIn(pools)}.`,
      place: writtenValueOf(pool, 'nodes'),
    }));
}

/** "Failover Clustering topology overview" (Microsoft): a pool over two racks has at most this many servers in each. */
const maxInRack = 5;

function tooManyInRack(bound: BoundDeclaration, { cluster }: Checked): readonly Found[] {
  return elementsIn(bound, 'storage')
    .filter(isPool)
    .flatMap((pool) => {
      const max = Math.max(0, ...(serversOf(cluster, pool).racks ?? []).map((rack) => rack.length));
      if (max <= maxInRack) return [];
      return {
        message: `${pool.name} has ${max} servers in one rack, but a pool over two racks supports at most ${maxInRack} in each.`,
        place: writtenValueOf(pool, 'nodes'),
      };
    });
}

function tooManyHeartbeats(bound: BoundDeclaration, { cluster }: Checked): readonly Found[] {
  const withReleases = [
    ...elementsIn(bound, 'cluster').map((element) => ({ element, version: cluster.version })),
    ...elementsIn(bound, 'guest_cluster').map((element) => ({
      element,
      version: guestRelease(cluster, element.block),
    })),
  ];
  return withReleases.flatMap(({ element, version }) =>
    heartbeatThresholds.flatMap((attribute): readonly Found[] => {
      const stated = writtenNumber(element, attribute)?.value;
      const maximum = exceededMaximum(version, attribute, stated);
      if (maximum === undefined) return [];
      return [
        {
          severity: 'warning',
          message: `${releaseName(version)} allows a ${attribute} of at most ${maximum}, not ${stated}.`,
          detail: `The simulation uses the value as written, and the build script sets ${maximum}. To wait longer, raise the delay.`,
          place: writtenValueOf(element, attribute),
          fixes: [setValue(element, attribute, String(maximum))],
        },
      ];
    }),
  );
}

/** The highest limits of any generation in a release. Limits of a single generation are checked by another rule. */
const largest: ReadonlyMap<Version, MachineLimits> = new Map(
  [...profiles].map(([version, { machineLimits }]) => {
    const all = [machineLimits[1], machineLimits[2] ?? machineLimits[1]];
    return [
      version,
      {
        memory: Math.max(...all.map(({ memory }) => memory)),
        processors: Math.max(...all.map(({ processors }) => processors)),
        disks: Math.max(...all.map(({ disks }) => disks)),
      },
    ];
  }),
);

function oversized(machine: VirtualMachine, { cluster: { profile } }: Checked): readonly Found[] {
  const max = largest.get(profile.version);
  const { values, name, vhds, passthroughDisks } = machine;
  if (!max) return [];
  const found: Found[] = [];
  const report = (limit: string, own: string, place: Place, fixes: readonly Fix[] = []): void => {
    const message = `${name} cannot run: ${releaseName(profile.version)} supports at most ${limit} for a virtual machine, not ${own}.`;
    found.push({ message, place, fixes });
  };
  for (const attribute of ['memory', 'minimum_memory', 'maximum_memory'] as const) {
    const size = values[attribute];
    if (size === undefined || size <= max.memory) continue;
    const fixes = changeUnit(machine, attribute, (bytes) => bytes <= max.memory);
    report(`${formatSize(max.memory)} of memory`, formatSize(size), writtenValueOf(machine, attribute), fixes);
  }
  if (values.processors > max.processors) {
    const place = writtenValueOf(machine, 'processors');
    report(`${max.processors} virtual processors`, String(values.processors), place);
  }
  const disks = vhds.length + passthroughDisks.length;
  if (disks > max.disks) report(`${max.disks} disks`, String(disks), blockHeaderOf(machine));
  return found;
}

/** The size that every format supports. For smaller disks, which are most, the format does not matter. */
const minAdvisedSize = Math.min(...diskFormats.map(({ recommendedMax: advised }) => advised));

function largeDisks({ vhds }: VirtualMachine, version: Version): readonly Found[] {
  return ofEach(vhds, (vhd): readonly Found[] => {
    const { size } = vhd.values;
    if (size === undefined || size <= minAdvisedSize) return [];
    const format = diskFormatOf(vhd.path.text);
    if (!format || size <= format.recommendedMax) return [];
    const larger = diskFormats.find(({ since, recommendedMax }) => size <= recommendedMax && isAtLeast(version, since));
    const isRefused = size > format.largest;
    const consequence = isRefused ? 'cannot be created' : 'may not be allowed';
    return [
      {
        severity: isRefused ? 'error' : 'warning',
        message: `${vhd.path.text} with ${formatSize(size)} ${consequence}: a ${format.name} file can have at most ${formatSize(format.recommendedMax)}.`,
        place: writtenValueOf(vhd, 'size'),
        fixes: larger
          ? [changeExtension(vhd.path, larger.extension)]
          : changeUnit(vhd, 'size', (bytes) => bytes <= format.recommendedMax),
      },
    ];
  });
}
