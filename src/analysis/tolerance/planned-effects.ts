/** Gives the effects of a single fault the times that `targets` counts. */
import type { Member } from '../../model/applications';
import { memberOfSubject } from '../../run/applications';
import { serviceOfMember } from '../failures/applications';
import { downtimesIn } from '../failures/caused-outages';
import type { Effect } from '../failures/outcome';
import type { Service } from '../failures/services';
import type { FailureSimulator, FailureOutcome } from '../failures/simulator';
import { exceededRtos } from '../result/rto';

/** Returns a function that adds the workloads and the RTO to an effect of a single fault. */
export function plannedEffects(
  simulator: FailureSimulator,
  outcomes: readonly FailureOutcome[],
): (effect: Effect) => Effect {
  const { cluster, services, atRest } = simulator;
  const lengths = outcomes.map(({ run }) => downtimesIn(cluster, run, atRest.run));
  // The roles of a guest cluster have no effect of their own.
  const missedRtos = new Map<Service | Member, number>(
    outcomes
      .flatMap(({ run }) => exceededRtos(run, cluster))
      .map(({ holder, rto_ms }) => [serviceOfMember(cluster, holder) ?? holder, rto_ms]),
  );
  return (effect) => {
    const service = services[effect.service];
    const member = service && memberOfSubject(cluster, service);
    if (!service || !member || effect.level !== 'interrupted') return effect;
    const outage_ms = Math.max(
      effect.outage_ms,
      ...lengths.map((lengthOf) => lengthOf(member)).filter(Number.isFinite),
    );
    return { ...effect, outage_ms, missedRto_ms: missedRtos.get(service) };
  };
}
