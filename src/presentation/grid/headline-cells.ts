/** Decides which cells of the grid the headline of the page *Failures* is about, so that one of them is selected. */
import { faultsKey } from '../../analysis/failures/faults';
import { isFatal, isAnyApplicationDown, type Outcome } from '../../analysis/failures/outcome';
import { worstStatus } from '../../analysis/recovery/option';
import { decidingFigure } from '../../analysis/targets/misses';
import type { TargetsVerdict } from '../../analysis/targets/targets';
import { targetsLead } from '../../analysis/targets/verdict';
import { isRequired } from '../../analysis/tolerance/required';
import { type DesignFailures, partsAmong } from '../../analysis/tolerance/single-faults';
import type { Cluster } from '../../model/cluster';
import { present } from '../../util/arrays';
import type { AnalyzedDesign } from './page';
import type { IsInHeadline } from './view';

/** The headline begins with the first of the worst results. If all targets are met, it is about all that they cover. */
function cellsOfTargets({ results, faults: covered }: TargetsVerdict): IsInHeadline {
  const worst = worstStatus(results.map(({ status }) => status));
  const named = worst === 'met' ? undefined : results.find(({ status }) => status === worst);
  const fault = named?.[decidingFigure(named)].fault;
  const keys = new Set((fault ? [fault] : covered).map((own) => faultsKey([own])));
  const holders = new Set<unknown>((named ? [named] : results).map(({ holder }) => holder));
  return (service, { key, kind }) => holders.has(service) && (keys.has(key) || (kind === 'at_rest' && !fault));
}

/** The headline names nodes before other required failures, and a whole rather than its parts. */
function cellsOfFailures(cluster: Cluster, { atRest, results, notTolerated }: DesignFailures): IsInHeadline {
  if (isFatal(atRest)) return (_, { kind }) => kind === 'at_rest';
  const stopsRequiredApplication = (outcome: Outcome): boolean =>
    isAnyApplicationDown(outcome) && isRequired(cluster, outcome.faults);
  const all: readonly Outcome[] = [...results, ...present(notTolerated)];
  const fatal = all.filter((outcome) => isFatal(outcome) || stopsRequiredApplication(outcome));
  const ofNodes = fatal.filter(({ faults }) => faults.every(({ kind }) => kind === 'node'));
  const required = fatal.filter(({ faults }) => isRequired(cluster, faults));
  const gravest = [ofNodes, required].find(({ length }) => length > 0) ?? fatal;
  const parts = partsAmong(cluster, gravest);
  const wholes = gravest.filter(({ faults }) => !faults.some((fault) => parts.has(fault)));
  const keys = new Set(wholes.map(({ faults }) => faultsKey(faults)));
  return (_, { key }) => keys.has(key);
}

export function cellsOfHeadline({ design: { cluster }, failures, targets }: AnalyzedDesign): IsInHeadline {
  const isAboutTargets = targets && targetsLead(cluster, failures, targets);
  return isAboutTargets ? cellsOfTargets(targets) : cellsOfFailures(cluster, failures);
}
