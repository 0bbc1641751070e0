/** Records what the implied resources of a group depend on, so that an edit only recomputes the affected groups. */

import type { BoundDeclaration } from '../bind/declaration';
import { pathKeysOf } from '../volume-index';
import type { WrittenDesign } from './needs';
import type { ResourceClaims } from './plan';

/** A fact in a declaration that other declarations can depend on. */
type DeclaredFact = readonly [key: string, value: string];

/** Returns the facts in a declaration on which the short form of a virtual machine elsewhere can depend. */
export function declaredFactsIn({ parts }: BoundDeclaration): readonly DeclaredFact[] {
  return [
    ...parts.storages.map(({ key, values }): DeclaredFact => [`storage ${key}`, values.kind]),
    ...parts.disks.flatMap(({ key, name, values, volumes }): readonly DeclaredFact[] => {
      const value = [name, values.clustered, values.shared_volume, values.storage?.key].join('\n');
      const paths = volumes
        .map(pathKeysOf)
        .flatMap(({ path, guids }) => [
          ...(path === undefined ? [] : [`path ${path}`]),
          ...guids.map((guid) => `guid ${guid}`),
        ]);
      return [[`disk ${key}`, value], ...paths.map((path): DeclaredFact => [path, key])];
    }),
    ...parts.resources.map(({ key, kind, group }): DeclaredFact => [`resource ${key}`, `${kind} ${group}`]),
    ...parts.diskResources.map(({ disk, group }): DeclaredFact => [`owner ${disk.key}`, group]),
    ...parts.virtualMachines.map(({ values }): DeclaredFact => [`named ${values.configuration?.key ?? ''}`, '']),
  ];
}

/** Returns the keys of facts that were changed, added or removed. */
export function changedFactKeys(old: readonly DeclaredFact[], fresh: readonly DeclaredFact[]): Set<string> {
  const serialized = (all: readonly DeclaredFact[]): ReadonlySet<string> => new Set(all.map((one) => one.join('\n')));
  const [before, now] = [serialized(old), serialized(fresh)];
  return new Set([
    ...old.filter((one) => !now.has(one.join('\n'))).map(([key]) => key),
    ...fresh.filter((one) => !before.has(one.join('\n'))).map(([key]) => key),
  ]);
}

/** Runs a function on a design and records the keys of the facts it uses. */
interface FactRecorder {
  track<T>(work: (written: WrittenDesign, claims: ResourceClaims) => T): {
    readonly result: T;
    readonly readKeys: readonly string[];
  };
}

interface LookUp<T> {
  get(key: string | undefined): T | undefined;
}

/** Creates the recorder for one version of a design. */
export function createFactRecorder(written: WrittenDesign, claims: ResourceClaims): FactRecorder {
  let readKeys = new Set<string>();
  const noted = <T>(table: string, from: LookUp<T>): LookUp<T> => ({
    get: (key) => {
      readKeys.add(`${table} ${key ?? ''}`);
      return from.get(key);
    },
  });
  const byKey = <T>(table: string, from: { get(key: string): T | undefined }): { get(key: string): T | undefined } => ({
    get: (key) => {
      readKeys.add(`${table} ${key}`);
      return from.get(key);
    },
  });
  const { paths } = written;
  const design: WrittenDesign = {
    ...written,
    storages: noted('storage', written.storages),
    disks: noted('disk', written.disks),
    resources: noted('resource', written.resources),
    diskResources: noted('owner', written.diskResources),
    paths: {
      ...paths,
      byPath: byKey('path', paths.byPath),
      allByPath: byKey('path', paths.allByPath),
      byGuid: byKey('guid', paths.byGuid),
    },
  };
  const own: ResourceClaims = {
    disks: byKey('claim', claims.disks),
    isConfiguration: (key) => {
      readKeys.add(`named ${key}`);
      return claims.isConfiguration(key);
    },
  };
  return {
    track: (work) => {
      readKeys = new Set();
      const result = work(design, own);
      return { result, readKeys: [...readKeys] };
    },
  };
}
