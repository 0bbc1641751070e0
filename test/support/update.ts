import { readMachineList } from '../../src/interchange/import/machine-list';
import type { Design } from '../../src/model/design';
import { applyDifferences } from '../../src/presentation/update/apply';
import { findDifferences, type Difference } from '../../src/presentation/update/differences';
import type { MachineList } from '../../src/protocol/update';

export function listIn(text: string, name = 'vms.csv'): MachineList {
  const decode = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);
  return readMachineList([{ name, bytes: new TextEncoder().encode(text) }], {
    decode,
    cluster: undefined,
    hosts: undefined,
  });
}

export function differencesOf(design: Design, list: MachineList): readonly Difference[] {
  const differences = findDifferences(design, list);
  if ('refused' in differences) throw new Error(differences.refused);
  return differences;
}

/** Returns the files after the changes that are selected at first, or after all. */
export function updated(design: Design, list: MachineList, all = false): readonly string[] {
  const selected = differencesOf(design, list).filter((one) => (all ? !one.problem : one.isPreselected));
  const result = applyDifferences(design, selected);
  if ('refused' in result) throw new Error(result.refused);
  return result.draft.design.documents.map((document) => document.text());
}
