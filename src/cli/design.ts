import { checkDesign, checkMeaning } from '../checks/check';
import { blocksSimulation } from '../checks/codes';
import { diagnosticsOf } from '../interchange/diagnostics';
import type { Diagnostic, FileDiagnostics } from '../interchange/diagnostics';
import { createDocument } from '../language/document';
import type { Document } from '../language/document';
import { isBinary } from '../language/file-problems';
import type { Finding } from '../language/finding';
import { createDesignReader } from '../model/design';
import type { Design, DesignReader } from '../model/design';
import { gather } from '../model/includes';
import type { Gathered } from '../model/includes';
import { Unusable } from './call';
import { includedFile, isLegacy, readPart } from './files';
import type { SourceFile } from './files';

/** A design read from a file, with everything found in it. */
export interface LoadedDesign {
  readonly design: Design;
  readonly findings: readonly Finding[];
  readonly files: readonly FileDiagnostics[];
}

/** The files of a design: the one named and those it includes, as read. */
export interface GatheredSources extends Gathered {
  /** In the order of the documents. */
  readonly sources: readonly SourceFile[];
}

/** Reads what a file includes. A part that cannot be read is a finding; paths count from the file that includes. */
export function gatherSources(source: SourceFile): GatheredSources {
  const read = new Map<string, { readonly source: SourceFile; readonly document: Document }>();
  const keep = (one: SourceFile): Document => {
    const known = read.get(one.name) ?? { source: one, document: createDocument(one.name, one.text, isLegacy(one)) };
    read.set(one.name, known);
    return known.document;
  };
  const gathered = gather(keep(source), (path, from) => {
    const name = includedFile(path, from.file);
    const known = read.get(name);
    if (known) return known;
    try {
      return { document: keep(readPart(name)) };
    } catch (error) {
      if (error instanceof Unusable) return { missing: error.message };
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

/** Reads the design in a file to simulate it, with the files it includes. `errors` prevent that; other findings are not looked for. */
export function readToRun(
  source: SourceFile,
  reader?: DesignReader,
): { readonly design: Design; readonly errors: readonly Diagnostic[] } {
  const found = readAndCheck(source, checkMeaning, reader);
  return { design: found.design, errors: errorsBeforeRun(found) };
}

/** Returns what is wrong with the first of these files that is not text; undefined if all of them are. */
export function binaryErrors(sources: readonly SourceFile[]): readonly Diagnostic[] | undefined {
  const binary = sources.find(({ text }) => isBinary(text));
  return binary && readToRun(binary).errors;
}

/** Whether a document says nothing at all. One that only lacks a cluster may be part of a design. */
function isEmpty({ declarations }: Document): boolean {
  return declarations.every(({ blocks, problems }) => blocks.length === 0 && problems.length === 0);
}

/** language/missing-attribute, at line 0. */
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

/**
 * What keeps a design from being simulated: `language` errors, which leave it unclear what is meant, and a `cluster` that
 * is not there.
 */
export function errorsBeforeRun({ design, findings }: FoundDesign): readonly Diagnostic[] {
  const { cluster, documents } = design;
  const [first] = documents;
  const isPart = cluster.settings === undefined && first?.declarations.some(({ blocks }) => blocks.length > 0);
  const errors = [
    ...(first && isPart ? [missingCluster(first, 'This file is only a part of a design')] : []),
    ...findings.filter(({ code }) => blocksSimulation(code)),
  ];
  return diagnosticsOf(documents, errors).flatMap(({ file, diagnostics }) =>
    diagnostics.map((diagnostic) => ({ file, ...diagnostic })),
  );
}
