/** The messages and the saved state of the planning tab and its pages. */

import * as z from 'zod/mini';
import {
  cellAddress,
  fromEffectsBar,
  ifValid,
  list,
  message,
  placeMessage,
  position,
  text,
  texts,
  within,
} from './common';

export const planningView = z.enum(['failures', 'availability', 'capacity', 'maintenance', 'moves']);

/** The state of a tab that survives a restart of VS Code. */
export const planningState = z.object({
  uri: text.check(z.minLength(1)),
  view: z.catch(planningView, 'failures'),
  /** The saved state of each page, by its name. */
  pages: z.record(text, z.unknown()),
});

export const assumptionFix = z.object({
  action: z.enum(['setSite', 'addSwitches', 'acceptPoint', 'goToText']),
  kind: text,
  name: text,
  /** For `goToText`: the attribute whose line is shown. */
  attribute: ifValid(text),
});

export const questionAnswer = z.object({
  action: z.enum([
    'setValue',
    'keepValue',
    'selectComputers',
    'domainElsewhere',
    'noDomain',
    'setSites',
    'keepApart',
    'setLocations',
    'setMirrored',
    'enableFailback',
    'raisePriority',
    'addMemory',
  ]),
  attribute: text,
  kind: text,
  names: texts,
  /** The value that was typed, the selected computers, the sites of new domain controllers, a site or rack for each name, the roles to change, the MB of each node, or `failback`. */
  texts,
});

/** More than the field *For* accepts. */
const year_ms = 31_536_000_000;

export const maintenanceValues = z.object({
  /** The id of the element to take out of service; undefined: all nodes, one after the other. */
  element: ifValid(text),
  /** How long that element is off; undefined: the `update_time` of the design. */
  work_ms: within(1, year_ms),
  /** The nodes to update, in their order, while others are left out. */
  order: ifValid(texts),
});

export const remedyPage = z.enum(['tolerance', 'targets', 'maintenance']);

export const remedyQuestion = z.discriminatedUnion('page', [
  z.object({ page: z.enum(['tolerance', 'targets']) }),
  z.object({ page: z.literal('maintenance'), ...maintenanceValues.shape }),
]);

export const fromRemedies = z.discriminatedUnion('type', [
  message('findRemedies', { search: position, question: remedyQuestion }),
  message('stopRemedies', { page: remedyPage }),
  message(['showRemedy', 'applyRemedy', 'pointAtRemedy'], { page: remedyPage, title: text }),
]);

export const fromPlanningTab = z.discriminatedUnion('type', [
  fromEffectsBar,
  fromRemedies,
  message('view', { view: planningView }),
  // Carries a message of one of the pages, which validates it.
  message('page', { page: planningView, message: z.unknown() }),
  message('fix', { fix: assumptionFix }),
  message('answer', { answer: questionAnswer }),
]);

/** Returns the messages of a page that has these buttons and values. */
export function fromPlanPage<Action, Values>(action: z.ZodMiniType<Action>, values: z.ZodMiniType<Values>) {
  return z.discriminatedUnion('type', [
    message('change', { values }),
    message(['stop', 'again'], {}),
    // `host`: only the plan for this host.
    message('act', { action, host: ifValid(text), typed: ifValid(z.number()), texts: ifValid(texts) }),
  ]);
}

export const failuresAction = z.enum(['addTiers', 'setTier', 'setFact', 'stepThroughCell', 'addCellScenario']);

export const failuresValues = z.object({
  /** A large design only gets its patch night on request. */
  includesPatchNight: ifValid(z.boolean()),
});

const maxFailures = 3;

export const combinationChoice = z.object({
  failures: z.int().check(z.gte(1), z.lte(maxFailures)),
  kinds: texts,
  /** Only the failures that name this text, or that keep a service with it down. */
  words: text,
});

export const failuresQuery = z.discriminatedUnion('topic', [
  z.object({ topic: z.literal('card'), address: cellAddress }),
  z.object({ topic: z.literal('search'), words: text }),
  z.object({ topic: z.literal('combinations'), ...combinationChoice.shape }),
]);

export const fromFailuresPage = message('ask', { id: position, query: failuresQuery });

export const typedRate = z.object({ kind: text, keys: texts, mtbf: text, mttr: text });

export const fromAvailabilityPage = message('addRates', { rates: list(typedRate) });

export const capacityAction = z.enum([
  'useNodes',
  'showNodes',
  'usePriority',
  'showPriority',
  'addMachines',
  'stepThroughMore',
  'setTolerance',
  'setGrowth',
  'setFreeSpace',
  'setPerCore',
  'setDrives',
  'setDriveSize',
  'setDriveType',
]);

/** GB; more than any server has. */
const maxMemory = 1_048_576;

export const capacityValues = z.object({
  /** Memory of each additional virtual machine. */
  vmMemory: within(1 / 64, maxMemory),
  vmProcessors: within(1, 2048),
  /** The selected size of new nodes. Without memory, the nodes are like those of the design; without cores, they get enough. */
  newMemory: within(1, maxMemory),
  newCores: within(1, 1024),
  /** Whether the row with today's drives is selected. */
  keepsDrives: ifValid(z.boolean()),
  /** Whether the row with more memory in today's nodes is selected. Undefined: the smallest purchase. */
  keepsNodes: ifValid(z.boolean()),
  /** The size that the user has typed. It stays in the table while another is selected. */
  otherMemory: within(1, maxMemory),
  otherCores: within(1, 1024),
});

export const maintenanceAction = z.enum([
  'stepThroughPlan',
  'raisePriority',
  'addScenario',
  'saveChecklist',
  'saveScript',
  'copyAnnouncement',
  'showNetwork',
  'setStart',
  'setDuration',
  'setOrder',
  'setMoveFirst',
]);

export const fromMovesPage = z.discriminatedUnion('type', [
  message(['stop', 'again'], {}),
  // Show the move of a cell, or simulate it step by step.
  message(['details', 'simulate'], { row: position, column: position }),
  placeMessage,
]);
