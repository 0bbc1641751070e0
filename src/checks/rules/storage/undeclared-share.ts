/** The rule `storage/undeclared-share`, explained in docs/rules/storage/undeclared-share.md. */

import type { Fix } from '../../../language/declaration';
import { writeString } from '../../../language/tokens';
import type { Cluster } from '../../../model/cluster';
import { findComputer } from '../../../model/collection';
import { isSameComputer, readSharePath, type SharePath } from '../../../model/computer-names';
import type { Resource, Volume } from '../../../model/elements';
import { findGroup } from '../../../model/guest-clusters';
import { resolvePath, sharesFitting } from '../../../model/paths';
import { fileSharesOf, roleNamedLike } from '../../../model/shares';
import type { PathValue } from '../../../model/values';
import { groupBy, ofEach } from '../../../util/arrays';
import { memoize } from '../../../util/memoize';
import { formatSome, nearest } from '../../../util/text';
import { writtenPathsOf } from '../../edits/machine-folder';
import type { Checked } from '../../facts/types';
import { allGroupsIn, standaloneMachinesIn } from '../../queries/elements';
import { hasSyntaxErrors } from '../../queries/syntax';
import { computerNameKey } from '../../queries/unique-values';
import type { DeclarationRule, Found } from '../../rule';

/** Finds paths on a declared file server that lead to none of the shares that its disks declare. Each is reported once for each role. */
export const undeclaredShare: DeclarationRule = {
  code: 'storage/undeclared-share',
  severity: 'warning',
  about: ['group', 'virtual_machine'],
  oncePerPlace: true,
  check: (bound, design) =>
    hasSyntaxErrors(bound.declaration)
      ? []
      : [
          ...ofEach(allGroupsIn(bound), ({ resources }) => undeclaredSharesOf(design, resources)),
          ...ofEach(standaloneMachinesIn(bound), (machine) => undeclaredSharesOf(design, [machine])),
        ],
};

/** A path on a share that no disk declares. */
interface ShareUse extends SharePath {
  readonly path: PathValue;
}

function rootOf({ server, share }: SharePath): string {
  return `\\\\${server}\\${share}`;
}

function undeclaredUses(cluster: Cluster, resource: Resource): readonly ShareUse[] {
  return ofEach(writtenPathsOf(resource), (path) => {
    const parts = readSharePath(path.text);
    const found = parts && resolvePath(cluster, path.text);
    return parts && found?.kind === 'share' && !found.declared ? [{ ...parts, path }] : [];
  });
}

function undeclaredSharesOf(design: Checked, resources: readonly Resource[]): readonly Found[] {
  const uses = ofEach(resources, (resource) => undeclaredUses(design.cluster, resource));
  if (uses.length === 0) return [];
  return [...groupBy(uses, (use) => rootOf(use).toLowerCase()).values()].flatMap((alike) => undeclared(design, alike));
}

function pathsOf(volumes: readonly Volume[]): readonly string[] {
  return volumes.flatMap(({ path }) => path?.text ?? []);
}

const volumesOnShares = memoize((volumes: readonly Volume[]) =>
  volumes.filter(({ path }) => readSharePath(path?.text ?? '')),
);

/** Returns the shares that disks declare on a server, or on the storage of its name. */
function sharesOfDisks(cluster: Cluster, server: string): readonly string[] {
  const storage = findComputer(cluster.storages, server);
  const volumes = volumesOnShares(cluster.volumes).filter(({ path, disk }) => {
    const declared = readSharePath(path?.text ?? '');
    if (!declared) return false;
    const isOnStorage = storage !== undefined && cluster.disks.get(disk)?.values.storage?.key === storage.key;
    return isOnStorage || isSameComputer(server, declared.server);
  });
  return pathsOf(volumes);
}

/** `storage/unknown-share` checks the paths on such a role. */
function isRoleWithShares({ cluster, facts }: Checked, server: string): boolean {
  const [withComputerName] = facts.uniqueValues(computerNameKey(server));
  const role = roleNamedLike(cluster, server) ?? findGroup(cluster, withComputerName?.element.group);
  return role !== undefined && fileSharesOf(role).length > 0;
}

function undeclared(design: Checked, uses: readonly [ShareUse, ...ShareUse[]]): readonly Found[] {
  const [first, ...others] = uses;
  const declared = sharesOfDisks(design.cluster, first.server);
  if (declared.length === 0 || isRoleWithShares(design, first.server)) return [];
  const places = {
    place: first.path.place,
    related: others.map(({ path }) => ({ place: path.place, message: `${path.text} is on it, too.` })),
  };
  const fitting = pathsOf(sharesFitting(design.cluster, first.path.text));
  if (fitting.length > 1) {
    const message = `${rootOf(first)} fits several declared shares: ${formatSome(fitting)}.`;
    const detail = 'Its files count for none of them. Write the server with its domain.';
    return [{ message, detail, ...places, fixes: fitting.flatMap((share) => changeShare(uses, share)) }];
  }
  const meant = nearestShare(first, declared);
  return [
    {
      message: `${first.path.text} is on none of the declared shares of ${first.server}: ${formatSome(declared)}.`,
      detail: 'Its files count for no disk. Correct the path, or declare the share.',
      ...places,
      fixes: meant === undefined ? [] : changeShare(uses, meant),
    },
  ];
}

function nearestShare({ share }: ShareUse, declared: readonly string[]): string | undefined {
  const nameOf = (path: string): string => readSharePath(path)?.share.toLowerCase() ?? '';
  const meant = nearest(share.toLowerCase(), declared.map(nameOf));
  return declared.find((path) => nameOf(path) === meant);
}

/** Not preferred, because the server can have shares that the design leaves out. */
function changeShare(uses: readonly [ShareUse, ...ShareUse[]], declared: string): readonly Fix[] {
  const parts = readSharePath(declared);
  const written = rootOf(uses[0]);
  const root = parts ? rootOf(parts) : written;
  if (root.toLowerCase() === written.toLowerCase()) return [];
  // Several resources can inherit one path from `defaults`.
  const paths = new Set(uses.map(({ path }) => path));
  const edits = Array.from(paths, ({ place, text }) => ({
    place,
    newText: writeString(root + text.slice(written.length)),
  }));
  return [{ title: `Change to ${root}`, preferred: false, edits }];
}
