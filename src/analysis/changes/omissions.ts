/** Finds what the old design said, and the new one leaves out. */
import { membersBehind } from '../../model/applications';
import type { FaultKind } from '../../model/kinds';
import { domainControllersOf } from '../../model/needs/needs';
import type { SafetyComparison } from './safer';
import type { KindVerdict } from './safety';
import type { Counterparts } from './counterparts';
import { unstatedFacts } from './unstated-facts';
import { unstatedNeed } from './unstated-needs';

/** Checks whether an element of both designs has lost a fact, a file, a workload or a need. */
export function omitsFacts(counterparts: Counterparts): boolean {
  const { before, after } = counterparts;
  return (
    unstatedFacts(after, before, counterparts).length > 0 ||
    unstatedNeed(after, before, counterparts) !== undefined ||
    before.virtualMachines.all.some((old) => {
      const { vhds, workloads } = counterparts.of(old) ?? old;
      const sized = (all: typeof vhds): number => all.filter(({ values }) => values.size !== undefined).length;
      return vhds.length < old.vhds.length || sized(vhds) < sized(old.vhds) || workloads.length < old.workloads.length;
    }) ||
    before.applications.all.some((old) => {
      const current = counterparts.of(old);
      return current && membersBehind(after, current).size < membersBehind(before, old).size;
    })
  );
}

/** Of a redundant element, the parts are tested. */
const resultsOfTests: readonly KindVerdict['result'][] = ['survived', 'not_survived', 'redundant'];

/** Returns the kinds whose failure is no longer tested. A design can do without servers. */
export function noLongerDeclared({ a, b }: SafetyComparison): readonly (FaultKind | 'domain')[] {
  const wasTested = (kind: FaultKind): boolean =>
    a.verdicts.some((old) => old.kind === kind && resultsOfTests.includes(old.result));
  const kinds = b.verdicts
    .filter(({ kind, count, result }) => count === 1 && result === 'undeclared' && kind !== 'server' && wasTested(kind))
    .map(({ kind }) => kind);
  const assumesDomain = b.cluster.settings?.values.domain_controllers === undefined;
  return assumesDomain && domainControllersOf(a.cluster).length > 0 ? [...kinds, 'domain'] : kinds;
}
