import type { InputFile } from '../../src/interchange/import';
import { readMachineList } from '../../src/interchange/import/machine-list';
import type { Design } from '../../src/model/design';
import { applyDifferences } from '../../src/presentation/update/apply';
import type { Difference } from '../../src/presentation/update/difference';
import { findDifferences } from '../../src/presentation/update/differences';
import { designedNames } from '../../src/presentation/update/matching';
import type { MachineList } from '../../src/protocol/update';

/** With a design, columns are also recognized by its tiers and applications. */
export function listInFiles(files: readonly InputFile[], design?: Design): MachineList {
  const decode = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);
  const names = design ? designedNames(design) : { machines: [], tier: [], application: [] };
  return readMachineList(files, { decode, cluster: undefined, hosts: undefined }, names);
}

export function listIn(text: string, name = 'vms.csv', design?: Design): MachineList {
  return listInFiles([{ name, bytes: new TextEncoder().encode(text) }], design);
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
