/** Reads the sheets of Excel workbooks, and unpacks ZIP archives. */
import { unzipSync } from 'fflate';
import { SaxesParser } from 'saxes';
import { importLimits } from '../../../util/limits';
import { ImportError } from '../remark';
import { rowsToRead, csvSheetOf, type Cell, type Sheet } from './csv';

/** Parts of a workbook that are needed to read any sheet. */
const parts = /^xl\/(?:workbook\.xml|_rels\/workbook\.xml\.rels|sharedStrings\.xml)$/i;

type Attributes = Readonly<Record<string, string>>;

interface Handlers {
  readonly open: (tag: string, attributes: Attributes) => void;
  readonly close?: (tag: string, text: string) => void;
}

/** Reads XML. Tags come without their namespace prefix, which differs between the programs that write workbooks. */
function parse(xml: string, { open, close }: Handlers): void {
  const parser = new SaxesParser();
  let text = '';
  const plain = (name: string): string => name.slice(name.indexOf(':') + 1);
  parser.on('error', (error) => {
    throw error;
  });
  parser.on('opentag', ({ name, attributes }) => {
    text = '';
    open(plain(name), attributes);
  });
  parser.on('text', (part) => {
    text += part;
  });
  parser.on('closetag', ({ name }) => {
    close?.(plain(name), text);
    text = '';
  });
  parser.write(xml).close();
}

function sharedStrings(xml: string): readonly string[] {
  const strings: string[] = [];
  let text = '';
  let isPhonetic = false;
  parse(xml, {
    open: (tag) => {
      if (tag === 'si') text = '';
      if (tag === 'rPh') isPhonetic = true;
    },
    close: (tag, part) => {
      if (tag === 't' && !isPhonetic) text += part;
      if (tag === 'rPh') isPhonetic = false;
      if (tag === 'si') strings.push(text);
    },
  });
  return strings;
}

/** The number of a column, from 0: `A1` is in 0, `AB7` in 27. */
function columnOf(address: string): number {
  const letters = /^[A-Z]+/.exec(address)?.[0] ?? 'A';
  return Array.from(letters).reduce((column, letter) => column * 26 + letter.charCodeAt(0) - 64, 0) - 1;
}

function valueOf(type: string | undefined, text: string, shared: readonly string[]): Cell {
  if (type === 's') return shared[Number(text)];
  if (type === 'b') return text === '1';
  return type === undefined || type === 'n' ? Number(text) : text;
}

/** The rows of a worksheet that have cells with a value, and how many of them are hidden. Programs may claim a million empty ones. */
function rowsOf(
  xml: string,
  shared: readonly string[],
): { readonly rows: readonly (readonly Cell[])[]; readonly hidden: number } {
  const rows: Cell[][] = [];
  let hidden = 0;
  let isHidden = false;
  let row: Cell[] = [];
  let column = -1;
  let type: string | undefined;
  let inline = '';
  parse(xml, {
    open: (tag, attributes) => {
      if (tag === 'row') {
        row = [];
        column = -1;
        isHidden = /^(?:1|true)$/.test(attributes['hidden'] ?? '');
      } else if (tag === 'c') {
        const address = attributes['r'];
        column = address === undefined ? column + 1 : columnOf(address);
        type = attributes['t'];
        inline = '';
      }
    },
    close: (tag, text) => {
      if (tag === 'v' && text !== '') row[column] = valueOf(type, text, shared);
      if (tag === 't') inline += text;
      if (tag === 'c' && inline !== '') row[column] = inline;
      if (tag !== 'row' || row.length === 0 || rows.length >= rowsToRead) return;
      rows.push(Array.from(row));
      if (isHidden) hidden += 1;
    },
  });
  return { rows, hidden };
}

/** Names and paths of the sheets in a workbook. */
function sheetPaths(textOf: (path: string) => string): readonly (readonly [string, string])[] {
  const targets = new Map<string, string>();
  parse(textOf('xl/_rels/workbook.xml.rels'), {
    open: (_, { Id: id = '', Target: target = '' }) => {
      targets.set(id, target.startsWith('/') ? target.slice(1) : `xl/${target}`);
    },
  });
  const sheets: (readonly [string, string])[] = [];
  parse(textOf('xl/workbook.xml'), {
    open: (tag, attributes) => {
      const id = Object.entries(attributes).find(([name]) => /(?:^|:)id$/.test(name))?.[1];
      const path = targets.get(id ?? '');
      if (tag === 'sheet' && path !== undefined) sheets.push([attributes['name'] ?? '', path]);
    },
  });
  return sheets;
}

/** Reads the wanted sheets of an Excel workbook. Throws `ImportError`. */
export function readWorkbook(
  bytes: Uint8Array,
  file: string,
  decode: (bytes: Uint8Array) => string,
  isWanted: (name: string) => boolean,
): readonly Sheet[] {
  const entries = unpack(bytes, file, (path) => parts.test(path));
  const textOf = (path: string, from: ArchiveEntries = entries): string => decode(from.get(path) ?? new Uint8Array());
  try {
    const shared = entries.has('xl/sharedStrings.xml') ? sharedStrings(textOf('xl/sharedStrings.xml')) : [];
    const sheets = sheetPaths(textOf).filter(([name]) => isWanted(name));
    const contents = unpack(bytes, file, (path) => sheets.some(([, wanted]) => wanted === path));
    return sheets.map(([name, path]) => {
      const { rows, hidden } = rowsOf(textOf(path, contents), shared);
      return { ...csvSheetOf(name, rows, file), hidden };
    });
  } catch (error) {
    if (error instanceof ImportError) throw error;
    throw new ImportError(`${file} is not a complete Excel workbook. Export it again, or save it as .xlsx in Excel.`);
  }
}

/** Files of an archive by their paths. */
type ArchiveEntries = ReadonlyMap<string, Uint8Array>;

/** Whether the bytes are a ZIP archive, which an Excel workbook is too. */
export function isArchive(bytes: Uint8Array): boolean {
  return bytes[0] === 0x50 && bytes[1] === 0x4b;
}

/** Unpacks the entries whose path is wanted. Nothing is written to disk. Throws `ImportError`. */
export function unpack(bytes: Uint8Array, file: string, isWanted: (path: string) => boolean): ArchiveEntries {
  let size = 0;
  let count = 0;
  try {
    const entries = unzipSync(bytes, {
      filter: ({ name, originalSize }) => {
        if (!isWanted(name)) return false;
        size += originalSize;
        count += 1;
        if (size > importLimits.totalBytes)
          throw new ImportError(
            `${file} is larger than ${importLimits.totalBytes / 1024 ** 2} MB when unpacked, the limit. Export one cluster at a time.`,
          );
        if (count > importLimits.filesInArchive)
          throw new ImportError(
            `${file} has more than ${importLimits.filesInArchive} files to import. Unpack it, and import only those of one cluster.`,
          );
        return true;
      },
    });
    return new Map(Object.entries(entries));
  } catch (error) {
    if (error instanceof ImportError) throw error;
    throw new ImportError(
      `${file} is damaged or protected with a password. Copy it again, or save it without a password.`,
    );
  }
}
