/** Recognizes each input file by its content, and sorts it into the output of cmdlets or the sheets of an inventory. */
import { isBinary } from '../../../language/file-problems';
import { importLimits } from '../../../util/limits';
import { formatNumber } from '../../../util/text';
import { clusterIn, type FileTables } from '../cluster/choice';
import { machineStates } from '../cluster/machines';
import { ignoredSheets, tableSigns } from '../inventory/columns';
import { findDiskSheets, hasDiskSizes, withDiskSizeColumns } from '../inventory/disk-sheets';
import {
  describeLackingColumn,
  formatTitles,
  hasMemory,
  isPartitionSheet,
  isWorkbook,
  recognizeSheet,
  tableOf,
  type InventorySheet,
} from '../inventory/sheets';
import { ImportError, type ImportReport } from '../remark';
import { readClixml } from './clixml';
import { readCsv, type Cell, type CsvFile, type Sheet } from './csv';
import { readJson } from './json';
import { sheetOfRecords, sheetsOfLists } from './lists';
import {
  isCutOff,
  listProperty,
  isFields,
  isList,
  numberProperty,
  textProperty,
  firstProperty,
  type Fields,
  type InputValue,
} from './record';
import { findTables, typeNameKey } from './tables';
import { isArchive, readWorkbook, unpack } from './workbook';

/** A file to import. */
export interface InputFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** The recognized content of the input files. */
interface Inputs {
  readonly files: readonly FileTables[];
  readonly sheets: readonly InventorySheet[];
  readonly unread: readonly Sheet[];
}

const howToExport =
  'For a cluster, run the collector script Get-HaClusterDesign.ps1. For virtual machines alone, run: Get-VM | ConvertTo-Json | Set-Content vms.json -Encoding UTF8';

const sources =
  'Expected a table of virtual machines with their names and memory (RVTools, Live Optics, Nutanix Collector, Azure Migrate, VMM, PowerCLI, or your own), the file of the collector script Get-HaClusterDesign.ps1, the output of cmdlets such as Get-ClusterGroup, or a diagnostic archive.';

/** Headers of console tables are underlined with hyphens; lists have a colon on each line. */
const consoleTable = /^\s*-{2,}(?: +-{2,})+\s*$/m;
const consoleList = /^(?:\s*[\w.]+ +: .*(?:\r?\n|$)){3}/m;

/** The first line of objects, below others: a transcript of a console, for example. */
const laterJson = /^[[{]\s*$/m;

/** The first bytes of old .xls files and of workbooks with a password. */
const compoundFile = [0xd0, 0xcf, 0x11, 0xe0] as const;

/** Files of the archive that Get-SDDCDiagnosticInfo creates. */
const diagnosticFiles = /(?:^|\/)(?:GetCluster\w*|GetVM|GetVMNetworkAdapter|Win32_ComputerSystem)\.xml$/i;

/** Files of other archives. */
const anyFiles = /\.(?:json|xml|clixml|csv|tsv|xlsx|xlsm)$/i;

/** Reads files of all known formats, each recognized by its content. */
export class InputReader {
  readonly #files: FileTables[] = [];
  readonly #sheets: InventorySheet[] = [];
  /** The sheets and files that are not a known table by themselves. */
  #unread: Sheet[] = [];
  /** The files with only the output of Get-VM, as tables. */
  readonly #lists = new Map<FileTables, InventorySheet>();

  constructor(
    private readonly decode: (bytes: Uint8Array) => string,
    private readonly report: ImportReport,
  ) {}

  /** Throws `ImportError` for a damaged file, and for files without anything known. */
  read(files: readonly InputFile[]): Inputs {
    const unknown = files.flatMap((file) => {
      const problem = this.#readFile(file, 0);
      return problem === undefined ? [] : [{ file, problem }];
    });
    const [first] = unknown;
    if (first && unknown.length === files.length) throw new ImportError(first.problem);
    const details = lacksDetails(this.#sheets)
      ? this.#unread.filter(({ name }) => tableSigns.details.sheet.test(name)).map((one) => tableOf(one, 'details'))
      : [];
    const disks = this.#takeDiskSheets();
    this.#sheets.push(...details);
    this.#unread = this.#unread.filter((one) => !details.some(({ sheet }) => sheet === one));
    const unused = unknown
      .map(({ file }) => file.name)
      .filter((name) => ![...disks, ...details].some(({ sheet }) => sheet.file === name));
    for (const name of unused)
      this.report.collect('left_out', name, (names) => `Files without anything to import: ${names}.`);
    this.#reportUnread(unused);
    const counts = [
      ...this.#files.map(({ tables }) => tables.get('VMs')?.length ?? 0),
      ...this.#sheets.map(({ kind, sheet }) => (kind === 'machines' ? sheet.rows.length : 0)),
    ];
    if (counts.reduce((sum, count) => sum + count, 0) > importLimits.rows)
      throw new ImportError(
        `The input has more than ${formatNumber(importLimits.rows)} virtual machines, the limit. Export one cluster at a time.`,
      );
    return { ...this.#withAddedColumns(disks), unread: this.#unread };
  }

  /** Returns the unread sheets that turn out to have the disks, now that all lists are known. */
  #takeDiskSheets(): readonly InventorySheet[] {
    if (this.#lists.size < this.#files.length) return [];
    const disks = findDiskSheets([...this.#sheets, ...this.#lists.values()], this.#unread);
    this.#unread = this.#unread.filter(
      ({ name, file }) => !disks.some(({ sheet }) => sheet.name === name && sheet.file === file),
    );
    return disks;
  }

  /** Reports the unread sheets of workbooks, except of those that are not used at all. */
  #reportUnread(unusedFiles: readonly string[]): void {
    for (const sheet of this.#unread) {
      if (!isWorkbook(sheet) || sheet.rows.length === 0 || unusedFiles.includes(sheet.file)) continue;
      const lacking = describeLackingColumn(sheet);
      if (lacking === undefined)
        this.report.collect('left_out', sheet.name, (names) => `Sheets that are not read: ${names}.`);
      else this.report.add('left_out', sheet.name, lacking);
    }
  }

  /** People add the size of the disks to Get-VM. Only an inventory reads such a column, so it is one unless other cmdlets come with it. */
  #withAddedColumns(disks: readonly InventorySheet[]): Omit<Inputs, 'unread'> {
    const lists = [...this.#lists.values()];
    const hasSizes = ({ columns }: InventorySheet): boolean =>
      ['storage', 'provisioned', 'storageInUse', 'disk1', 'disk2'].some((field) => columns.has(field));
    if (lists.length === this.#files.length && (disks.length > 0 || lists.some(hasSizes)))
      return { files: [], sheets: [...this.#sheets, ...lists, ...disks] };
    for (const { sheet, headers } of lists)
      for (const { title } of headers.filter(({ key, unit }) => unit !== undefined || /disk|vhd|storage/.test(key)))
        this.report.collect(
          'left_out',
          title,
          (names) =>
            `Columns of ${sheet.file} that Get-VM does not have are not read: ${names}. For the size of the disks, call the column "Disk (GB)", and import this file by itself.`,
        );
    return { files: this.#files, sheets: this.#sheets };
  }

  /** Returns why a file has nothing to import; undefined if it has. */
  #readFile({ name, bytes }: InputFile, depth: number): string | undefined {
    if (isArchive(bytes)) return this.#readArchive({ name, bytes }, depth);
    if (compoundFile.every((byte, index) => bytes[index] === byte))
      return `${name} is an old .xls file or protected with a password. Save it as .xlsx without a password.`;
    const text = this.decode(bytes).replace(/^\uFEFF/, '');
    // Only old encodings have one byte for each letter.
    if (bytes.length === text.length && /[^\0-\x7F]/.test(text))
      this.report.collect(
        'missing',
        name,
        (names) =>
          `The code page of ${names} is not stated, so Windows-1252 (Western European) applies. If letters are wrong, save the file as UTF-8.`,
      );
    const start = text.trimStart();
    if (start === '') return `${name} is empty. Export it again.`;
    if (start.startsWith('{') || start.startsWith('['))
      return this.#addValue(readJson(text, name, this.#onSecret(name)), name);
    if (start.startsWith('<')) {
      if (!/<(?:\w+:)?Objs\b/.test(start.slice(0, 2000)))
        return `${name} is not a file that Export-Clixml has written. ${sources}`;
      return this.#addValue(readClixml(text.trimStart(), name, this.#onSecret(name)), name);
    }
    if (isBinary(start)) return `${name} is not a text file. ${sources}`;
    const beginning = start.slice(0, 10_000);
    if (consoleTable.test(beginning) || consoleList.test(beginning))
      return `${name} is text copied from a console, where names are cut off. ${howToExport}`;
    if (laterJson.test(beginning))
      return `${name} has other text above its JSON. Delete the lines before the first [ or {.`;
    return this.#addCsv(readCsv(text, name), name);
  }

  #onSecret(file: string): (place: string) => void {
    return (place) => {
      this.report.collect(
        'left_out',
        place,
        (places) =>
          `${file} contains what looks like log-in data (${places}). It was not read. Delete the file, or renew the keys.`,
      );
    };
  }

  #readArchive({ name, bytes }: InputFile, depth: number): string | undefined {
    const paths: string[] = [];
    unpack(bytes, name, (path) => {
      paths.push(path);
      return false;
    });
    if (paths.some((path) => /^xl\//i.test(path))) return this.#readWorkbook({ name, bytes });
    const wanted = paths.some((path) => diagnosticFiles.test(path)) ? diagnosticFiles : anyFiles;
    const entries = [...unpack(bytes, name, (path) => wanted.test(path) && !path.startsWith('__MACOSX/'))];
    const problems = entries.map(([path, content]) =>
      depth > 0 && isArchive(content) && !/\.xls[xm]$/i.test(path)
        ? `${path} is an archive in an archive.`
        : this.#readFile({ name: path, bytes: content }, depth + 1),
    );
    return problems.includes(undefined) ? undefined : `${name} has no file to import. ${sources}`;
  }

  #readWorkbook({ name, bytes }: InputFile): string | undefined {
    const sheets = readWorkbook(bytes, name, this.decode, (sheet) => !ignoredSheets.test(sheet));
    const before = this.#sheets.length;
    const problem = this.#addSheets(sheets, name);
    const tables = this.#sheets.slice(before);
    // These sheets are large, and rarely needed.
    const [needsSizes, needsDetails] = [!tables.some(hasDiskSizes), lacksDetails(tables)];
    const isLastResort = (sheet: string): boolean =>
      ignoredSheets.test(sheet) &&
      ((needsSizes && isPartitionSheet({ name: sheet })) || (needsDetails && tableSigns.details.sheet.test(sheet)));
    if (needsSizes || needsDetails) this.#unread.push(...readWorkbook(bytes, name, this.decode, isLastResort));
    return problem;
  }

  /** Returns why none of the sheets of a file is known. */
  #addSheets(sheets: readonly Sheet[], file: string): string | undefined {
    const tables = sheets.flatMap((sheet) => {
      const table = recognizeSheet(sheet);
      if (!table) this.#unread.push(sheet);
      return table ?? [];
    });
    this.#sheets.push(...tables);
    if (tables.length > 0) return undefined;
    return sheets.map(describeLackingColumn).find(Boolean) ?? describeUnknown(file, sheets[0]);
  }

  /** Adds objects that PowerShell has written: those of the cluster cmdlets, or a list of virtual machines from PowerCLI or another module. */
  #addValue(value: InputValue, file: string): string | undefined {
    const tables = findTables(value);
    if (tables.size > 0) {
      const records =
        (tables.size === 1 ? tables.get('VMs') : undefined) ?? (isList(value) ? value : [value]).filter(isFields);
      return this.#addEither(value, records, () => sheetOfRecords(records, file), file);
    }
    const lists = sheetsOfLists(value, file);
    const unread = lists.flatMap(({ sheet, isRead }) => (isRead ? [] : sheet));
    this.#unread.push(...unread);
    return this.#addSheets(
      lists.flatMap(({ sheet, isRead }) => (isRead ? sheet : [])),
      file,
    );
  }

  #addCsv({ sheet, type }: CsvFile, file: string): string | undefined {
    const keys = sheet.header.map((name) => name.toLowerCase().replaceAll(' ', ''));
    const recordOf = (row: readonly Cell[]): Fields =>
      new Map([
        ...keys.map((key, index) => [key, row[index] ?? null] as const),
        ...(type === undefined ? [] : [[typeNameKey, type] as const]),
      ]);
    const names = [keys.indexOf('name'), keys.indexOf('vmname')].flatMap((column) =>
      sheet.rows.map((row) => String(row[column] ?? '')),
    );
    for (const name of names.filter((one) => one.includes('?')))
      this.report.collect(
        'missing',
        name,
        (list) => `Letters of ${list} were lost when the file was written. Add -Encoding UTF8 to Export-Csv.`,
      );
    // The header decides whether cmdlets wrote a file, so the rows of a large inventory are not converted.
    const records = findTables(sheet.rows.slice(0, 1).map(recordOf)).size > 0 ? sheet.rows.map(recordOf) : [];
    return this.#addEither(records, records, () => sheet, file);
  }

  /** A list of virtual machines can have the property names of Get-VM. It is only that cmdlet's output if the memory is in bytes. */
  #addEither(value: InputValue, records: readonly Fields[], sheetOf: () => Sheet, file: string): string | undefined {
    const tables = findTables(value);
    const hasBytes = records.some((record) =>
      memoryProperties.some((name) => (numberProperty(record, name) ?? 0) >= 1024 ** 2),
    );
    // No cmdlet returns disks with memory, so a script has joined them with their virtual machines.
    const hasDiskRows = tables.size === 1 && (tables.has('Vhds') || tables.has('HardDrives'));
    const sheet = tables.size > 0 && hasBytes && !hasDiskRows ? undefined : sheetOf();
    const table = sheet && recognizeSheet(sheet);
    if (table && (tables.size === 0 || (hasMemory(table) && table.columns.has('name')))) this.#sheets.push(table);
    else if (sheet && tables.size === 0) {
      this.#unread.push(sheet);
      return describeLackingColumn(sheet) ?? describeUnknown(file, sheet);
    } else {
      const head = isFields(value) ? firstProperty(value, 'Collected') : undefined;
      const found = {
        name: file,
        tables,
        cluster: clusterIn(tables),
        collected: isFields(head) ? textProperty(head, 'At') : undefined,
      };
      this.#files.push(found);
      const isList = tables.size === 1 && tables.get('VMs')?.length === records.length && !records.some(hasHardDrives);
      const list = isList ? recognizeSheet(withStateWords(sheet ?? sheetOf())) : undefined;
      if (list?.kind === 'machines') this.#lists.set(found, withDiskSizeColumns(list));
    }
    return undefined;
  }
}

/** The properties in which Hyper-V has the memory of virtual machines and hosts. */
const memoryProperties = ['MemoryStartup', 'MemoryAssigned', 'MemoryCapacity', 'TotalPhysicalMemory'] as const;

/** Checks whether there are virtual machines, and no table has their state, or none their host. */
function lacksDetails(tables: readonly InventorySheet[]): boolean {
  const lacks = (field: string): boolean => !tables.some(({ columns }) => columns.has(field));
  return tables.some(({ kind }) => kind === 'machines') && (lacks('state') || lacks('host'));
}

function describeUnknown(file: string, sheet: Sheet | undefined): string {
  const titles = sheet && sheet.rows.length > 0 && sheet.header.length > 1 ? formatTitles(sheet) : '';
  return `${file} has no known table. ${sources}${titles && ` None of its columns is known as memory or processors: ${titles}.`}`;
}

function hasHardDrives(machine: Fields): boolean {
  return listProperty(machine, 'HardDrives').some((drive) => !isCutOff(drive));
}

/** ConvertTo-Json writes the state of a virtual machine as a number. */
function withStateWords(sheet: Sheet): Sheet {
  const column = sheet.header.findIndex((title) => title.toLowerCase() === 'state');
  const withWord = (cell: Cell, index: number): Cell =>
    index === column ? (machineStates[Number(cell)] ?? cell) : cell;
  return { ...sheet, rows: sheet.rows.map((row) => row.map(withWord)) };
}
