/** Keeps the paths `\\server\share` of a design pointing to a computer or share that gets another name. */

import type { Edit } from '../../language/declaration';
import { writeString } from '../../language/tokens';
import { hasDomain, isSameComputer, shortNameOf } from '../../model/computer-names';
import type { Design } from '../../model/design';
import type { Resource } from '../../model/elements';
import { labelOfKind } from '../../model/kinds';
import { computersNamed, type PathElement } from '../../model/shares';
import { distinct } from '../../util/arrays';
import { capitalised, withArticle } from '../../util/text';
import { pathNamesOf, type PathName } from '../queries/path-names';

/** Returns the names in paths that refer to an element by one of its names. */
export function pathNamesFor(
  design: Design,
  isElement: (element: PathElement) => boolean,
  name: string,
): readonly PathName[] {
  return pathNamesOf(design).filter((found) => isSameComputer(found.name, name) && found.elements.some(isElement));
}

export function elementsOfPathNames(names: readonly PathName[]): readonly PathElement[] {
  return distinct(names.flatMap(({ elements }) => elements));
}

/** Returns what takes the place of a name. A domain stays if only the old text has one. */
export function replacedComputerName(written: string, oldName: string, newName: string): string {
  const keepsDomain = hasDomain(written) && !hasDomain(oldName) && !newName.includes('.');
  return keepsDomain ? newName + written.slice(shortNameOf(written).length) : newName;
}

export function renameInPaths(names: readonly PathName[], oldName: string, newName: string): readonly Edit[] {
  return names.map(({ part, name, place, path, index }) => {
    const replacement = part === 'server' ? replacedComputerName(name, oldName, newName) : newName;
    const text = path.text.slice(0, index) + replacement + path.text.slice(index + name.length);
    return { place: { declaration: place.declaration, span: path.span }, newText: writeString(text) };
  });
}

/** Returns why the paths cannot have a new name, or would then lead to another computer as well. */
export function pathNameError({ cluster }: Design, names: readonly PathName[], newName: string): string | undefined {
  if (names.length === 0) return undefined;
  const [character] = /[\\/?"]/.exec(newName) ?? [];
  if (character !== undefined) return `This name is used in a path, so it cannot contain ${character}.`;
  if (names.every(({ part }) => part === 'share')) return undefined;
  const own = elementsOfPathNames(names);
  const other = computersNamed(cluster, newName).find((computer) => !own.includes(computer));
  return other && otherComputerError(other, newName);
}

/** Returns why a computer cannot take a name by which paths refer to another one. */
export function takenPathNameError(design: Design, own: readonly PathElement[], newName: string): string | undefined {
  const isOther = (computer: PathElement): boolean => !own.includes(computer) && computer.kind !== 'file_share';
  const other = elementsOfPathNames(pathNamesFor(design, isOther, newName)).find(isOther);
  return other && otherComputerError(other, newName);
}

/** The attributes whose value can be the computer in a path. */
export const attributesInPaths: ReadonlySet<string> = new Set(['computer_name', 'address']);

function nameOnNetwork(resource: Resource): string | undefined {
  if (resource.kind === 'ip_address') return resource.values.address;
  return resource.kind === 'network_name' ? (resource.values.computer_name ?? resource.name) : undefined;
}

/** Returns the edits for the paths of a resource that gets another computer name or address. `value` can be empty. */
export function followComputerName(
  design: Design,
  resourceName: string,
  value: string,
): { readonly edits: readonly Edit[] } | { readonly refused: string } {
  const resource = design.cluster.resources.get(resourceName.toLowerCase());
  const oldName = resource && nameOnNetwork(resource);
  if (!resource || oldName === undefined) return { edits: [] };
  if (value === '' && resource.kind === 'ip_address') {
    const isInPath = pathNamesFor(design, (element) => element === resource, oldName).length > 0;
    return isInPath ? { refused: 'A path contains this address. Change the path first.' } : { edits: [] };
  }
  const newName = value === '' ? resource.name : value;
  const names = pathNamesFor(design, (element) => element === resource, oldName);
  const other = elementsOfPathNames(names).find((element) => element !== resource);
  if (other) return { refused: `Paths also refer to ${labelOfKind(other.kind)} ${other.name}. Rename that instead.` };
  const refused = pathNameError(design, names, newName) ?? takenPathNameError(design, [resource], newName);
  return refused === undefined ? { edits: renameInPaths(names, oldName, newName) } : { refused };
}

function otherComputerError({ kind }: PathElement, name: string): string {
  return `${capitalised(withArticle(labelOfKind(kind)))} is also named ${name}, so \\\\${name} in a path would refer to both. Use another name.`;
}
