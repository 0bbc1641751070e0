/** The requests with which the server reads files through the extension, and edits as the extension receives them. */

import { NotificationType, RequestType } from 'vscode-jsonrpc';

/**
 * `hacluster/readFile` (server to extension): the text of a file that is not an open design, with its unsaved changes,
 * or the reason why it cannot be read.
 */
export interface ReadFileParams {
  readonly uri: string;
}
export type ReadFileResult = { readonly text: string } | { readonly missing: string };

/** A file that is not a design has changed in the editor, or has been saved or closed. */
export interface UnsavedFileParams {
  readonly uri: string;
  readonly isUnsaved: boolean;
}

/** `hacluster/findFiles` (server to extension): the URIs of the designs in folders of the workspace. */
export interface FindFilesParams {
  readonly folders: readonly string[];
  /** Maximum number of files. */
  readonly maxFiles: number;
}
export type FindFilesResult = readonly string[];

/** Pattern for designs in a folder and its subfolders. */
export const designPattern = '**/*.hacluster';

/** Edits for one file in one version. The version is null if no editor has the file open. */
export interface PlannedFile {
  readonly uri: string;
  readonly version: number | null;
  readonly edits: readonly { readonly range: WireRange; readonly newText: string }[];
}

/** Says why edits are not made that were planned for another version. */
export const outdatedText = 'The design has changed. Try again.';

/** A range in a message. Lines and characters count from 0. */
export interface WireRange {
  readonly start: { readonly line: number; readonly character: number };
  readonly end: { readonly line: number; readonly character: number };
}

/** The server asks the extension for the text of a file. */
export const readFileRequest = new RequestType<ReadFileParams, ReadFileResult, void>('hacluster/readFile');

/** The server asks the extension for the designs in the workspace. */
export const findFilesRequest = new RequestType<FindFilesParams, FindFilesResult, void>('hacluster/findFiles');

/** The extension tells the server which files to request from it, because their text differs from that on disk. */
export const unsavedFileNotification = new NotificationType<UnsavedFileParams>('hacluster/unsavedFile');
