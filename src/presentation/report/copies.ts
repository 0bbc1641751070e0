/** The sections of the runbook for copies outside the cluster: one for each replica server, and one for each backup. */
import type { CopyCase } from '../../analysis/runbook';
import type { Cluster } from '../../model/cluster';
import { byPriority, copiesOf, type Copy, type DataOwner, dataOwnersOf, destinationOf } from '../../model/copies';
import type { Backup } from '../../model/elements';
import { isOffByDesign } from '../../run/applications';
import { groupBy } from '../../util/arrays';
import { capitalised, formatList, paragraph } from '../../util/text';
import { copyTitle, describeCopyAssumptions, describeCopyUse, destinationName } from '../recovery/copies';
import {
  replicaFailbackInstructions,
  replicaFailoverInstructions,
  replicaPreparations,
  type ReplicaSet,
  testFailoverInstructions,
} from '../recovery/hyper-v-replica';
import { formatFaults, instruction, namesWithVerb } from '../recovery/instruction';
import { reportSection, type ReportSection } from './document';

/** What the runbook says about one replica server or backup. */
interface CopyChapter {
  readonly preparations: readonly string[];
  readonly sections: readonly ReportSection[];
}

/** Returns what some copies hold, by priority. */
function contentsOf(cluster: Cluster, copies: readonly Copy[]): readonly (readonly DataOwner[])[] {
  const isHeld = (owner: DataOwner): boolean => copiesOf(cluster, owner).some((copy) => copies.includes(copy));
  return byPriority(cluster, dataOwnersOf(cluster).filter(isHeld));
}

/** Returns the table of the failures after which some copies are used. */
function estimateParts(cluster: Cluster, copies: readonly Copy[], cases: readonly CopyCase[]): Partial<ReportSection> {
  const own = cases.flatMap(({ fault, uses: all }) => {
    const uses = all.filter(
      ({ members, option }) => option.copy && copies.includes(option.copy) && members[0]?.kind !== 'application',
    );
    return uses.length > 0 ? { fault, uses } : [];
  });
  if (own.length === 0) return {};
  const rows = [...groupBy(own, ({ uses }) => paragraph(...uses.map(describeCopyUse)))].map(([estimate, alike]) => [
    capitalised(formatFaults(alike.map(({ fault }) => fault))),
    estimate,
  ]);
  const list = [
    describeCopyAssumptions(
      cluster,
      own.flatMap(({ uses }) => uses),
    ),
  ];
  return { tables: [{ head: ['Failure', 'Estimate'], numbers: [], rows }], list };
}

function replicaChapter(cluster: Cluster, copies: readonly [Copy, ...Copy[]], cases: readonly CopyCase[]): CopyChapter {
  const machines = contentsOf(cluster, copies)
    .flat()
    .filter((owner) => owner.kind === 'virtual_machine');
  const set: ReplicaSet = { cluster, server: destinationName(cluster, copies[0]), machines };
  const steps = replicaFailoverInstructions(set);
  const wayBack = reportSection('The way back', {
    lead: 'Begin after the repair. Start unplugged hosts without access to the clients, and repeat step 2.',
    steps: replicaFailbackInstructions(set),
    firstStep: steps.length + 1,
  });
  return {
    preparations: replicaPreparations(set),
    sections: [
      reportSection(copyTitle(cluster, copies[0]), {
        lead: 'Hyper-V Replica never fails over by itself.',
        ...estimateParts(cluster, copies, cases),
        steps,
        sections: [wayBack],
      }),
      reportSection(`Test the replicas on ${set.server}`, { steps: testFailoverInstructions(set) }),
    ],
  };
}

function backupChapter(cluster: Cluster, backup: Backup, cases: readonly CopyCase[]): CopyChapter {
  const place = destinationName(cluster, backup);
  const restores = contentsOf(cluster, [backup]).map((owners, index, all) => {
    const off = owners.filter((owner) => isOffByDesign(cluster, owner)).map(({ name }) => name);
    const replicated = owners
      .filter((owner) => copiesOf(cluster, owner).some(({ kind }) => kind === 'replication'))
      .map(({ name }) => name);
    return instruction({
      title: all.length === 1 ? 'Restore the data' : `Restore the ${index === 0 ? 'highest' : 'next'} priority`,
      warning: index === 0 ? 'Data is lost from here on: every change since the backup.' : '',
      text: paragraph(
        `Restore ${formatList(owners.map(({ name }) => name))}.`,
        replicated.length > 0 && `Leave out ${formatList(replicated, 'or')} if its replica runs.`,
        off.length < owners.length && 'Start each as soon as it is restored.',
        off.length > 0 && `${namesWithVerb(off, 'stays', 'stay')} off.`,
      ),
      expect: off.length < owners.length ? 'clients can work.' : 'no error.',
    });
  });
  const repair = instruction({
    title: 'Repair or replace what has failed',
    text: 'Build a destroyed cluster or witness again, and create lost volumes with the same paths.',
    expect: `the hosts reach the volumes, and the backup software can read ${place}.`,
  });
  const protect = instruction({
    title: 'Protect them again',
    text: 'Check that what was clustered is a role of the cluster again, and that the backup includes it.',
    expect: 'the next backup succeeds.',
  });
  const lead = 'Restore only what is destroyed, with your backup software.';
  return {
    preparations: [
      `Time a restore from ${place}. Keep the backup software, its configuration and its passwords outside the cluster.`,
    ],
    sections: [
      reportSection(copyTitle(cluster, backup), {
        lead,
        ...estimateParts(cluster, [backup], cases),
        steps: [repair, ...restores, protect],
      }),
    ],
  };
}

/** Returns the chapters of all copies that hold something, also of those that no single failure needs. */
export function copyChapters(cluster: Cluster, cases: readonly CopyCase[]): readonly CopyChapter[] {
  const isUsed = (copy: Copy): boolean => contentsOf(cluster, [copy]).length > 0;
  const byServer = groupBy(cluster.replications.all.filter(isUsed), (copy) => destinationOf(cluster, copy));
  return [
    ...[...byServer.values()].map((copies) => replicaChapter(cluster, copies, cases)),
    ...cluster.backups.all.filter(isUsed).map((backup) => backupChapter(cluster, backup, cases)),
  ];
}
