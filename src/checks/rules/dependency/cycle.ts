/** The rule `dependency/cycle`, explained in docs/rules/dependency/cycle.md. */

import type { Fix } from '../../../language/declaration';
import type { Cluster } from '../../../model/cluster';
import type { Resource, ResourceKind } from '../../../model/elements';
import type { Ref } from '../../../model/values';
import { removeTerm } from '../../edits/dependency';
import { anyKey } from '../../facts/fact';
import type { Checked } from '../../facts/types';
import { formatSomeNames } from '../../phrases';
import { dependencyTermsOf } from '../../queries/dependencies';
import type { DesignRule, Found } from '../../rule';

/** Finds resources that depend on each other. None of them can ever come online. */
export const dependencyCycle: DesignRule = {
  code: 'dependency/cycle',
  severity: 'error',
  checkAll: (design) => cyclesIn(design).flatMap((cycle) => describe(design.cluster, cycle)),
};

/** A resource in a cycle, and its reference to the next one. */
interface Link {
  readonly resource: Resource;
  readonly ref: Ref;
}

/** Returns the existing providers, each with the first reference to it. */
function linksOf(cluster: Cluster, resource: Resource): readonly Link[] {
  const byKey = new Map<string, Link>();
  for (const ref of dependencyTermsOf(resource.values.depends_on)) {
    if (cluster.resources.get(ref.key) && !byKey.has(ref.key)) byKey.set(ref.key, { resource, ref });
  }
  return [...byKey.values()];
}

/**
 * Finds cycles among the resources that depend on themselves. Each resource is in one cycle at most. Resources without
 * remaining providers are removed repeatedly, so that following providers from any remaining resource leads into a
 * cycle.
 */
function cyclesIn({ cluster, facts }: Checked): readonly (readonly Link[])[] {
  const links = new Map<string, readonly Link[]>();
  const dependents = new Map<string, string[]>();
  const ringed = new Set(facts.cyclicResources(anyKey).map(({ key }) => key));
  for (const key of ringed) {
    const resource = cluster.resources.get(key);
    if (!resource) continue;
    const own = linksOf(cluster, resource).filter(({ ref }) => ringed.has(ref.key));
    links.set(key, own);
    for (const { ref } of own) {
      const waiting = dependents.get(ref.key);
      if (waiting) waiting.push(key);
      else dependents.set(ref.key, [key]);
    }
  }
  const open = new Map([...links].map(([key, own]) => [key, own.length]));
  const takeAway = (start: Iterable<string>): void => {
    const free = [...start];
    for (let key = free.pop(); key !== undefined; key = free.pop()) {
      if (!open.delete(key)) continue;
      for (const dependent of dependents.get(key) ?? []) {
        const left = (open.get(dependent) ?? 0) - 1;
        if (open.has(dependent)) open.set(dependent, left);
        if (left === 0) free.push(dependent);
      }
    }
  };
  takeAway([...open].flatMap(([key, count]) => (count === 0 ? [key] : [])));

  const rings: (readonly Link[])[] = [];
  for (let [start] = open.keys(); start !== undefined; [start] = open.keys()) {
    const cycle = walk(start, (key) => links.get(key)?.find(({ ref }) => open.has(ref.key)));
    rings.push(cycle);
    takeAway(cycle.map(({ resource }) => resource.key));
  }
  return rings;
}

function walk(start: string, next: (key: string) => Link | undefined): readonly Link[] {
  const path: Link[] = [];
  const seen = new Map<string, number>();
  for (let key = start; !seen.has(key);) {
    const link = next(key);
    if (!link) return path;
    seen.set(key, path.length);
    path.push(link);
    key = link.ref.key;
  }
  return path.slice(seen.get(path.at(-1)?.ref.key ?? '') ?? 0);
}

/** The order in which kinds of resources come online. A resource should not depend on a kind with a higher number. */
const ranks: Readonly<Record<ResourceKind, number>> = {
  physical_disk: 0,
  storage_class: 0,
  ip_address: 0,
  virtual_machine_configuration: 1,
  network_name: 1,
  file_server: 2,
  virtual_machine: 2,
  resource: 2,
  generic_service: 2,
  generic_application: 2,
  generic_script: 2,
  availability_group: 3,
  file_share: 3,
};

/**
 * Returns the reference that is most likely wrong: the first one to a kind that comes online later, or else the one
 * that closes the cycle.
 */
function wrongLink(cluster: Cluster, cycle: readonly Link[]): Link | undefined {
  const backwards = ({ resource, ref }: Link): boolean => {
    const provider = cluster.resources.get(ref.key);
    return provider !== undefined && ranks[provider.kind] > ranks[resource.kind];
  };
  return cycle.find(backwards) ?? cycle.at(-1);
}

function describe(cluster: Cluster, cycle: readonly Link[]): readonly Found[] {
  const wrong = wrongLink(cluster, cycle);
  if (!wrong) return [];
  const at = cycle.indexOf(wrong);
  const ordered = [...cycle.slice(at), ...cycle.slice(0, at)];
  const { resource, ref } = wrong;
  const others = ordered.slice(1).map((link) => link.resource);
  const through = others.length > 0 ? ` through ${formatSomeNames(others)}` : '';
  const group = cluster.groups.get(resource.group);
  const never = group ? `role ${group.name} can never come online` : 'it can never come online';
  const edit = removeTerm(resource, ref.place);
  const fixes: readonly Fix[] = edit
    ? [{ title: `Remove ${ref.name} from the dependencies of ${resource.name}`, preferred: false, edits: [edit] }]
    : [];
  return [
    {
      message: `${resource.name} depends on itself${through}, so ${never}.`,
      place: ref.place,
      related: ordered.slice(1).map((link) => ({
        place: link.ref.place,
        message: `${link.resource.name} depends on ${link.ref.name}.`,
      })),
      fixes,
    },
  ];
}
