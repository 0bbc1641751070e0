/** Validates the messages and the saved state of the diagram panel. Other parsers use its basic checks too. */

import type { CellAddress } from './grid';
import type { DiagramOptions, ViewName } from '../diagram/diagram';
import type { FromPanel, PanelCommand, SavedPanelState, PostedMessage } from './diagram-panel';
import type { FromEffectsBar } from './effects-bar';
import type { ElementTarget } from './element-menu';
import type { SessionAction } from './timeline';
import type { WireRange } from './files';

const views: readonly ViewName[] = ['overview', 'dependencies', 'storage', 'network'];
const panelCommands: readonly PanelCommand[] = [
  'newDesign',
  'addSwitches',
  'simulateFailover',
  'exportPicture',
  'saveRunbook',
  'showLog',
];
const sessionActions: readonly SessionAction[] = [
  'nextPhase',
  'previousPhase',
  'nextLayer',
  'previousLayer',
  'continue',
  'runAgain',
  'stop',
  'injectFault',
  'branchHere',
  'switchRun',
];

/** Checks whether a value is an object. */
export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

function oneOf<T extends string>(known: readonly T[], value: unknown): T | undefined {
  return known.find((one) => one === value);
}

/** Checks whether a value is a list of strings. */
export function isStringList(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every((one) => typeof one === 'string');
}

/** Checks whether a value is a non-negative integer, such as a line or a step. */
export function isPosition(value: unknown): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0;
}

/** A page of the manual, optionally with a heading. */
const manualPage = /^[a-z-]+\.md(?:#[a-z-]+)?$/;
const ruleCode = /^[a-z0-9-]+\/[a-z0-9-]+$/;

function isOptionalText(value: unknown): value is string | undefined {
  return value === undefined || typeof value === 'string';
}

function parseOptions(value: unknown): DiagramOptions | undefined {
  if (!isRecord(value)) return undefined;
  const { width, height, unfolded = [], search, selected, previewed, detailsWidth, show } = value;
  const view = oneOf(views, value['view']);
  const isSized = isPosition(width) && (height === undefined || isPosition(height));
  const isValid =
    view &&
    isSized &&
    isStringList(unfolded) &&
    isOptionalText(search) &&
    isOptionalText(selected) &&
    (previewed === undefined || isStringList(previewed)) &&
    (detailsWidth === undefined || isPosition(detailsWidth)) &&
    isOptionalText(show);
  return isValid ? { view, width, height, unfolded, search, selected, previewed, detailsWidth, show } : undefined;
}

function isRange(value: unknown): value is WireRange {
  const isPlace = (place: unknown): boolean =>
    isRecord(place) && isPosition(place['line']) && isPosition(place['character']);
  return isRecord(value) && isPlace(value['start']) && isPlace(value['end']);
}

/** Validates a message from the bar at the foot of a page; undefined if it is invalid. */
export function parseFromEffectsBar({ type, button }: Readonly<Record<string, unknown>>): FromEffectsBar | undefined {
  const known = oneOf(['details', 'undo', 'close'], button);
  return type === 'effectsBar' && known ? { type, button: known } : undefined;
}

/** Validates a message from the panel; undefined if it is invalid. */
export function parseFromPanel(value: unknown): FromPanel | undefined {
  if (!isRecord(value)) return undefined;
  const { type, id, uri, title, action } = value;
  switch (type) {
    case 'ready':
    case 'wholeWindow':
    case 'restoreWindow':
    case 'copyPicture':
    case 'copied':
    case 'notCopied':
    case 'retry':
    case 'result':
    case 'recovery':
    case 'recover':
    case 'report':
    case 'addScenario':
      return { type };
    case 'remedies':
      return { type, isIdle: value['isIdle'] === true };
    case 'effectsBar':
      return parseFromEffectsBar(value);
    case 'options': {
      const options = parseOptions(value['options']);
      return options && { type, options };
    }
    case 'select':
      return id === null || typeof id === 'string' ? { type, id } : undefined;
    case 'dropOnDisk': {
      const { disk, from, node } = value;
      if (!isStringList(from) || (node !== undefined && typeof node !== 'string')) return undefined;
      return typeof id === 'string' && typeof disk === 'string' ? { type, id, disk, from, node } : undefined;
    }
    case 'drop': {
      const { node } = value;
      return typeof id === 'string' && typeof node === 'string' ? { type, id, node } : undefined;
    }
    case 'rename':
    case 'delete': {
      const { others } = value;
      return typeof id === 'string' && isStringList(others) ? { type, id, others } : undefined;
    }
    case 'reveal':
    case 'why':
    case 'fail':
      return typeof id === 'string' ? { type, id } : undefined;
    case 'simulate':
      return typeof action === 'string' ? { type, action } : undefined;
    case 'stepThrough': {
      const { actions } = value;
      return isStringList(actions) && actions.length > 0 ? { type, actions } : undefined;
    }
    case 'fix': {
      const { range } = value;
      const isValid = typeof uri === 'string' && isRange(range) && typeof title === 'string';
      return isValid ? { type, uri, range, title } : undefined;
    }
    case 'rule': {
      const { code } = value;
      return typeof code === 'string' && ruleCode.test(code) ? { type, code } : undefined;
    }
    case 'manual': {
      const { page } = value;
      return typeof page === 'string' && manualPage.test(page) ? { type, page } : undefined;
    }
    case 'problem':
      return typeof value['message'] === 'string' ? { type, message: value['message'] } : undefined;
    case 'changeAction': {
      const { time } = value;
      return typeof id === 'string' && (time === null || typeof time === 'string') ? { type, id, time } : undefined;
    }
    case 'goToStep': {
      const { step, isWaiting } = value;
      return isPosition(step) ? { type, step, ...(isWaiting === true && { isWaiting }) } : undefined;
    }
    case 'event':
      return isPosition(value['step']) ? { type, step: value['step'] } : undefined;
    case 'events': {
      const { words, first, count } = value;
      const isValid = typeof words === 'string' && isPosition(first) && isPosition(count);
      return isValid ? { type, words, first, count } : undefined;
    }
    case 'session': {
      const known = oneOf(sessionActions, action);
      return known && { type, action: known };
    }
    case 'applyRemedy':
    case 'showRemedy':
    case 'pointAtRemedy':
      return typeof title === 'string' ? { type, title } : undefined;
    case 'place':
      return typeof uri === 'string' && isPosition(value['line']) ? { type, uri, line: value['line'] } : undefined;
    case 'command': {
      const command = oneOf(panelCommands, value['command']);
      return command && { type, command };
    }
    case 'png': {
      const { bytes } = value;
      return bytes === null || bytes instanceof Uint8Array ? { type, bytes } : undefined;
    }
    default:
      return undefined;
  }
}

/** Validates a posted message, including what the page displayed; undefined if it is invalid. */
export function parsePosted(value: unknown): PostedMessage | undefined {
  if (!isRecord(value) || !isRecord(value['about'])) return undefined;
  const { version, run } = value['about'];
  const message = parseFromPanel(value['message']);
  const known = (version === null || isPosition(version)) && (run === null || typeof run === 'string');
  return message && known ? { about: { version, run }, message } : undefined;
}

/** Validates the state that VS Code has stored for the panel. A view that no longer exists becomes the Overview. */
export function parseSavedPanelState(value: unknown): SavedPanelState | undefined {
  if (!isRecord(value) || typeof value['uri'] !== 'string') return undefined;
  return { uri: value['uri'], view: oneOf(views, value['view']) ?? 'overview' };
}

/** Checks whether the argument of a command names an element of a design. */
export function isElementTarget(given: unknown): given is ElementTarget {
  return isRecord(given) && typeof given['uri'] === 'string' && typeof given['element'] === 'string';
}

export function parseCellAddress(value: unknown): CellAddress | undefined {
  if (!isRecord(value)) return undefined;
  const { service, column } = value;
  return typeof service === 'string' && typeof column === 'string' ? { service, column } : undefined;
}
