/** Minimal cut sets as text. */
import type { AllCutSets } from '../analysis/availability/all-cut-sets';
import type { CutSets } from '../analysis/availability/cut-sets';
import { possibleFaults, type Fault } from '../analysis/failures/faults';
import { noOutage } from '../analysis/failures/outcome';
import type { Service } from '../analysis/failures/services';
import { describeServices, describeState, formatServiceNames, formatServices } from '../analysis/failures/wording';
import type { Cluster } from '../model/cluster';
import type { FaultKind } from '../model/kinds';
import { distinct } from '../util/arrays';
import { capitalised, formatList } from '../util/text';
import { assumptionLines, designAssumptions, redundantData, untestedFailures, wholeNetworks } from './assumptions';
import { designVerdict } from './tolerance/design-verdict';
import { describeChecked } from './tolerance/verdict';

type Sets = CutSets['sets'];

/** More services are counted; `--format json` names all. */
const maxNames = 6;

function setLines(sets: Sets): readonly string[] {
  return sets.map((set) => `  ${formatList(set.map(({ kind, name }) => `${kind} ${name}`))}`);
}

function nothingFails(kinds: readonly FaultKind[]): string {
  return `The design has no ${formatList(kinds, 'or')} that can fail.\n`;
}

/** Says what was checked, and what that assumes. */
function closingLines(
  cluster: Cluster,
  { order, sets, checked, untested }: Omit<CutSets, 'of'>,
  kinds: readonly FaultKind[],
): readonly string[] {
  const alone = sets.flatMap((set): readonly Fault[] => (set.length === 1 ? set : []));
  return [
    `${describeChecked(checked, order, possibleFaults(cluster, kinds))}.`,
    ...assumptionLines([
      ...designAssumptions(cluster, kinds),
      ...redundantData(cluster, alone),
      ...wholeNetworks(cluster, alone),
      ...untestedFailures(untested),
    ]),
    '',
  ];
}

/** Formats the verdict on one element, and its cut sets, one on each line. */
export function cutSetsText(cluster: Cluster, found: CutSets, kinds: readonly FaultKind[]): string {
  const { of, order, sets, untested } = found;
  if (sets[0]?.length === 0) return `${describeState('atRest', of.name, 1)}.\n`;
  const faults = possibleFaults(cluster, kinds);
  if (faults.length === 0) return nothingFails(kinds);
  const fatal = sets.map((set) => ({ ...noOutage, faults: set }));
  const { predicate } = designVerdict(cluster, { faults, failures: order, fatal, untested, unprotected: [] });
  return [
    `${of.name} ${predicate}.`,
    ...(sets.length > 0 ? ['', 'It stays down after the loss of:', ...setLines(sets), ''] : []),
    ...closingLines(cluster, found, kinds),
  ].join('\n');
}

/** Formats the cut sets that all services share, and then the further ones of alike services. */
export function allCutSetsText(cluster: Cluster, found: AllCutSets, kinds: readonly FaultKind[]): string {
  const { alike } = found;
  if (alike.length === 0) return 'The design runs no virtual machine or role.\n';
  if (possibleFaults(cluster, kinds).length === 0) return nothingFails(kinds);
  const all = alike.flatMap(({ services }) => services);
  const sets = distinct(alike.flatMap((one) => one.sets));
  const ofEach = alike.map((one) => new Set(one.sets));
  const shared = new Set(sets.filter((set) => set.length > 0 && ofEach.every((own) => own.has(set))));
  const list = (who: string, some: Sets): readonly string[] =>
    some.length === 0 ? [] : [`${who} after the loss of:`, ...setLines(some), ''];
  const linesOf = (services: readonly Service[], own: Sets): readonly string[] => {
    if (own[0]?.length === 0) return [`${describeServices('atRest', services, maxNames)}.`, ''];
    const further = own.filter((set) => !shared.has(set));
    const names = formatServiceNames(services, maxNames) + (shared.size > 0 ? ' also' : '');
    return list(describeState('down', names, services.length), further);
  };
  const who = formatServices(all, all.length);
  return [
    ...(sets.length === 0 ? ['No tested failure keeps a service down.'] : []),
    ...list(describeState('down', all.length > 1 ? capitalised(who) : who, all.length), [...shared]),
    ...alike.flatMap((one) => linesOf(one.services, one.sets)),
    ...closingLines(cluster, { ...found, sets }, kinds),
  ].join('\n');
}
