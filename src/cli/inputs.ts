import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { ImportError } from '../interchange/import';
import type { ImportOptions, InputFile } from '../interchange/import';
import { decode, reasonOf } from '../server/files/text';
import { Unusable } from './call';
import { importable, standardInput } from './files';
import { readBytes } from './read';

const megabyte = 1024 ** 2;

/** Most that is read: an export of 8,000 virtual machines takes about 40 MB. */
const limits = { fileBytes: 64 * megabyte, totalBytes: 256 * megabyte, files: 10_000, folders: 8 } as const;

/** The files that a path stands for: itself, or those in a folder and its subfolders. */
export function designFilesIn(name: string, depth = 0): readonly string[] {
  if (!statSync(name).isDirectory()) return [name];
  if (depth > limits.folders) return [];
  return readdirSync(name, { withFileTypes: true })
    .filter(
      (entry) =>
        !entry.name.startsWith('.') && (entry.isDirectory() || (entry.isFile() && importable.test(entry.name))),
    )
    .map((entry) => path.join(name, entry.name))
    .sort()
    .flatMap((inner) => designFilesIn(inner, depth + 1));
}

/** Reads the files that an import is made from. Throws `Unusable`. */
export function readInputs(names: readonly string[], stdin: Uint8Array): readonly InputFile[] {
  let total = 0;
  const read = (name: string): InputFile => {
    const isInput = name === standardInput;
    const tooLarge = `cannot import ${name}: it is larger than ${limits.fileBytes / megabyte} MB. Export fewer virtual machines at a time.`;
    if (!isInput && statSync(name).size > limits.fileBytes) throw new Unusable(tooLarge);
    const bytes = isInput ? stdin : readBytes(name, true, limits.fileBytes);
    total += bytes.length;
    if (bytes.length > limits.fileBytes) throw new Unusable(tooLarge);
    if (total > limits.totalBytes)
      throw new Unusable(
        `cannot import: the files have more than ${limits.totalBytes / megabyte} MB. Name only those of one cluster.`,
      );
    return { name: isInput ? 'standard input' : path.basename(name), bytes };
  };
  return names.flatMap((name) => {
    try {
      const files = name === standardInput ? [name] : designFilesIn(name);
      if (files.length > limits.files)
        throw new Unusable(`cannot import ${name}: it has more than ${limits.files} files.`);
      if (files.length === 0)
        throw new Unusable(`cannot import ${name}: the folder has no .json, .xml, .csv, .xlsx or .zip file.`);
      return files.map(read);
    } catch (error) {
      if (error instanceof Unusable) throw error;
      throw new Unusable(`cannot read ${name}: ${reasonOf(error)}.`);
    }
  });
}

/** Whether a name on the command line stands for files to import and not for a design. */
export function isInput(name: string): boolean {
  return importable.test(name) || statSync(name, { throwIfNoEntry: false })?.isDirectory() === true;
}

function textOf(bytes: Uint8Array): string {
  const decoded = decode(bytes, limits.totalBytes);
  if ('refused' in decoded) throw new ImportError(decoded.refused);
  return decoded.text;
}

/** Reads the files and converts them. Throws `Unusable` if that is impossible. */
export function importing<T>(
  convert: (files: readonly InputFile[], options: ImportOptions) => T,
  files: readonly InputFile[],
  options: Omit<ImportOptions, 'decode'>,
): T {
  try {
    return convert(files, { decode: textOf, ...options });
  } catch (error) {
    if (error instanceof ImportError) throw new Unusable(error.message);
    throw error;
  }
}
