import { isCode, blocksSimulation, nearestCode } from '../../checks/codes';
import type { SeveritySetting } from '../../checks/shown/severities';
import { isRecord } from '../../protocol/parse';

/** The severities in the user's settings. They only apply in the editor. */
export type UserSeverities = ReadonlyMap<string, SeveritySetting>;

/** Name of the setting. */
export const settingName = 'hacluster.rules';

/** The result of reading the setting, with messages for the log about invalid entries. */
export interface ReadSetting {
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
  if (!isCode(code)) {
    const meant = nearestCode(code);
    return `no rule has the code ${code}.${meant === undefined ? '' : ` Did you mean ${meant}?`}`;
  }
  if (blocksSimulation(code)) return `${code} is always an error: its severity cannot be changed.`;
  if (isSetting(setting)) return undefined;
  return `${code} is set to ${JSON.stringify(setting)}; use one of ${Object.keys(settings).join(', ')}.`;
}

/** Reads the setting, which must be an object with codes and severities. Invalid entries are ignored. */
export function readSetting(value: unknown): ReadSetting {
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
