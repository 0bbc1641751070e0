/** Applies the selected differences with the edits of the table, and says what the design survives afterwards. */

import { buysHardware } from '../../analysis/capacity/options';
import { sizeCluster } from '../../analysis/capacity/sizing';
import { FailureSimulator } from '../../analysis/failures/simulator';
import type { Progress } from '../../analysis/progress';
import { isMissed } from '../../analysis/recovery/option';
import { targetsOfDesign } from '../../analysis/targets/misses';
import { verdictForUpdate } from '../../analysis/targets/verdict';
import { designFailures } from '../../analysis/tolerance/single-faults';
import { checkDesign } from '../../checks/check';
import { blocksSimulation } from '../../checks/codes';
import type { Deleted } from '../../checks/edits/delete-element';
import { addBlocks, inLineBreaksOf } from '../../checks/edits/new-blocks';
import { placedEdits } from '../../checks/edits/placed-edits';
import { joinedEdits } from '../../checks/edits/properties/attributes';
import { machineId } from '../../diagram/ids';
import { assumedTargets } from '../../interchange/import/inventory/targets';
import { isSamePlace, type Edit, type Finding } from '../../language/declaration';
import { writeDuration } from '../../language/schema/units';
import { writeString } from '../../language/tokens';
import type { Design } from '../../model/design';
import type { VirtualMachine } from '../../model/elements';
import type { RefusedInput } from '../../protocol/interchange';
import type { RowChange } from '../../protocol/machine-table';
import type { PageVerdictView } from '../../protocol/pages';
import { distinct, groupBy, present, unique } from '../../util/arrays';
import { formatCount, formatList, formatSome, paragraph } from '../../util/text';
import { describeNeed } from '../capacity/verdict';
import { changeCells } from '../machine-table/changes';
import { DesignDraft } from '../machine-table/draft';
import { verdictView } from '../stated-verdict';
import { leadingVerdict } from '../targets/verdict';
import { verdictOnFailures } from '../tolerance/single-faults';
import { joinApplications, leaveApplications } from './applications';
import type { Difference } from './difference';
import { diskEdits, usedSizeLimitEdits, usedStorageEdits } from './disks';
import { removeComments, removedBlocks, removeMachines } from './removals';

/** `removed` names what else goes with the removed virtual machines. */
export interface UpdatedDesign {
  readonly before: Design;
  readonly draft: DesignDraft;
  readonly removed: string;
}

/** Returns the tiers that the differences name and the design lacks. */
export function newTiersOf({ cluster }: Design, differences: readonly Difference[]): readonly string[] {
  return unique(
    differences.flatMap(({ texts }) => present(texts?.['tier'])),
    (name) => name.toLowerCase(),
  ).filter((name) => !cluster.tiers.get(name.toLowerCase()));
}

function addTiers(design: Design, names: readonly string[]): readonly Edit[] {
  const targets = Object.entries(assumedTargets).map(
    ([name, value]) => [name, typeof value === 'number' ? writeDuration(value) : value.written] as const,
  );
  const attributes = {
    ...Object.fromEntries(targets),
    assumed: `[${targets.map(([name]) => writeString(name)).join(', ')}]`,
  };
  return addBlocks(
    design,
    names.map((label) => ({ keyword: 'tier', label, attributes })),
  );
}

function rowChanges({ cluster }: Design, differences: readonly Difference[]): readonly RowChange[] {
  const positions = new Map(cluster.virtualMachines.all.map((machine, position) => [machine, position]));
  const byName = groupBy(
    differences.filter(({ texts }) => texts),
    ({ name }) => name,
  );
  return [...byName.values()].map((own) => {
    const [{ machine }] = own;
    return {
      machine: machine && { position: positions.get(machine) ?? -1, element: machineId(machine) },
      texts: Object.fromEntries(own.flatMap(({ texts = {} }) => Object.entries(texts))),
    };
  });
}

function describeDeleted(applications: readonly string[], { dependents, expectations }: Deleted): string {
  const others = [...applications.map((name) => `the application ${name}`), ...dependents];
  return paragraph(
    others.length > 0 && `The update also removes ${formatSome(others)}.`,
    expectations.length > 0 &&
      `The update removes ${formatCount(expectations.length, 'expectation')}: ${formatSome(expectations.map(({ scenario, text }) => `“${text}” in ${scenario}`))}.`,
  );
}

/** Makes the edits for all differences, or for none. Removals come last, so that a new virtual machine can take the place of an old one. */
export function applyDifferences(design: Design, differences: readonly Difference[]): UpdatedDesign | RefusedInput {
  const draft = new DesignDraft(design);
  const apply = (edits: readonly Edit[]): void =>
    draft.apply(placedEdits(inLineBreaksOf(draft.design, edits), draft.design.documents) ?? []);
  apply([...diskEdits(design, differences), ...addTiers(design, newTiersOf(design, differences))]);
  const rows = rowChanges(design, differences);
  // New virtual machines come second, so that they find their nodes after the others have grown.
  for (const some of [rows.filter(({ machine }) => machine), rows.filter(({ machine }) => !machine)]) {
    const refusal = some.length > 0 ? changeCells(draft, some) : undefined;
    if (!refusal) continue;
    const { cell, refused } = refusal;
    const { machine, texts } = some[cell?.row ?? -1] ?? {};
    const name = texts?.['name'] ?? design.cluster.virtualMachines.all[machine?.position ?? -1]?.name;
    return { refused: cell && name ? `${name}, ${cell.column} “${texts?.[cell.column] ?? ''}”: ${refused}` : refused };
  }
  const resized = differences.flatMap(({ machine, disk, texts }) =>
    machine && (disk ?? texts?.['storage']) ? machine : [],
  );
  const limits = resized.length > 0 ? usedSizeLimitEdits(draft.design, distinct(resized)) : [];
  if (limits.length > 0) apply(limits);
  if (differences.some(({ usedStorage }) => usedStorage)) apply(usedStorageEdits(draft.design, differences));
  const memberships = differences.flatMap((one) => one.memberships ?? []);
  const leave = (now: Design) => joinedEdits([...leaveApplications(now, memberships).values()]);
  for (const step of memberships.length > 0 ? [joinApplications, leave] : []) {
    const change = step(draft.design, memberships);
    if ('refused' in change) return change;
    apply(change.edits);
  }
  const missing = differences.filter(({ kind }) => kind === 'missing');
  if (missing.length === 0) return { before: design, draft, removed: '' };
  const machinesIn = ({ cluster }: Design): readonly VirtualMachine[] =>
    missing.flatMap(({ machine }) => present(cluster.virtualMachines.get(machine?.key)));
  apply(removeComments(draft.design, machinesIn(draft.design)));
  const machines = machinesIn(draft.design);
  const applications = removedBlocks(draft.design, machines).applications.map(({ name }) => name);
  const removal = removeMachines(draft.design, machines);
  if ('refused' in removal) return removal;
  apply(removal.edits);
  return { before: design, draft, removed: describeDeleted(applications, removal.deleted) };
}

/** Returns the errors and warnings that the design did not have before, errors first. */
function addedFindings(before: Design, after: readonly Finding[]): readonly Finding[] {
  const serious = ['error', 'warning'].flatMap((wanted) => after.filter(({ severity }) => severity === wanted));
  if (serious.length === 0) return [];
  const keyOf = ({ code, severity, message }: Finding): string => `${code} ${severity} ${message}`;
  const old = groupBy(checkDesign(before), keyOf);
  return [...groupBy(serious, keyOf)].flatMap(([key, own]) => own.slice(old.get(key)?.length ?? 0));
}

/** Says what the capacity plan asks for beyond the nodes, drives and volumes of the design; empty if nothing. */
function* describeShortage({ cluster }: Design): Generator<Progress, string, undefined> {
  if (cluster.nodes.all.length === 0) return '';
  const sizing = yield* sizeCluster(cluster);
  const [option] = sizing.options;
  return !option || buysHardware(option) ? `${describeNeed(cluster, sizing)}.` : '';
}

export function* verdictAfterUpdate({
  before,
  draft: { design },
  removed,
}: UpdatedDesign): Generator<Progress, PageVerdictView, undefined> {
  const findings = checkDesign(design);
  const blocking = findings.find(({ code, severity }) => severity === 'error' && blocksSimulation(code));
  if (blocking)
    return {
      state: 'pending',
      title: 'Afterwards the design cannot be simulated',
      detail: paragraph(blocking.message, removed),
    };
  const simulator = new FailureSimulator(design.cluster);
  const failures = yield* designFailures(simulator);
  const added = addedFindings(before, findings);
  const targets = yield* targetsOfDesign(simulator);
  const shortage = yield* describeShortage(design);
  const answers = { failures, targets };
  const verdict = leadingVerdict(design.cluster, answers);
  // Targets that were missed before must not hide that the design no longer survives a node.
  const missesTargets = targets !== undefined && isMissed(targets.status);
  const tolerance = missesTargets && `It ${verdictOnFailures(design.cluster, failures).predicate}.`;
  const counts = [...groupBy(added, ({ severity }) => severity)].map(([severity, { length }]) =>
    formatCount(length, `new ${severity}`),
  );
  const [title, other] = added.length > 0 ? [`has ${formatList(counts)}`, verdict.predicate] : [verdict.predicate];
  const reason = added[0]?.message ?? (verdict.result !== 'holds' && !missesTargets && verdict.sentence);
  const judged = verdictForUpdate(design.cluster, answers, added, shortage !== '');
  const isSaidAsDoubt = added[0] && isSamePlace(judged.doubts[0]?.places?.[0], added[0].place);
  return verdictView({
    ...judged,
    saidDoubts: verdict.saidDoubts ?? [],
    headline: `Afterwards the design ${title}`,
    sentence: paragraph(!isSaidAsDoubt && reason, other && `It ${other}.`, tolerance, shortage, removed),
  });
}
