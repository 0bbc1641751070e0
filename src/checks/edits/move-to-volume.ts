/** _Move to Volume_: rewrites the paths of virtual machines, and keeps their folders below the root. */

import type { Edit } from '../../language/declaration';
import { writeString } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import { isConfiguration, type Disk, type VirtualMachine, type Volume } from '../../model/elements';
import { providersOfPath } from '../../model/needs/storage';
import { declaredSpellingOf, resolveInGroup } from '../../model/paths';
import type { PathValue } from '../../model/values';
import { groupBy, present, unique } from '../../util/arrays';
import { formatSome } from '../../util/text';
import { rootOfGuid } from '../../util/volume-roots';
import { dependencyTermsOf } from '../queries/dependencies';
import { isWitness } from '../queries/disks';
import type { DesignEdit } from './change-element';
import { removeNeeds } from './dependency';
import { unknownName, withoutQuotes } from './properties/typed-values';
import { attributeIn, removeKeepingComments, setAttribute, type BlockAt } from './text';

/** A volume, a share or a local drive. A disk gives its name to its only volume. */
export interface FileRoot {
  readonly name: string;
  readonly path: string;
}

/** A path in the label of a block, or in an attribute. */
interface MachinePath {
  readonly machine: VirtualMachine;
  readonly path: PathValue;
  readonly at: BlockAt;
  readonly attribute: 'parent' | 'path' | 'configuration_path' | undefined;
}

/** Returns the written paths of the virtual hard disks of a virtual machine, of their parents and of its configuration. */
export function pathsOfMachine({ resources }: Cluster, machine: VirtualMachine): readonly MachinePath[] {
  const paths: MachinePath[] = [];
  const add = (at: BlockAt, path: PathValue | undefined, attribute?: MachinePath['attribute']): void => {
    if (path) paths.push({ machine, path, at, attribute });
  };
  for (const vhd of machine.vhds) {
    add(vhd, vhd.path);
    add(vhd, vhd.values.parent, 'parent');
  }
  add(machine, machine.values.configuration_path, 'configuration_path');
  const configuration = resources.get(machine.values.configuration?.key);
  if (configuration && isConfiguration(configuration) && !configuration.isImplied)
    add(configuration, configuration.values.path, 'path');
  return paths;
}

function volumeRoot(disk: Disk, { path, values }: Volume): FileRoot {
  const root = path?.text ?? rootOfGuid(values.guid ?? '');
  return { name: disk.volumes.length === 1 ? disk.name : root, path: root };
}

/** Returns where a path leads, with the part of it that says so. */
export function fileRootOf(cluster: Cluster, { machine, path: { text } }: MachinePath): FileRoot {
  const found = resolveInGroup(cluster, text, machine.group);
  const shareOrGuid = text.startsWith('\\\\') ? text.split('\\', 4).join('\\') : undefined;
  if (found.kind === 'volume') {
    const { name, path } = volumeRoot(found.disk, found.volume);
    return { name, path: shareOrGuid ?? path };
  }
  const path = shareOrGuid ?? (found.kind === 'unknown' ? found.volume : text.slice(0, 2));
  return { name: declaredSpellingOf(cluster, path), path };
}

const shareRoot = /^\\\\[^\\?,\r\n]+\\[^\\,\r\n]+$/;

/** Returns the volumes of clustered disks except the witness, and the shares that virtual machines use. */
export function volumeChoices(cluster: Cluster): readonly FileRoot[] {
  const volumes = cluster.disks.all
    .filter((disk) => disk.values.clustered && !isWitness(cluster, disk))
    .flatMap((disk) =>
      disk.volumes.filter(({ path, values }) => path ?? values.guid).map((volume) => volumeRoot(disk, volume)),
    );
  const shares = cluster.virtualMachines.all
    .flatMap(({ vhds }) => vhds.map(({ path }) => path.text.split('\\', 4).join('\\')))
    .filter((path) => shareRoot.test(path))
    .map((path) => declaredSpellingOf(cluster, path));
  return [...volumes, ...unique(shares, (path) => path.toLowerCase()).map((path) => ({ name: path, path }))];
}

/** Returns a path and the folders above it, the longest first. */
function pathAndFolders(path: string): readonly string[] {
  const parts = path.split('\\');
  return parts.map((_, index) => parts.slice(0, parts.length - index).join('\\'));
}

/** Returns what can name a volume in a text, the best first: all of it, a datastore in brackets, or a folder of a path. */
function volumeKeysIn(text: string): readonly string[] {
  const key = text.toLowerCase();
  const inBrackets = /^\[([^\]]+)\][^[]*$/.exec(key) ?? /^cluster virtual disk \((.+)\)$/.exec(key);
  if (inBrackets) return [key, inBrackets[1]?.trim() ?? ''];
  const isList = /[,;\n]/.test(key);
  return isList ? [key] : [key, ...pathAndFolders(key.replaceAll('/', '\\')), `${key}:`];
}

/**
 * Returns a function that finds a volume by its name, its folder in `C:\ClusterStorage` or a path on it, or the first
 * one of a disk. It accepts any share.
 */
export function volumeFinder(cluster: Cluster): (text: string) => FileRoot | { readonly refused: string } {
  const choices = volumeChoices(cluster).map((root) => ({ ...root, key: root.name.toLowerCase() }));
  const byKey = new Map(
    choices.flatMap((root) => [[root.path.toLowerCase(), root] as const, [root.key, root] as const]),
  );
  const rootNamed = (key: string): FileRoot | undefined =>
    byKey.get(key) ??
    byKey.get(cluster.disks.get(key)?.volumes[0]?.path?.text.toLowerCase() ?? '') ??
    byKey.get(`c:\\clusterstorage\\${key}`);
  return (text) => {
    const name = withoutQuotes(text.trim()).replace(/\\$/, '');
    const [found] = volumeKeysIn(name).flatMap((key) => rootNamed(key) ?? []);
    if (found) return found;
    if (name === '' || name.includes(',')) return { refused: 'Type the name of one volume.' };
    const share = pathAndFolders(name).find((path) => shareRoot.test(path));
    return share === undefined ? unknownName(name, choices) : { name: share, path: share };
  };
}

/** Removes the dependencies of a virtual machine and its configuration on the disks that its files have left. */
function dropLeftDisks(cluster: Cluster, machine: VirtualMachine, moved: ReadonlyMap<PathValue, string>) {
  const disksOf = (textOf: (path: PathValue) => string): readonly string[] =>
    pathsOfMachine(cluster, machine)
      .flatMap(({ path }) => providersOfPath(cluster, textOf(path), machine.group))
      .flatMap((provider) => (provider.kind === 'disk' ? provider.key : []));
  const isLeft = (key: string): boolean =>
    disksOf(({ text }) => text).includes(key) &&
    !disksOf((path) => moved.get(path) ?? path.text).includes(key) &&
    !machine.passthroughDisks.some(({ disk }) => disk.key === key);
  const configuration = present(cluster.resources.get(machine.values.configuration?.key));
  return [machine, ...configuration].flatMap(({ block, declaration, values }) => {
    const written = attributeIn(block, 'depends_on');
    const places = written
      ? dependencyTermsOf(values.depends_on).flatMap(({ key, place }) => (isLeft(key) ? place : []))
      : [];
    if (!written || places.length === 0) return [];
    const edit = removeNeeds(declaration, written.value, places) ?? removeKeepingComments(declaration, written.span);
    return [[written, edit] as const];
  });
}

/**
 * Moves each virtual machine to the volume that a text names. A file that several virtual machines use only moves if they
 * all go to the same volume.
 */
export function moveFiles(
  cluster: Cluster,
  volumes: ReadonlyMap<VirtualMachine, string>,
  isChosen: (path: MachinePath) => boolean = () => true,
): { readonly edits: readonly Edit[] } | { readonly refused: string; readonly machine: VirtualMachine } {
  const find = volumeFinder(cluster);
  const isFile = ({ attribute }: MachinePath): boolean => attribute === undefined || attribute === 'parent';
  const files = cluster.virtualMachines.all.flatMap((machine) => pathsOfMachine(cluster, machine).filter(isFile));
  const users = groupBy(files, ({ path }) => path.text.toLowerCase());
  /** The former path of the file at each path. */
  const origins = new Map([...users.keys()].map((path) => [path, path]));
  // Several virtual machines can name one configuration.
  const edits = new Map<BlockAt | MachinePath, Edit>();
  const newPaths = new Map<PathValue, string>();
  for (const [machine, volume] of volumes) {
    const target = find(volume);
    if ('refused' in target) return { ...target, machine };
    const movesAlong = (user: MachinePath): boolean =>
      volumes.get(user.machine)?.toLowerCase() === volume.toLowerCase();
    const paths = pathsOfMachine(cluster, machine).filter(
      (use) => !isFile(use) || users.get(use.path.text.toLowerCase())?.every(movesAlong),
    );
    if (paths.length === 0)
      return { refused: `${machine.name} has no files of its own. Add a virtual hard disk first.`, machine };
    if (!paths.some(isChosen)) return { refused: `${machine.name} has no files of its own on this volume.`, machine };
    for (const use of paths.filter(isChosen)) {
      const { path, at, attribute } = use;
      const root = fileRootOf(cluster, use);
      if (root.name === target.name) continue;
      const moved =
        target.path +
        (path.text.includes('\\') || root.path.endsWith(':') ? path.text.slice(root.path.length) : `\\${path.text}`);
      const [from, to] = [path.text.toLowerCase(), moved.toLowerCase()];
      if (isFile(use) && (origins.get(to) ?? from) !== from)
        return { refused: `Two files would have the path ${moved}. Rename one of them first.`, machine };
      origins.set(to, from);
      newPaths.set(path, moved);
      const newText = writeString(moved);
      edits.set(
        isFile(use) ? use : at,
        attribute ? setAttribute(at, attribute, newText) : { place: path.place, newText },
      );
    }
  }
  const dropped = new Map([...volumes.keys()].flatMap((machine) => dropLeftDisks(cluster, machine, newPaths)));
  return { edits: [...edits.values(), ...dropped.values()] };
}

/** Moves some virtual machines, or the chosen ones of their files, to one volume. */
export function moveToVolume(
  cluster: Cluster,
  machines: readonly VirtualMachine[],
  volume: string,
  isChosen: (path: MachinePath) => boolean = () => true,
): DesignEdit {
  if (machines.length === 0) return { refused: 'Only virtual machines can be moved to another volume.' };
  const moved = moveFiles(cluster, new Map(machines.map((machine) => [machine, volume])), isChosen);
  if ('refused' in moved) return { refused: moved.refused };
  const names = formatSome(machines.map(({ name }) => name));
  const isWhole = machines.every((machine) => pathsOfMachine(cluster, machine).every(isChosen));
  return { ...moved, summary: `Moved ${isWhole ? names : `some files of ${names}`} to ${volume}.` };
}
