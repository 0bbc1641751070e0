/** Logs internal errors of the language server, and keeps them from ending it. */

import { ErrorCodes, ResponseError } from 'vscode-languageserver';

/** Receives the internal errors of the server. */
export interface Log {
  error(message: string): void;
}

/** Formats an error for the log. */
export function stackTraceOf(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}

/** Describes what a handler works on, for the log. */
type ErrorSubject<P> = (params: P) => string;

/** Wraps request handlers. Their errors are written to the log, so that further requests still work. */
export interface ErrorBoundary<P> {
  /** For features of the editor. If an error occurs, they return `fallback` instead of showing it. */
  orElse<Q extends P, R>(what: string, fallback: R, handle: (params: Q) => R | Promise<R>): (params: Q) => Promise<R>;
  /** For requests whose errors the caller shows. */
  orFail<Q extends P, R>(what: string, handle: (params: Q) => R | Promise<R>): (params: Q) => Promise<R>;
}

/** Creates the wrapper for a server. */
export function createBoundary<P>(log: Log, subject: ErrorSubject<P>): ErrorBoundary<P> {
  const report = (what: string, params: P, error: unknown): void => {
    log.error(`${what} for ${subject(params)}: ${stackTraceOf(error)}`);
  };
  return {
    orElse: (what, fallback, handle) => async (params) => {
      try {
        return await handle(params);
      } catch (error) {
        report(what, params, error);
        return fallback;
      }
    },
    orFail: (what, handle) => async (params) => {
      try {
        return await handle(params);
      } catch (error) {
        report(what, params, error);
        throw new ResponseError(ErrorCodes.InternalError, error instanceof Error ? error.message : String(error));
      }
    },
  };
}
