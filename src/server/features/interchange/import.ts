/** The review of an import: what the files contain, what is missing, and whether the hosts are enough. */
import {
  importBlocks,
  ImportError,
  writeImport,
  type ImportOptions,
  type InputFile,
  type NewHosts,
  type Remark,
} from '../../../interchange/import';
import { createDocument } from '../../../language/document';
import { isVersion, versions } from '../../../language/schema/version';
import { writeString } from '../../../language/tokens';
import { readDesign } from '../../../model/design';
import { reviewVerdict } from '../../../presentation/capacity/review';
import type {
  ChosenFile,
  HostChoice,
  ImportReview,
  ImportReviewParams,
  ImportReviewResult,
} from '../../../protocol/interchange';
import { runToEnd } from '../../../util/slices';

const gigabyte = 1024 ** 3;

/** The line of a comment about a subject, or of the block with its name. */
function lineAbout({ subject }: Remark, lines: readonly string[]): number | null {
  const comment = lines.findIndex((line) => line.trimStart().startsWith(`# ${subject}: `));
  const name = writeString(subject.split(/, | and /)[0] ?? '');
  const line =
    comment >= 0 ? comment : lines.findIndex((one) => /^\s*[a-z_]+ "/.test(one) && one.includes(` ${name} {`));
  return line < 0 ? null : line;
}

/** Remarks without advice on options of the command line: the page has fields for them. */
function remarksOf(report: readonly Remark[], text: string): ImportReview['remarks'] {
  const lines = text.split('\n');
  return report.flatMap((remark) => {
    const sentences = remark.text.split(/(?<=\.) (?=[A-Z])/).filter((sentence) => !sentence.includes(' --'));
    if (sentences.length === 0) return [];
    const line = remark.kind === 'missing' ? lineAbout(remark, lines) : null;
    return [{ kind: remark.kind, text: sentences.join(' '), line }];
  });
}

function newHosts({ count, memory, reserve, processors, first }: HostChoice): NewHosts {
  return {
    count,
    memory: memory > 0 ? memory * gigabyte : undefined,
    reserve: reserve === null ? undefined : reserve * gigabyte,
    processors: processors ?? undefined,
    first: first ?? undefined,
  };
}

/** Converts the files and says what was found, what is missing, and whether one host may fail. */
export function reviewImport({ files, choices }: ImportReviewParams): ImportReviewResult {
  try {
    const { name, version } = choices;
    const inputs = inputFiles(files);
    const hosts = choices.hosts ? newHosts(choices.hosts) : undefined;
    const planned = { name: name ?? undefined, version: version !== null && isVersion(version) ? version : undefined };
    const { imported, clusters, chosen } = importChosen(
      (one) => importBlocks(inputs, { decode: decodeText, cluster: one, hosts, planned }),
      choices.cluster,
    );
    const text = writeImport(imported);
    const { cluster } = readDesign([createDocument('', text)]);
    const counts: ImportReview['found'] = [
      { count: cluster.nodes.all.length, what: 'host' },
      { count: cluster.virtualMachines.all.length, what: 'virtual machine' },
      { count: cluster.disks.all.length, what: 'clustered disk' },
      { count: cluster.networks.all.length, what: 'network' },
    ].map(({ count, what }) => ({ count, what: count === 1 ? what : `${what}s` }));
    return {
      cluster: chosen ?? cluster.name,
      clusters,
      hostsInFiles: imported.hosts,
      name: cluster.name,
      version: cluster.version,
      versions,
      verdict: runToEnd(reviewVerdict(cluster)),
      found: counts,
      remarks: remarksOf(imported.report, text),
      text,
    };
  } catch (error) {
    return refusalOf(error);
  }
}

/** Decodes base64, also where there is no `Buffer`. */
function bytesOf(data: string): Uint8Array {
  const binary = atob(data);
  const bytes = new Uint8Array(binary.length);
  for (let index = 0; index < binary.length; index += 1) bytes[index] = binary.charCodeAt(index);
  return bytes;
}

export function inputFiles(files: readonly ChosenFile[]): readonly InputFile[] {
  return files.map(({ name, data }) => ({ name, bytes: bytesOf(data) }));
}

/** Bytes that are looked at to recognize UTF-16 without a byte order mark. */
const sampled = 1000;

function encodingOf(bytes: Uint8Array): string {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  const sample = bytes.subarray(0, sampled);
  const empty = sample.filter((byte, index) => index % 2 === 1 && byte === 0).length;
  return empty > sample.length / 4 ? 'utf-16le' : 'utf-8';
}

/** The text of a file that PowerShell, Excel or another program has written. Bytes that are not UTF-8 are read as Windows-1252. */
export function decodeText(bytes: Uint8Array): string {
  try {
    return new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes);
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    return new TextDecoder('windows-1252').decode(bytes);
  }
}

/** What was imported, and which cluster that is if the files have several. */
export interface ChosenImport<T> {
  readonly imported: T;
  readonly clusters: readonly string[];
  readonly chosen: string | undefined;
}

/** Imports one cluster: the first of `wanted` that the files have, or else their first one. */
export function importChosen<T>(
  convert: (cluster: ImportOptions['cluster']) => T,
  ...wanted: readonly (string | null)[]
): ChosenImport<T> {
  let clusters: readonly string[] = [];
  let chosen: string | undefined;
  const imported = convert((found) => {
    clusters = found;
    const known = wanted.flatMap((name) => found.find((one) => one.toLowerCase() === name?.toLowerCase()) ?? []);
    chosen = known[0] ?? found[0];
    return chosen;
  });
  return { imported, clusters, chosen };
}

/** Returns the message of an error that is about the files of the user; throws all others again. */
export function refusalOf(error: unknown): { readonly refused: string } {
  if (error instanceof ImportError) return { refused: error.message };
  throw error;
}
