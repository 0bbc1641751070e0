/** Reads the user's setting `hacluster.rules`, which changes the severities of findings. */

import { DidChangeConfigurationNotification, type ClientCapabilities, type Connection } from 'vscode-languageserver';
import { blocksSimulation, isFindingCode, nearestCode } from '../../checks/codes';
import type { SeveritySetting } from '../../checks/suppressions';
import { isRecord } from '../../protocol/parse';
import { stackTraceOf } from '../errors';

/**
 * The severities in the user settings. They can differ between the folders of a workspace, so they are read for each
 * file.
 */
export interface UserSettings {
  /** Returns the setting for a file as last read, or an empty one. Files with equal settings share one object. */
  of(uri: string): UserSeverities;
  /** Resolves when the setting for a file has been read; undefined if it has been already. */
  ready(uri: string): Promise<void> | undefined;
  /** Deletes the setting of a file. */
  forget(uri: string): void;
  /** Calls the listener when the setting of any file has changed. */
  onDidChange(listener: () => void): void;
  /** Asks the client to report changes, if it supports this. Call it once the client is ready. */
  begin(): void;
}

interface Entry {
  rules: UserSeverities;
  /** The request in progress, if any. */
  reading: Promise<void> | undefined;
}

const none: UserSeverities = new Map();

/** Reads the settings from the client. Invalid entries are logged once. */
export function clientSettings(connection: Connection, client: () => ClientCapabilities): UserSettings {
  const entries = new Map<string, Entry>();
  const known = new Map<string, UserSeverities>();
  const said = new Set<string>();
  const listeners: (() => void)[] = [];

  const rulesOf = (value: unknown): UserSeverities => {
    const { rules, problems } = readSetting(value);
    for (const problem of problems.filter((one) => !said.has(one))) {
      said.add(problem);
      connection.console.warn(`Setting ${settingName}: ${problem}`);
    }
    if (rules.size === 0) return none;
    const name = JSON.stringify([...rules].sort());
    const same = known.get(name) ?? rules;
    known.set(name, same);
    return same;
  };
  const ask = async (uri: string): Promise<UserSeverities | undefined> => {
    try {
      return rulesOf(await connection.workspace.getConfiguration({ scopeUri: uri, section: settingName }));
    } catch (error) {
      connection.console.error(`Reading the setting ${settingName} for ${uri}: ${stackTraceOf(error)}`);
      return undefined;
    }
  };
  /** If the setting is read twice, the later request wins. */
  const read = (uri: string, entry: Entry): Promise<void> => {
    const reading: Promise<void> = ask(uri).then(async (rules) => {
      if (entry.reading !== reading) return entry.reading;
      entry.reading = undefined;
      entry.rules = rules ?? entry.rules;
    });
    entry.reading = reading;
    return reading;
  };

  connection.onDidChangeConfiguration(() => {
    void Promise.all([...entries].map(([uri, entry]) => read(uri, entry))).then(() => {
      for (const listener of listeners) listener();
    });
  });

  return {
    of: (uri) => entries.get(uri)?.rules ?? none,
    ready: (uri) => {
      if (client().workspace?.configuration !== true) return undefined;
      const entry = entries.get(uri);
      if (entry) return entry.reading;
      const fresh: Entry = { rules: none, reading: undefined };
      entries.set(uri, fresh);
      return read(uri, fresh);
    },
    forget: (uri) => void entries.delete(uri),
    onDidChange: (listener) => {
      listeners.push(listener);
    },
    begin: () => {
      if (client().workspace?.didChangeConfiguration?.dynamicRegistration !== true) return;
      const registration = connection.client.register(DidChangeConfigurationNotification.type, {
        section: settingName,
      });
      registration.catch((error: unknown) => {
        connection.console.error(`Following the setting ${settingName}: ${stackTraceOf(error)}`);
      });
    },
  };
}

/** The severities in the user's settings. They only apply in the editor. */
export type UserSeverities = ReadonlyMap<string, SeveritySetting>;

/** Name of the setting. */
export const settingName = 'hacluster.rules';

/** The result of reading the setting, with messages for the log about invalid entries. */
interface ReadSetting {
  readonly rules: UserSeverities;
  readonly problems: readonly string[];
}

const settings: Readonly<Record<SeveritySetting, true>> = {
  off: true,
  error: true,
  warning: true,
  info: true,
  hint: true,
};

function isSetting(value: unknown): value is SeveritySetting {
  return typeof value === 'string' && Object.hasOwn(settings, value);
}

function problemOf(code: string, setting: unknown): string | undefined {
  if (!isFindingCode(code)) {
    const meant = nearestCode(code);
    return `no rule has the code ${code}.${meant === undefined ? '' : ` Did you mean ${meant}?`}`;
  }
  if (blocksSimulation(code)) return `${code} is always an error: its severity cannot be changed.`;
  if (isSetting(setting)) return undefined;
  return `${code} is set to ${JSON.stringify(setting)}; use one of ${Object.keys(settings).join(', ')}.`;
}

/** Reads the setting, which must be an object with codes and severities. Invalid entries are ignored. */
function readSetting(value: unknown): ReadSetting {
  if (value === undefined || value === null) return { rules: new Map(), problems: [] };
  if (!isRecord(value) || Array.isArray(value)) {
    return { rules: new Map(), problems: ['it must be an object of rule codes and severities.'] };
  }
  const rules = new Map<string, SeveritySetting>();
  const problems: string[] = [];
  for (const [code, setting] of Object.entries(value)) {
    const problem = problemOf(code, setting);
    if (problem !== undefined) problems.push(problem);
    else if (isSetting(setting)) rules.set(code, setting);
  }
  return { rules, problems };
}
