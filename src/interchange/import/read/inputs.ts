import { isBinary } from '../../../language/file-problems';
import { countOf } from '../../../util/text';
import { clusterIn, type FileTables } from '../cluster/choice';
import { inventoryTable, isWantedSheet, type InventoryTable } from '../inventory/table';
import { ImportError, type Report } from '../remark';
import { readClixml } from './clixml';
import { readCsv, type CsvFile, type Sheet } from './csv';
import { readJson } from './json';
import { isFields, textOf, valueOf, type Fields, type Value } from './record';
import { findTables, typeName } from './tables';
import { isArchive, readWorkbook, unpack } from './workbook';

/** A file to import. */
export interface InputFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** Everything known that the files contain. */
export interface Inputs {
  readonly files: readonly FileTables[];
  readonly sheets: readonly InventoryTable[];
}

const howToExport = 'Get-ClusterGroup | ConvertTo-Json -Depth 4 | Set-Content groups.json -Encoding UTF8';

const sources =
  'Expected the output of Get-VM, Get-ClusterNode, Get-ClusterGroup and similar cmdlets (JSON, Export-Clixml, Export-Csv), an RVTools export, or a diagnostic archive.';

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
  readonly #sheets: InventoryTable[] = [];

  constructor(
    private readonly decode: (bytes: Uint8Array) => string,
    private readonly report: Report,
  ) {}

  /** Throws `ImportError` for a damaged file, and for files without anything known. */
  read(files: readonly InputFile[]): Inputs {
    const unknown = files.flatMap((file) => {
      const problem = this.#readFile(file, 0);
      return problem === undefined ? [] : [{ file, problem }];
    });
    const [first] = unknown;
    if (first && unknown.length === files.length) throw new ImportError(first.problem);
    for (const { file } of unknown)
      this.report.collect('left_out', file.name, (names) => `Files without anything to import: ${names}.`);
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
        'assumed',
        name,
        (names) => `Not in UTF-8, so Windows-1252 applies: ${names}. If letters are wrong, save as UTF-8.`,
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
      return `${name} is text copied from a console, where names are cut off. Write the objects as JSON instead, for example: ${howToExport}`;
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
    if (paths.some((path) => /^xl\//i.test(path))) {
      const sheets = readWorkbook(bytes, name, this.decode, isWantedSheet);
      const known = sheets.filter((sheet) => this.#addSheet(sheet));
      return known.length > 0 ? undefined : `${name} has no sheet of an RVTools export, such as vInfo. ${sources}`;
    }
    const wanted = paths.some((path) => diagnosticFiles.test(path)) ? diagnosticFiles : anyFiles;
    const entries = [...unpack(bytes, name, (path) => wanted.test(path) && !path.startsWith('__MACOSX/'))];
    const problems = entries.map(([path, content]) =>
      depth > 0 && isArchive(content) && !/\.xls[xm]$/i.test(path)
        ? `${path} is an archive in an archive.`
        : this.#readFile({ name: path, bytes: content }, depth + 1),
    );
    return problems.includes(undefined) ? undefined : `${name} has no file to import. ${sources}`;
  }

  #addSheet(sheet: Sheet): boolean {
    const table = inventoryTable(sheet);
    if (!table) return false;
    this.#sheets.push(table);
    if (sheet.hidden)
      this.report.add(
        'assumed',
        sheet.name,
        `A filter hides ${countOf(sheet.hidden, 'row')} of ${sheet.name} in ${sheet.file}: they count, too. To leave them out, copy the visible rows to a new workbook.`,
      );
    return true;
  }

  #addValue(value: Value, file: string): string | undefined {
    const tables = findTables(value);
    if (tables.size === 0) return `${file} has no known table. ${sources}`;
    const head = isFields(value) ? valueOf(value, 'Collected') : undefined;
    const collected = isFields(head) ? textOf(head, 'At') : undefined;
    this.#files.push({ name: file, tables, cluster: clusterIn(tables), collected });
    return undefined;
  }

  #addCsv({ sheet, type }: CsvFile, file: string): string | undefined {
    if (type === undefined && this.#addSheet(sheet)) return undefined;
    const keys = sheet.header.map((name) => name.toLowerCase().replaceAll(' ', ''));
    if (keys.some((key) => /^\*?servername$/.test(key)))
      return `${file} lacks a column for the import in Azure Migrate. Needed are Server name, Cores and Memory (In MB).`;
    const records = sheet.rows.map((row): Fields => {
      const cells = keys.map((key, index) => [key, row[index] ?? null] as const);
      return new Map([...cells, ...(type === undefined ? [] : [[typeName, type] as const])]);
    });
    const lost = records.flatMap((record) => textOf(record, 'Name') ?? []).filter((name) => name.includes('?'));
    for (const name of lost)
      this.report.collect(
        'missing',
        name,
        (names) => `Letters of ${names} were lost when the file was written. Add -Encoding UTF8 to Export-Csv.`,
      );
    return this.#addValue(records, file);
  }
}
