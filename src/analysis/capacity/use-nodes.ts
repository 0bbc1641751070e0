/** Writes an answer into the text of a design, and checks and verifies that text before anybody gets it. */
import { checkDesign } from '../../checks/check';
import { replaceNodes, type ReplacedNodes } from '../../checks/edits/replace-nodes';
import type { Refusal } from '../../checks/edits/templates';
import type { Finding } from '../../language/declaration';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import type { Scenario } from '../../model/elements';
import { groupBy } from '../../util/arrays';
import type { Progress } from '../progress';
import { simulationFindings } from '../rules/rules';
import { runScenario } from '../scenarios';
import type { HostsNeeded } from './hosts-needed';
import { createLimitFinder, type CapacityLimit } from './limit';
import { withGrownMemory } from './totals';

/** The design with the nodes of an answer. */
export interface UsedNodes extends ReplacedNodes {
  /** Scenarios that passed with the old nodes, and do not with the new ones. */
  readonly brokenScenarios: readonly string[];
}

/** Why the design is not changed: the edit is not possible, its result has an error, or does not survive. */
export type NodesNotUsed = Refusal | { readonly error: Finding } | { readonly limit: CapacityLimit };

function* findingsOf(design: Design): Generator<Progress, readonly Finding[], undefined> {
  const found = checkDesign(design);
  return [...found, ...(yield* simulationFindings(design, found))];
}

/** Returns the findings of the rules that find more than before. */
function addedFindings(before: readonly Finding[], after: readonly Finding[]): readonly Finding[] {
  const old = groupBy(before, ({ code }) => code);
  const now = groupBy(after, ({ code }) => code);
  return [...now].flatMap(([code, found]) => (found.length > (old.get(code)?.length ?? 0) ? found : []));
}

function isAboutCapacity({ code }: Finding): boolean {
  return code.startsWith('capacity/');
}

/** `before`: the findings of the design. Owners are not kept if they would cause a warning about capacity. */
function* tryNodes(
  design: Design,
  needed: HostsNeeded,
  before: readonly Finding[],
  keepsOwners: boolean,
): Generator<Progress, ReplacedNodes | NodesNotUsed, undefined> {
  const replaced = replaceNodes(design, {
    target: needed.built,
    tolerates: needed.failures,
    processorRatio: Math.ceil(needed.ratio),
    keepsOwners,
  });
  if ('refused' in replaced) return replaced;
  const { cluster } = replaced.design;
  for (const growth of new Set([needed.growth, 0])) {
    const limit = yield* createLimitFinder(needed)(withGrownMemory(cluster, growth));
    if (limit) return { limit };
  }
  const after = yield* findingsOf(replaced.design);
  const added = addedFindings(before, after);
  const error =
    [...added, ...after.filter(isAboutCapacity)].find(({ severity }) => severity === 'error') ??
    added.find((one) => keepsOwners && one.severity === 'warning' && isAboutCapacity(one));
  return error ? { error } : replaced;
}

function passes(cluster: Cluster, scenario: Scenario | undefined): boolean {
  const attempt = scenario && runScenario(cluster, scenario);
  return attempt !== undefined && 'run' in attempt && attempt.run.verdicts.every(({ passed }) => passed);
}

/** Gives a design the nodes that it needs. Its roles keep their owners if it survives with them. */
export function* useNodes(
  design: Design,
  needed: HostsNeeded,
): Generator<Progress, UsedNodes | NodesNotUsed, undefined> {
  if (needed.count === undefined) return { refused: 'No number of these nodes is enough. Choose another size.' };
  const before = yield* findingsOf(design);
  let result = yield* tryNodes(design, needed, before, true);
  if (!('design' in result) && design.cluster.groups.all.some(({ values }) => values.owner))
    result = yield* tryNodes(design, needed, before, false);
  if (!('design' in result)) return result;
  const [old, { cluster }] = [design.cluster, result.design];
  const broken = cluster.scenarios.all.filter(
    (one) => !passes(cluster, one) && passes(old, old.scenarios.get(one.key)),
  );
  return { ...result, brokenScenarios: broken.map(({ name }) => name) };
}
