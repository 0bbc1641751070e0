/** Records what the implied resources of a group depend on, so that an edit only recomputes the affected groups. */

import type { BoundDeclaration } from '../bind/declaration';
import { pathKeysOf } from '../volume-index';
import type { Written } from './needs';
import type { Claims } from './plan';

/** A fact in a declaration that other declarations can depend on. */
type Statement = readonly [key: string, value: string];

/** Returns the facts in a declaration on which the short form of a virtual machine elsewhere can depend. */
export function statementsIn({ parts }: BoundDeclaration): readonly Statement[] {
  return [
    ...parts.storages.map(({ key, values }): Statement => [`storage ${key}`, values.kind]),
    ...parts.disks.flatMap(({ key, name, values, volumes }): readonly Statement[] => {
      const value = [name, values.clustered, values.shared_volume, values.storage?.key].join('\n');
      const paths = volumes
        .map(pathKeysOf)
        .flatMap(({ path, guids }) => [
          ...(path === undefined ? [] : [`path ${path}`]),
          ...guids.map((guid) => `guid ${guid}`),
        ]);
      return [[`disk ${key}`, value], ...paths.map((path): Statement => [path, key])];
    }),
    ...parts.resources.map(({ key, kind, group }): Statement => [`resource ${key}`, `${kind} ${group}`]),
    ...parts.diskResources.map(({ disk, group }): Statement => [`owner ${disk.key}`, group]),
    ...parts.virtualMachines.map(({ values }): Statement => [`named ${values.configuration?.key ?? ''}`, '']),
  ];
}

/** Returns the keys of facts that were changed, added or removed. */
export function touchedBetween(old: readonly Statement[], fresh: readonly Statement[]): Set<string> {
  const said = (all: readonly Statement[]): ReadonlySet<string> => new Set(all.map((one) => one.join('\n')));
  const [before, now] = [said(old), said(fresh)];
  return new Set([
    ...old.filter((one) => !now.has(one.join('\n'))).map(([key]) => key),
    ...fresh.filter((one) => !before.has(one.join('\n'))).map(([key]) => key),
  ]);
}

/** Runs a function on a design and records the keys of the facts it uses. */
export interface ImpliedNotes {
  during<T>(work: (written: Written, claims: Claims) => T): { readonly result: T; readonly asked: readonly string[] };
}

interface LookUp<T> {
  get(key: string | undefined): T | undefined;
}

/** Creates the recorder for one version of a design. */
export function createNotes(written: Written, claims: Claims): ImpliedNotes {
  let asked = new Set<string>();
  const noted = <T>(table: string, from: LookUp<T>): LookUp<T> => ({
    get: (key) => {
      asked.add(`${table} ${key ?? ''}`);
      return from.get(key);
    },
  });
  const byKey = <T>(table: string, from: { get(key: string): T | undefined }): { get(key: string): T | undefined } => ({
    get: (key) => {
      asked.add(`${table} ${key}`);
      return from.get(key);
    },
  });
  const { paths } = written;
  const design: Written = {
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
  const own: Claims = {
    disks: byKey('claim', claims.disks),
    isConfiguration: (key) => {
      asked.add(`named ${key}`);
      return claims.isConfiguration(key);
    },
  };
  return {
    during: (work) => {
      asked = new Set();
      const result = work(design, own);
      return { result, asked: [...asked] };
    },
  };
}
