/** A plan shows one start. This finds what is still worse from the other one. */
import type { Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { memberOfSubject } from '../../run/applications';
import { longestOutage } from '../../run/joined-outages';
import type { Run } from '../../run/trace';
import { distinct, isSameList } from '../../util/arrays';
import { causedOutagesIn } from '../failures/caused-outages';
import type { FailureSimulator } from '../failures/simulator';
import { subjectsDownLonger } from './longer-outages';
import { type MissedRto, missedRtosIn } from './missed-targets';
import type { HostUpdate } from './step';

export interface OtherStart {
  /** The services and applications that are down for longer, each with its longest outage; Infinity if it stays down. */
  readonly downLonger: readonly { readonly member: Member; readonly ms: number }[];
  /** Those that the plan does not miss. */
  readonly missedRtos: readonly MissedRto[];
  /** The hosts during whose update a second failure is only a risk from that start. Empty until second failures are tried. */
  readonly hostsWithoutReserve: readonly string[];
  /** Whether the drains need live moves before them that the plan does not have. */
  readonly needsOtherMoves: boolean;
}

interface UpdatesFromStart {
  readonly run: Run;
  readonly updates: readonly HostUpdate[];
}

function memoryMovesOf({ updates }: UpdatesFromStart): readonly string[] {
  return updates.flatMap(({ host, memoryMoves }) =>
    memoryMoves.map(({ group, to }) => JSON.stringify([host, group.key, to.key])),
  );
}

function downLongerIn(cluster: Cluster, run: Run, baseline: Run, atRest: Run): OtherStart['downLonger'] {
  const outagesOf = causedOutagesIn(cluster, run, atRest);
  const members = subjectsDownLonger(run, baseline).flatMap((subject) => memberOfSubject(cluster, subject) ?? []);
  return distinct(members)
    .map((member) => ({ member, ms: longestOutage(outagesOf(member)) }))
    .filter(({ ms }) => ms > 0);
}

export function compareStarts(
  { cluster, atRest }: FailureSimulator,
  shown: UpdatesFromStart,
  other: UpdatesFromStart,
): OtherStart {
  const knownMisses = missedRtosIn(cluster, shown.run, atRest.run);
  const moves = memoryMovesOf(other);
  return {
    downLonger: downLongerIn(cluster, other.run, shown.run, atRest.run),
    missedRtos: missedRtosIn(cluster, other.run, atRest.run).filter(
      ({ kind, name }) => !knownMisses.some((known) => known.kind === kind && known.name === name),
    ),
    hostsWithoutReserve: [],
    needsOtherMoves: moves.length > 0 && !isSameList(moves, memoryMovesOf(shown)),
  };
}
