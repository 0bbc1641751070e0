/** How the extension starts the language server. Each feature declares its requests in its own file of this folder. */

/** Options that the extension sends when the server starts (`initializationOptions`). */
export interface ServerOptions {
  /**
   * The client supports our own requests. It answers `readFile` and `findFiles`, and handles `designChanged`.
   */
  readonly knowsMethods?: boolean;
  /**
   * URI of the folder with the documentation of the rules, without a trailing slash. Used to turn the codes of findings
   * into links.
   */
  readonly rulePages?: string;
}

/** Language id and debug type of designs. */
export const languageId = 'hacluster';
