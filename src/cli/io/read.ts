/** Reads the files that a command is given: designs with their includes, and the files to import. */

import { closeSync, constants, existsSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import path from 'node:path';
import { checkDesign, blockingFindings } from '../../checks/check';
import { blocksSimulation } from '../../checks/codes';
import { diagnosticsOf, type Diagnostic, type FileDiagnostics } from '../../interchange/diagnostics';
import type { ImportOptions, InputFile } from '../../interchange/import';
// The index of the import would load all its readers for every command.
import { DiskCommasError, ImportError } from '../../interchange/import/remark';
import {
  systemErrorCode,
  decodeAnyText,
  decodeText,
  encodeText,
  notAFile,
  describeSystemError,
  tooLarge,
  type DecodedText,
} from '../../io/text-files';
import type { Finding } from '../../language/declaration';
import { createDocument, type Document } from '../../language/document';
import { isBinary } from '../../language/file-problems';
import { createDesignReader, type Design, type DesignReader } from '../../model/design';
import { collectDesignFiles, type DesignFiles } from '../../model/includes';
import { fileLimits, importLimits } from '../../util/limits';
import { quotePath } from '../../presentation/shell-arguments';
import { UsageError, type NewContent } from '../call';
import { allowedPath, isJsonFile, isReadingRestricted } from './folders';
import { addNote } from './notes';
import { keepOriginal } from './originals';
import { refuseUnfinished } from './pending';

/** Bytes read at a time. */
const chunkBytes = 64 * 1024;

/** How long to wait for a program that writes to a pipe: a shell starts it at the same time as this one. */
const pipeWait = { step_ms: 10, maxSteps: 100 } as const;

/**
 * Reads a file. Devices are refused, and pipes too unless `mayBePipe`: a shell creates one for `<( … )`. The result can be larger than the limit if the
 * file grows. Throws `UsageError` and system errors.
 */
function readBytes(file: string, mayBePipe: boolean, maxBytes: number = fileLimits.bytes): Uint8Array {
  const status = statSync(file);
  const isPipe = status.isFIFO() && mayBePipe;
  if (!status.isFile() && !status.isDirectory() && !isPipe) throw new UsageError(`cannot read ${file}: ${notAFile}`);
  if (status.size > maxBytes) throw new UsageError(`cannot read ${file}: ${tooLarge}`);
  // A pipe that is opened in the ordinary way blocks until a program writes to it, perhaps forever.
  const handle = openSync(file, isPipe ? constants.O_RDONLY | constants.O_NONBLOCK : constants.O_RDONLY);
  try {
    const bytes = readToEnd(handle, maxBytes, isPipe ? (steps) => waitForWriter(file, steps) : undefined);
    if (status.isFile()) refuseUnfinished(file, bytes);
    return bytes;
  } finally {
    closeSync(handle);
  }
}

/** Calls `wait` while a pipe has nothing to read, with the number of attempts since the start without any data. */
function readToEnd(handle: number, maxBytes: number, wait: ((idle: number) => void) | undefined): Uint8Array {
  const chunks: Uint8Array[] = [];
  let length = 0;
  let idle = 0;
  let isWritten = wait === undefined;
  while (length <= maxBytes) {
    const chunk = new Uint8Array(chunkBytes);
    const read = readChunk(handle, chunk);
    if (read === 0 && isWritten) break;
    isWritten ||= read !== 0;
    if (read === undefined || read === 0) wait?.(isWritten ? 0 : (idle += 1));
    else {
      chunks.push(chunk.subarray(0, read));
      length += read;
    }
  }
  return Buffer.concat(chunks, length);
}

/** Returns the number of bytes read; undefined if a program has the pipe open but has not written more yet. */
function readChunk(handle: number, chunk: Uint8Array): number | undefined {
  try {
    return readSync(handle, chunk, 0, chunk.length, null);
  } catch (error) {
    if (systemErrorCode(error) === 'EAGAIN') return undefined;
    throw error;
  }
}

function waitForWriter(file: string, idle: number): void {
  if (idle > pipeWait.maxSteps) throw new UsageError(`cannot read ${file}: it is a pipe, and no program writes to it.`);
  pause(pipeWait.step_ms);
}

export function pause(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}

/** A design file as read. */
export interface SourceFile extends DecodedText {
  /** Its name in reports. */
  readonly name: string;
}

/** File name for standard input. */
export const standardInput = '-';

/** Name of standard input in reports. */
export const standardInputName = '<stdin>';

/** Names of files that can be imported, as opposed to designs. */
const importable = /\.(?:json|xml|clixml|csv|tsv|xlsx|xlsm|zip)$/i;

/** Returns a hint on how to import a file that another program has exported; undefined for other files. */
export function importHint(name: string): string | undefined {
  if (!importable.test(name)) return undefined;
  return `${name} is not a design. To create one from it: hacluster import ${quotePath(name)} -o cluster.hacluster`;
}

type Decode = typeof decodeText;

function readFile(file: string, mayBePipe: boolean, decode: Decode): SourceFile {
  try {
    const bytes = readBytes(allowedPath(file), mayBePipe);
    keepOriginal(file, bytes);
    return decodeSource(file, bytes, decode);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError(`cannot read ${file}: ${describeSystemError(error)}.`);
  }
}

/** Throws `UsageError`. */
export function decodeSource(name: string, bytes: Uint8Array, decode: Decode = decodeText): SourceFile {
  if (bytes.length > fileLimits.bytes) throw new UsageError(`cannot read ${name}: ${tooLarge}`);
  const source = { name, ...decode(bytes) };
  const hint = importHint(name);
  if (hint !== undefined) addNote(hint);
  else if (isBinary(source.text)) addNote(`${name} is not a text file. Specify a .hacluster file.`);
  else if (source.isDamaged) addNote(`${describeDamage(source)} [language/encoding]`);
  return source;
}

function describeDamage({ name, encoding }: SourceFile): string {
  if (encoding.hasMark) return `${name} has bytes that are not valid ${encoding.name}. Correct them in an editor.`;
  return `${name} is not UTF-8, so some letters cannot be read. Convert it with 'hacluster fix --write'.`;
}

/** Reads a file; for `-`, decodes `stdin`. Throws `UsageError`. */
export function readSource(file: string, stdin: Uint8Array, decode: Decode = decodeText): SourceFile {
  return file === standardInput ? decodeSource(standardInputName, stdin, decode) : readFile(file, true, decode);
}

/** Reads a file that another one includes. Throws `UsageError`. */
export function readPart(file: string, decode: Decode = decodeText): SourceFile {
  return readFile(file, false, decode);
}

/** Returns the files that match a name, because Windows shells do not expand `*` and `?`. Throws `UsageError` if there are none. */
export function matchingFiles(name: string): readonly string[] {
  const pattern = path.basename(name);
  if (!/[*?]/.test(pattern) || existsSync(name)) return [name];
  const folder = name.slice(0, name.lastIndexOf(pattern));
  const escaped = pattern.replace(/[.+^${}()|[\]\\]/g, String.raw`\$&`);
  const expression = new RegExp(`^${escaped.replaceAll('*', '.*').replaceAll('?', '.')}$`, 'iu');
  const found = namesIn(folder).filter((one) => !one.startsWith('.') && expression.test(one));
  if (found.length === 0) throw new UsageError(`no file matches ${name}. Check the path.`);
  return found.sort().map((one) => folder + one);
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder === '' ? '.' : folder);
  } catch (error) {
    throw new UsageError(`cannot read ${folder}: ${describeSystemError(error)}.`);
  }
}

/** Resolves the path in an `include`, relative to the file that contains it. Backslashes are separators too. */
function includedFile(name: string, from: string): string {
  const folder = from === standardInputName ? '.' : path.dirname(from);
  const file = name.replaceAll('\\', '/');
  return path.isAbsolute(file) ? path.normalize(file) : path.join(folder, file);
}

/** A design file and its new text. */
interface ChangedSource {
  readonly source: SourceFile;
  readonly text: string;
}

/** Encodes changed designs, each in the encoding of its file. Throws `UsageError` if characters would be lost. */
export function encodeSources(changed: readonly ChangedSource[]): readonly NewContent[] {
  return changed.map(({ source, text }) => {
    refuseDamaged(source);
    const content = { file: source.name, bytes: encodeText(text, source.encoding) };
    // A detected encoding can be wrong, so a converted file gets a copy.
    return source.convertedFrom === undefined ? { ...content, isEdit: true } : content;
  });
}

/** Refuses to write a text of which some bytes could not be read. The note on the file says what to do. */
export function refuseDamaged({ name, isDamaged }: SourceFile): void {
  if (isDamaged) throw new UsageError(`nothing was written, because letters of ${name} would be lost.`);
}

/** Refuses to write the output over one of the input files, even under another name. */
export function refuseInputAsOutput(output: string | undefined, inputs: readonly string[]): void {
  const idOf = (file: string): string | undefined => {
    const status = existsSync(file) ? statSync(file, { bigint: true }) : undefined;
    return status?.isFile() ? `${status.dev} ${status.ino}` : undefined;
  };
  const target = output === undefined ? undefined : idOf(output);
  if (target !== undefined && inputs.some((input) => idOf(input) === target)) {
    throw new UsageError(`cannot write ${output}: this command reads it. Specify another file with -o.`);
  }
}

/** Refuses `-` for a command that writes its files. */
export function refuseStandardInput(files: readonly string[], what: string): void {
  if (files.includes(standardInput)) {
    throw new UsageError(`${what} needs a file, because standard input cannot be written to.`);
  }
}

const megabyte = 1024 ** 2;

/** Maximum depth of the subfolders that an import searches. */
const maxFolderDepth = 8;

/** Returns the file at a path or, for a folder, the files in it and its subfolders. */
export function designFilesIn(name: string, depth = 0): readonly string[] {
  if (!statSync(name).isDirectory()) return [name];
  if (depth > maxFolderDepth) return [];
  return readdirSync(name, { withFileTypes: true })
    .filter(
      (entry) =>
        !entry.name.startsWith('.') && (entry.isDirectory() || (entry.isFile() && importable.test(entry.name))),
    )
    .map((entry) => path.join(name, entry.name))
    .sort()
    .flatMap((inner) => designFilesIn(inner, depth + 1));
}

function isFromCollector(bytes: Uint8Array): boolean {
  const start = decodeText(bytes.subarray(0, 200));
  return /^\s*\{\s*"Schema":\s*"hacluster-collected\//.test(start.text);
}

/** Whether the argument of `verify` stands for a collected cluster and not for a design. */
export function isCollectedInput(name: string, stdin: Uint8Array): boolean {
  return name === standardInput ? isFromCollector(stdin) : isJsonFile(name);
}

/** Reads the files that an import is made from. Throws `UsageError`. */
export function readInputs(names: readonly string[], stdin: Uint8Array): readonly InputFile[] {
  let total = 0;
  const read = (name: string): InputFile => {
    const isImportInput = name === standardInput;
    const tooLarge = `cannot import ${name}: it is larger than ${importLimits.fileBytes / megabyte} MB. Export fewer virtual machines at a time.`;
    if (!isImportInput && statSync(name).size > importLimits.fileBytes) throw new UsageError(tooLarge);
    const bytes = isImportInput
      ? stdin
      : readBytes(allowedPath(name, '.json'), !isReadingRestricted(), importLimits.fileBytes);
    // The refusal of any other file could quote it to the chat.
    if (isReadingRestricted() && !isFromCollector(bytes))
      throw new UsageError(`cannot read ${name}: Get-HaClusterDesign.ps1 has not written it.`);
    total += bytes.length;
    if (bytes.length > importLimits.fileBytes) throw new UsageError(tooLarge);
    if (total > importLimits.totalBytes)
      throw new UsageError(
        `cannot import: the files have more than ${importLimits.totalBytes / megabyte} MB. Name only those of one cluster.`,
      );
    return { name: isImportInput ? 'standard input' : path.basename(name), bytes };
  };
  return names.flatMap((name) => {
    try {
      const files = name === standardInput ? [name] : designFilesIn(name);
      if (files.length > importLimits.filesInFolder)
        throw new UsageError(`cannot import ${name}: it has more than ${importLimits.filesInFolder} files.`);
      if (files.length === 0)
        throw new UsageError(`cannot import ${name}: the folder has no .json, .xml, .csv, .xlsx or .zip file.`);
      return files.map(read);
    } catch (error) {
      if (error instanceof UsageError) throw error;
      throw new UsageError(`cannot read ${name}: ${describeSystemError(error)}.`);
    }
  });
}

/** Whether a name on the command line refers to files to import and not to a design. */
export function isImportInput(name: string): boolean {
  return importable.test(name) || statSync(name, { throwIfNoEntry: false })?.isDirectory() === true;
}

/** Reads the files and converts them. Throws `UsageError` if that is impossible. */
export function readAndImport<T>(
  convert: (files: readonly InputFile[], options: ImportOptions) => T,
  files: readonly InputFile[],
  options: Omit<ImportOptions, 'decode'>,
): T {
  try {
    return convert(files, { decode: (bytes) => decodeAnyText(bytes).text, ...options });
  } catch (error) {
    if (error instanceof DiskCommasError)
      throw new UsageError(
        `${error.message} Import the file with '--disk-commas list' or '--disk-commas decimal'. Or write + between disks, and a point in decimals.`,
      );
    if (error instanceof ImportError) throw new UsageError(error.message);
    throw error;
  }
}

/** A design read from a file, with its findings. */
export interface LoadedDesign {
  readonly design: Design;
  readonly findings: readonly Finding[];
  readonly files: readonly FileDiagnostics[];
}

/** The files of a design: the one named and those it includes, as read. */
export interface GatheredSources extends DesignFiles {
  /** In the order of the documents. */
  readonly sources: readonly SourceFile[];
}

/**
 * Reads the files that a file includes. A file that cannot be read becomes a finding. Paths are relative to the
 * including file.
 */
export function gatherSources(
  source: SourceFile,
  readIncluded: (file: string) => SourceFile = readPart,
): GatheredSources {
  const read = new Map<string, { readonly source: SourceFile; readonly document: Document }>();
  const keep = (one: SourceFile): Document => {
    const known = read.get(one.name) ?? { source: one, document: createDocument(one.name, one.text) };
    read.set(one.name, known);
    return known.document;
  };
  const gathered = collectDesignFiles(keep(source), (path, from) => {
    const name = includedFile(path, from.file);
    const known = read.get(name);
    if (known) return known;
    try {
      return { document: keep(readIncluded(name)) };
    } catch (error) {
      if (error instanceof UsageError) return { missing: error.message };
      throw error;
    }
  });
  return { ...gathered, sources: gathered.documents.flatMap(({ file }) => read.get(file)?.source ?? []) };
}

type FoundDesign = Pick<LoadedDesign, 'design' | 'findings'>;

function readAndCheck(
  source: SourceFile,
  check: (design: Design) => readonly Finding[],
  reader = createDesignReader(),
): FoundDesign {
  const { documents, findings: gathering } = gatherSources(source);
  const design = reader.read(documents);
  const [first] = documents;
  const findings = [
    ...(first && isEmpty(first) ? [missingCluster(first, 'This file declares nothing')] : []),
    ...gathering,
    ...check(design),
  ];
  return { design, findings };
}

/** Reads and checks the design in a file, with the files it includes. */
export function checkSource(source: SourceFile): LoadedDesign {
  const found = readAndCheck(source, checkDesign);
  return { ...found, files: diagnosticsOf(found.design.documents, found.findings) };
}

/**
 * Reads the design in a file to simulate it, with the files it includes. `errors` prevent a simulation; the other
 * checks are skipped.
 */
export function readToRun(
  source: SourceFile,
  reader?: DesignReader,
): { readonly design: Design; readonly errors: readonly Diagnostic[] } {
  const found = readAndCheck(source, blockingFindings, reader);
  return { design: found.design, errors: errorsBeforeRun(found) };
}

/** Returns the errors of the first binary file among these; undefined if all are text. */
export function binaryErrors(sources: readonly SourceFile[]): readonly Diagnostic[] | undefined {
  const binary = sources.find(({ text }) => isBinary(text));
  return binary && readToRun(binary).errors;
}

/** Whether a document is empty. One that only lacks a cluster may be part of a design. */
function isEmpty({ declarations }: Document): boolean {
  return declarations.every(({ blocks, problems }) => blocks.length === 0 && problems.length === 0);
}

/** Creates the finding language/missing-attribute at line 0, for a design without a `cluster` block. */
function missingCluster(document: Document, what: string): Finding {
  const { declaration } = document.spotAt({ line: 0, character: 0 });
  return {
    code: 'language/missing-attribute',
    severity: 'error',
    message: `${what}: a design needs a cluster block, such as cluster "NAME" { version = "2022" }.`,
    place: { declaration, span: { start: 0, end: 0 } },
    related: [],
    fixes: [],
  };
}

/** Returns the errors that prevent a simulation: `language` errors, and a missing `cluster` block. */
export function errorsBeforeRun({ design, findings }: FoundDesign): readonly Diagnostic[] {
  const { cluster, documents } = design;
  const [first] = documents;
  const isPart = cluster.settings === undefined && first?.declarations.some(({ blocks }) => blocks.length > 0);
  const errors = [
    ...(first && isPart ? [missingCluster(first, 'This file is only a part of a design')] : []),
    ...findings.filter(({ code }) => blocksSimulation(code)),
  ];
  return diagnosticsWithFiles(design, errors);
}

/** Converts findings to diagnostics, each with the name of its file. */
export function diagnosticsWithFiles({ documents }: Design, findings: readonly Finding[]): readonly Diagnostic[] {
  return diagnosticsOf(documents, findings).flatMap(({ file, diagnostics }) =>
    diagnostics.map((diagnostic) => ({ file, ...diagnostic })),
  );
}
