/**
 * The input and output of a command as plain data: its parsed arguments (a call), and what it prints and writes (an
 * outcome).
 */

import type { NewStorageKind } from '../interchange/import/new-storage';
import type { FaultKind } from '../model/kinds';
import type { ViewName } from '../diagram/diagram';
import type { Printout } from '../presentation/printout';
import type { DiskCommas } from '../util/disk-commas';
import { escapedJson, escapeControls } from './output';

/** A call of `hacluster check`. In all calls, a file is a path, or `-` for standard input. */
export interface CheckCall {
  readonly command: 'check';
  readonly files: readonly string[];
  readonly format: 'text' | 'json' | 'sarif';
  /** A check with more warnings than this ends with exit status 1; undefined: no limit. */
  readonly maxWarnings: number | undefined;
  /** Lists the hints about the way of writing, which are otherwise only counted. */
  readonly verbose?: boolean | undefined;
}

export interface FixCall {
  readonly command: 'fix';
  readonly file: string;
  readonly format: 'text' | 'json';
  /** Code of the findings that are fixed; undefined: all. */
  readonly rule: string | undefined;
  /** The title of the only fix to apply. */
  readonly apply?: string | undefined;
  readonly write: boolean;
  /** Lists the fixes for the way of writing, which are otherwise only counted. */
  readonly verbose?: boolean | undefined;
}

export interface FormatCall {
  readonly command: 'format';
  readonly files: readonly string[];
  readonly format: 'text' | 'json';
  readonly mode: 'print' | 'check' | 'write';
  readonly output: string | undefined;
}

export interface RemedyOptions {
  /** Whether a pipe and JSON get the remedies too. */
  readonly remedies?: boolean | undefined;
  /** The title of the remedy whose change is printed instead of the answer. */
  readonly apply?: string | undefined;
  readonly write?: boolean | undefined;
}

export interface SimulateCall extends RemedyOptions {
  readonly command: 'simulate';
  readonly file: string;
  readonly format: 'text' | 'json' | 'html';
  readonly output: string | undefined;
  readonly scenario: string | undefined;
  /** Actions with their times: `0s fail node HostA`. */
  readonly at: readonly string[];
  /** Simulated time in ms. */
  readonly until: number | undefined;
}

export interface TestCall {
  readonly command: 'test';
  readonly files: readonly string[];
  readonly format: 'text' | 'json' | 'junit';
  /** Whether it also fails if there is nothing to judge, or something about a real cluster is unknown. */
  readonly strict?: boolean | undefined;
}

export interface VerifyCall extends RemedyOptions {
  readonly command: 'verify';
  readonly files: readonly string[];
  /** The design of a collected cluster. */
  readonly design?: string | undefined;
  readonly format: 'text' | 'json';
  /** Maximum number of faults in a combination; undefined: `tolerates` of the design. */
  readonly failures: number | undefined;
  /** Undefined: nodes, and `must_survive` of the design. */
  readonly kinds: readonly FaultKind[] | undefined;
  /** Whether faults happen one after another and not at the same time. */
  readonly ordered: boolean;
  /** Whether planned moves are tested too. */
  readonly moves: boolean;
  /** Whether it also fails if there is nothing to judge, or something about a real cluster is unknown. */
  readonly strict?: boolean | undefined;
}

/** The default of the chat tool `verify`. The command line does not offer it. */
export interface OverviewCall extends RemedyOptions {
  readonly command: 'overview';
  readonly file: string;
}

export interface TargetsCall extends RemedyOptions {
  readonly command: 'targets';
  readonly files: readonly string[];
  readonly format: 'text' | 'json';
}

export interface CutSetsCall {
  readonly command: 'cutsets';
  readonly file: string;
  readonly format: 'text' | 'json';
  /** The element that becomes unavailable: a name, optionally after its kind (`group VM2`). By default all services. */
  readonly of?: string;
  /** Maximum number of faults in a combination. */
  readonly order: number;
  readonly kinds: readonly FaultKind[];
}

export interface AvailabilityCall {
  readonly command: 'availability';
  readonly file: string;
  readonly format: 'text' | 'json';
  readonly kinds: readonly FaultKind[];
}

export interface GraphCall {
  readonly command: 'graph';
  readonly file: string;
  /** Undefined: neither `--format` nor the name of the output file chooses one. */
  readonly format: 'json' | 'svg' | 'png' | 'mermaid' | 'dot' | undefined;
  readonly view: ViewName | 'impact';
  /** Width of an image in px. */
  readonly width: number;
  /** Whether an image has a card for each element, so that nothing is merged. */
  readonly cards: boolean;
  /** Name of the application or role whose dependencies are drawn alone. */
  readonly show: string | undefined;
  /** Actions after which the diagram is drawn. */
  readonly after: readonly string[];
  readonly output: string | undefined;
}

export interface CapacityCall {
  readonly command: 'capacity';
  readonly file: string;
  readonly format: 'text' | 'json' | 'design';
  /** The title of the purchase whose change is printed instead of the answer. */
  readonly apply?: string | undefined;
  /** Whether `apply` or `design` changes the files. */
  readonly write: boolean | undefined;
  /** The file that `design` writes instead of printing the text. */
  readonly output: string | undefined;
  /** Whether to compare nodes of usual sizes. */
  readonly alternatives: boolean;
  /** Hosts that may fail at once; undefined: as many as the design tolerates, at least one. */
  readonly failures: number | undefined;
  /** Undefined: nodes, and the sites and racks that the design survives today. */
  readonly kinds: readonly FaultKind[] | undefined;
  /** Bytes; undefined: the most common size in the design. */
  readonly vmMemory: number | undefined;
  readonly vmProcessors: number | undefined;
  /** Bytes; undefined: that of the largest host. */
  readonly hostMemory: number | undefined;
  readonly hostProcessors: number | undefined;
  /** With these, the nodes are planned as new hardware. */
  readonly hostCores: number | undefined;
  /** Virtual processors for each core. */
  readonly perCore: number | undefined;
  /** Bytes; undefined: as in the design. */
  readonly hostReserve: number | undefined;
  /** Per cent. */
  readonly growth: number | undefined;
  /** Per cent. */
  readonly freeSpace: number | undefined;
  /** A host and the memory that it would have, bytes. */
  readonly replace: { readonly host: string; readonly memory: number } | undefined;
}
export interface MaintenanceCall extends RemedyOptions {
  readonly command: 'maintenance';
  readonly file: string;
  readonly format: 'text' | 'json' | 'scenario' | 'powershell' | 'html' | 'markdown';
  /** The elements to take out of service, as the user has written them; undefined: all nodes. */
  readonly of?: readonly string[];
  /** The time that each is off, ms. */
  readonly for?: number;
  /** Names of hosts; undefined: all, in the order of the design or the suggested one. */
  readonly order: readonly string[] | undefined;
  /** Installing updates and restarting one host, ms; undefined: as in the design. */
  readonly updateTime: number | undefined;
  readonly moveFirst?: boolean;
  readonly output: string | undefined;
}

export interface ImportCall {
  readonly command: 'import';
  /** Files and folders that PowerShell or an inventory tool has written. */
  readonly files: readonly string[];
  readonly format: 'text' | 'json';
  /** The clusters to import if the input has several. */
  readonly cluster: readonly string[];
  readonly storage?: NewStorageKind | undefined;
  /** New hosts in place of those in the input; undefined: the hosts stay. Memory in bytes. */
  readonly hosts:
    | {
        readonly count: number;
        readonly memory: number | undefined;
        readonly processors: number | undefined;
        readonly reserve?: number | undefined;
      }
    | undefined;
  /** Patterns for the names of virtual machines to leave out. */
  readonly exclude?: readonly string[] | undefined;
  readonly diskCommas?: DiskCommas;
  readonly tierColumn?: string;
  readonly applicationColumn?: string;
  /** The design to update. `all` also selects removals and smaller sizes. */
  readonly into?: string;
  /** The files of the earlier inventory, which show the user's edits in that design. */
  readonly since?: readonly string[];
  readonly write?: boolean;
  readonly all?: boolean;
  readonly output: string | undefined;
}

export interface ExportCall {
  readonly command: 'export';
  /** Per cent, for the capacity in a report. */
  readonly growth: number | undefined;
  readonly file: string;
  readonly to: 'json' | 'powershell' | 'markdown' | 'html' | 'runbook' | 'csv';
  readonly output: string | undefined;
}

export interface CompareCall {
  readonly command: 'compare';
  /** Two names: of designs, or of files and folders that `import` reads. */
  readonly files: readonly string[];
  readonly format: 'text' | 'json' | 'powershell';
  /** The cluster to compare if an import has several. */
  readonly cluster: string | undefined;
  readonly output: string | undefined;
}

/** A call of `compare --against`. */
export interface ReviewCall {
  readonly command: 'compare';
  /** A revision of git. */
  readonly against: string;
  /** Files and folders. */
  readonly files: readonly string[];
  readonly format: 'text' | 'json' | 'markdown';
  readonly output: string | undefined;
}

export interface SchemaCall {
  readonly command: 'schema';
  readonly format: 'text' | 'json';
}

export interface ExplainCall {
  readonly command: 'explain';
  readonly code: string;
}

export interface NewCall {
  readonly command: 'new';
  readonly output: string;
  /** The name of an example; undefined: a small cluster. */
  readonly example: string | undefined;
}

export type Call =
  | NewCall
  | ExplainCall
  | SchemaCall
  | CheckCall
  | FixCall
  | FormatCall
  | SimulateCall
  | TestCall
  | OverviewCall
  | VerifyCall
  | TargetsCall
  | CutSetsCall
  | AvailabilityCall
  | CapacityCall
  | MaintenanceCall
  | GraphCall
  | ImportCall
  | ExportCall
  | CompareCall
  | ReviewCall;

/** Exit statuses: success, problems found, invalid arguments or unreadable file. */
export const exitStatuses = { success: 0, problemsFound: 1, usageError: 2 } as const;

/** A file and its new content. */
export interface NewContent {
  readonly file: string;
  readonly bytes: Uint8Array;
  /** Whether the content is a change of the file's own text, as with `--write`. No copy is kept then. */
  readonly isEdit?: true;
}

/** The result of a command: what it prints, the files to write, and its exit status. */
export interface CommandOutcome {
  readonly status: number;
  /** A string is data, such as JSON or a script, and is never wrapped or colored. */
  readonly stdout: string | Printout;
  /** Whether standard output is the content of a file. Its control characters are then only replaced on a terminal. */
  readonly isFileText?: true;
  /** A string has a message on each line. */
  readonly stderr: string | Printout;
  /** Written by the caller of the command, before anything is printed. */
  readonly writes?: readonly NewContent[];
  /** Whether standard output names the files that are written. */
  readonly namesWrites?: boolean;
  /** The file of `-o`, which gets `stdout`. */
  readonly outputFile?: string | undefined;
}

/** An outcome whose texts are laid out. */
export interface CommandOutput extends Pick<CommandOutcome, 'status' | 'writes'> {
  readonly stdout: string;
  readonly stderr: string;
  /** The files as they were read. Nothing is written if one of them has changed. */
  readonly originals?: ReadonlyMap<string, Uint8Array>;
}

/** Returns the messages for standard error as parts. */
export function asPrintout(messages: string | Printout): Printout {
  if (typeof messages !== 'string') return messages;
  return messages === '' ? [] : [messages.replace(/\n$/, '')];
}

/** Receives the progress of a command, for example `Moves: 12 of 80`. */
export type OnProgress = (message: string) => void;

/** Receives text for standard output before the command has ended. */
export type Print = (text: string) => void;

/** Returns the outcome of a command that prints `stdout` and either succeeds or has found problems. */
export function printedOutcome(stdout: string | Printout, isSuccess: boolean): CommandOutcome {
  return { status: isSuccess ? exitStatuses.success : exitStatuses.problemsFound, stdout, stderr: '' };
}

/** Formats a value as a JSON document. */
export function formatJson(value: unknown): string {
  return `${escapedJson(JSON.stringify(value))}\n`;
}

/** Thrown if a call or a file cannot be used. The message states the problem, its place and how to fix it; it is printed as one line. */
export class UsageError extends Error {}

/** Returns the outcome of a call that cannot be used: one line on standard error. */
export function usageErrorOutcome(message: string): CommandOutput {
  const line = escapeControls(message.replace(/\s*[\r\n]+\s*/g, ' ').trim());
  return { status: exitStatuses.usageError, stdout: '', stderr: `hacluster: ${line}\n` };
}

/** Returns the outcome of an unexpected error, in one line. */
export function internalErrorOutcome(error: unknown, what: string): CommandOutput {
  const message = error instanceof Error ? error.message : String(error);
  return usageErrorOutcome(`internal error in '${what}': ${message}. Please report it and attach the design.`);
}

/** Returns the files of a call, as the user wrote them. */
export function calledFiles(call: Call): readonly string[] {
  if ('files' in call) return call.files;
  return 'file' in call ? [call.file] : [];
}

/** Returns the command and its files, for messages. */
export function describeCall(call: Call): string {
  return escapeControls([call.command, ...calledFiles(call)].join(' '));
}

/** Whether the call reads standard input. */
export function readsStandardInput(call: Call): boolean {
  return calledFiles(call).includes('-');
}
