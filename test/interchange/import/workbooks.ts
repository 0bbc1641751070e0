import { strToU8, zipSync } from 'fflate';
import type { ImportOptions } from '../../../src/interchange/import';
import { fileOf, imported } from './collected';

export type Cell = string | number | null;
export type Rows = readonly (readonly Cell[])[];
export type WorkbookCell = Cell | { readonly error: string };

const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');

/** An Excel workbook with texts in the cells, as small programs write it. */
export function workbook(
  sheets: Readonly<Record<string, readonly (readonly WorkbookCell[])[]>>,
  openRow = '<row>',
): Uint8Array {
  const names = Object.keys(sheets);
  const cell = (value: WorkbookCell): string => {
    if (value === null) return '<c/>';
    if (typeof value === 'object') return `<c t="e"><v>${value.error}</v></c>`;
    return typeof value === 'number'
      ? `<c><v>${value}</v></c>`
      : `<c t="inlineStr"><is><t>${escaped(value)}</t></is></c>`;
  };
  const sheetFiles = names.map((name, index) => {
    const rows = (sheets[name] ?? []).map((row) => `${openRow}${row.map(cell).join('')}</row>`);
    return [
      `xl/worksheets/s${index}.xml`,
      strToU8(`<worksheet><sheetData>${rows.join('')}</sheetData></worksheet>`),
    ] as const;
  });
  const list = names.map((name, index) => `<sheet name="${name}" r:id="r${index}"/>`).join('');
  const targets = names.map((_, index) => `<Relationship Id="r${index}" Target="worksheets/s${index}.xml"/>`).join('');
  return zipSync({
    'xl/workbook.xml': strToU8(`<workbook xmlns:r="r"><sheets>${list}</sheets></workbook>`),
    'xl/_rels/workbook.xml.rels': strToU8(`<Relationships>${targets}</Relationships>`),
    ...Object.fromEntries(sheetFiles),
  });
}

export const vInfo: Rows = [
  ['VM', 'Powerstate', 'Template', 'CPUs', 'Memory', 'Annotation', 'Host', 'Datacenter', 'Cluster', 'Host', 'VM ID'],
  ['SQL', 'poweredOn', 'False', 8, 32_768, '', 'custom', 'DC', 'PROD', 'esx1.example.test', 'vm-1'],
  ['WEB', 'poweredOff', 'False', 2, 4096, '', 'custom', 'DC', 'PROD', 'ESX2', 'vm-2'],
  ['TPL', 'poweredOff', 'True', 2, 4096, '', 'custom', 'DC', 'PROD', 'ESX2', 'vm-3'],
];
export const vHost: Rows = [
  ['Host', 'Cluster', 'HT Active', '# CPU', '# Cores', '# Memory'],
  ['esx1.example.test', 'PROD', 'True', 2, 16, 131_072],
  ['esx2.example.test', 'PROD', 'True', 2, 16, 131_072],
];
export const vDisk: Rows = [
  ['VM', 'Capacity MiB', 'Raw', 'Path', 'VM ID'],
  ['WEB', 102_400, 'False', '[SSD] SQL/SQL.vmdk', 'vm-1'],
  ['SQL', 40_960, 'False', '[SAS] WEB/WEB.vmdk', 'vm-2'],
];
export const vDatastore: Rows = [
  ['Name', '# Hosts', 'Capacity MiB', 'Type', 'Hosts'],
  ['SSD', 2, 1_048_576, 'VMFS', 'esx1.example.test, esx2.example.test'],
  ['local', 1, 1024, 'VMFS', 'esx1.example.test'],
];
export const whole = { vInfo, vHost, vDisk, vDatastore };

export function importSheets(sheets: Readonly<Record<string, Rows>>, options: Partial<ImportOptions> = {}) {
  return imported([fileOf('export.xlsx', workbook(sheets))], options);
}

export const joined = String.raw`# Imported from export.xlsx.

cluster "PROD" {
  # version: not in the input
  # quorum: not in the input. Two nodes need a witness: quorum { witness = "\\FILES\Witness" }
  # networks: not in the input
  processors_per_core = 4
}

node "esx1" { memory = 128GB  processors = 32  cores = 16 }
node "esx2" { memory = 128GB  processors = 32  cores = 16 }

storage "Storage" {
  # assumed: one storage for all disks
  # kind: not in the input
}

disk "SSD" { storage = Storage  size = 1TB  shared_volume = true  volume "C:\ClusterStorage\SSD" { } }
disk "SAS" {
  # size: not in the input
  storage       = Storage
  shared_volume = true
  volume "C:\ClusterStorage\SAS" { }
}

group "SQL" {
  owner = esx1
  virtual_machine "SQL" {
    memory     = 32GB
    processors = 8
    vhd "C:\ClusterStorage\SSD\SQL\disk1.vhdx" { size = 100GB }
  }
}

group "WEB" {
  owner = esx2
  virtual_machine "WEB" {
    memory     = 4GB
    processors = 2
    state      = off
    vhd "C:\ClusterStorage\SAS\WEB\disk1.vhdx" { size = 40GB }
  }
}
`;
