import {
  compareSettings,
  designSide,
  importedSide,
  type Comparison,
  type SettingDifference,
} from '../../../src/interchange/compare';
import { importBlocks } from '../../../src/interchange/import';
import { clusterOf } from '../../support/design';
import { fileOf, type Json } from '../import/collected';

export function compare(a: string, b: string): Comparison {
  return compareSettings(designSide(clusterOf(a)), designSide(clusterOf(b)));
}

export function importedFrom(tables: Json): ReturnType<typeof importedSide> {
  const decode = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);
  const options = { decode, cluster: undefined, hosts: undefined };
  return importedSide(importBlocks([fileOf('cluster.json', JSON.stringify(tables))], options));
}

/** `possible_owners of SQL: every node | HV01 | different`. */
export function lines(differences: readonly SettingDifference[]): readonly string[] {
  return differences.map(({ subject, part, setting = '', a, b, verdict }) =>
    [`${setting} of ${part?.name ?? subject.name}`, String(a), String(b), verdict].join(' | '),
  );
}
