/** The cautious guess for a design that lists no domain controller: it is the virtual machine that is back last. */
import type { Member } from '../../../model/applications';
import type { Cluster } from '../../../model/cluster';
import type { DataHolder } from '../../../model/copies';
import type { VirtualMachine } from '../../../model/elements';
import { allOf, elementsIn } from '../../../model/needs/needs';
import type { Targets } from '../../../model/tiers';
import { isOffByDesign } from '../../../run/applications';
import { rankOf, type RecoveryOption } from '../option';
import type { Candidate } from './times';

type Candidates = ReadonlyMap<DataHolder, readonly Candidate[]>;

/** Of several that are back together, returns the least urgent, so that the more urgent ones wait. */
export function machineBackLast(
  cluster: Cluster,
  times: ReadonlyMap<DataHolder, RecoveryOption>,
  targets: ReadonlyMap<Member, Targets>,
): VirtualMachine | undefined {
  const machines = [...times].flatMap(([machine, option]) =>
    machine.kind === 'virtual_machine' && !isOffByDesign(cluster, machine)
      ? { machine, rank: rankOf(option, 'downtime'), rto_ms: targets.get(machine)?.rto_ms ?? Number.MAX_VALUE }
      : [],
  );
  return machines.sort((left, right) => right.rank - left.rank || right.rto_ms - left.rto_ms)[0]?.machine;
}

/** Lets every service that comes from a copy wait for a virtual machine, unless that machine needs the service. */
export function waitingFor(machine: VirtualMachine, candidates: Candidates): Candidates {
  const earlier = new Set<DataHolder>([machine]);
  // The loop also visits what it adds.
  for (const holder of earlier)
    for (const needed of elementsIn((candidates.get(holder) ?? []).map(({ needs }) => needs))) earlier.add(needed);
  const delayed = (candidate: Candidate): Candidate =>
    candidate.own.copy ? { ...candidate, needs: allOf([candidate.needs, machine]) } : candidate;
  return new Map([...candidates].map(([holder, own]) => [holder, earlier.has(holder) ? own : own.map(delayed)]));
}
