/** The instructions for an availability group: its forced failover, and the way back to its first primary. */
import { sources } from '../../language/sources';
import type { AvailabilityGroup } from '../../model/elements';
import type { ForcedFailover } from '../../simulation/cluster/interventions';
import { formatList, paragraph } from '../../util/text';
import { describeOutdated, inSqlServer, instruction, sqlIdentifier, sqlString, type Instruction } from './instruction';

function alter(name: string): string {
  return `ALTER AVAILABILITY GROUP ${sqlIdentifier(name)}`;
}

function replicaOn({ replicas }: AvailabilityGroup, node: string) {
  return replicas.find(({ key }) => key === node.toLowerCase());
}

function lossOf(group: AvailabilityGroup, step: ForcedFailover): string {
  const { from, to, risk } = step;
  if (risk === undefined && from === to) return `No data is lost: ${to} has the last primary replica.`;
  if (risk === undefined)
    return `No data is lost if is_failover_ready is 1 for each database on ${to}. Look it up first, in sys.dm_hadr_database_replica_cluster_states. Otherwise data may be lost: choose the replica with the highest end_of_log_lsn.`;
  if (risk === 'outdated')
    return `Data may be lost: the replica on ${to} ${describeOutdated(step)}. All transactions since then can be missing.`;
  const why = {
    asynchronous: `the replica on ${replicaOn(group, to)?.isSynchronous ? from : to} is asynchronous`,
    unconfirmed: `${to} was down when quorum was lost`,
  }[risk];
  return `Data may be lost: ${why}. Transactions that have not reached ${to} will be missing.`;
}

/** Says how to find the replica with the newest data; empty if nothing is at risk, or there is no choice. */
function describeChoice({ to, risk, newer, alternatives }: ForcedFailover): string {
  const unable = newer.filter((name) => !alternatives.includes(name));
  return paragraph(
    unable.length > 0 && `If ${formatList(unable, 'or')} can take over in time, prefer that: the data there is newer.`,
    risk !== undefined &&
      alternatives.length > 0 &&
      `Compare end_of_log_lsn in sys.dm_hadr_database_replica_states on ${formatList([to, ...alternatives])} first: the highest has the newest data. Only choose a node that clients can reach.`,
  );
}

export function forceGroupInstruction(group: AvailabilityGroup, step: ForcedFailover): Instruction {
  const { name, from, to, risk } = step;
  const note = paragraph(
    from === to && 'After forced quorum, even the last primary needs this command.',
    group.replicas.length > 1 &&
      `The other replicas are then suspended, and the transaction logs on ${to} grow until you resume them. Resume those that run at once, as the way back describes.`,
  );
  return instruction({
    title: `Force ${name} to fail over to ${to}`,
    precondition:
      from === to
        ? 'Only if no other replica has become the primary since.'
        : paragraph(
            `Only if no client can reach the old primary on ${from}: otherwise both copies are changed.`,
            risk !== undefined && `If ${from}, or the connection to it, can be repaired in time, prefer that.`,
            describeChoice(step),
          ),
    loss: lossOf(group, step),
    mayLoseData: risk !== undefined,
    ...inSqlServer(to, [`${alter(name)} FORCE_FAILOVER_ALLOW_DATA_LOSS;`], note),
    page: sources.forcedFailover,
  });
}

/** Returns the instruction that resumes the replicas which a forced failover has suspended; none if there are no others. `isRepaired`: the run has no failure left. */
export function resumeInstructions(
  group: AvailabilityGroup,
  { name, from, to, risk, newer }: ForcedFailover,
  isRepaired: boolean,
): readonly Instruction[] {
  const others = group.replicas.filter((one) => one !== replicaOn(group, to)).map((one) => one.name);
  if (others.length === 0) return [];
  const mayLoseData = risk !== undefined;
  const note =
    'Run it for each database, with its name between the brackets. A replica that has kept running need not wait for the others.';
  return [
    instruction({
      title: `Resume the databases of ${name} on ${formatList(others)}`,
      precondition: paragraph(
        isRepaired && 'The simulation takes this step as done, but SQL Server does not do it by itself.',
        from !== to &&
          `To save what only ${formatList([from, ...newer])} ${newer.length > 0 ? 'have' : 'has'} received, first create a database snapshot of each suspended database.`,
      ),
      loss: `This discards every transaction that ${to} has never received.`,
      mayLoseData,
      ...inSqlServer(formatList(others), ['ALTER DATABASE [name of the database] SET HADR RESUME;'], note),
      page: sources.resumeDatabase,
    }),
  ];
}

/** Returns the instructions that move the primary from one node back to another, without loss. */
export function groupFailbackInstructions(group: AvailabilityGroup, from: string, to: string): readonly Instruction[] {
  const { name } = group;
  const failover = instruction({
    title: `Fail ${name} back to ${to}`,
    precondition: `Only when each database on ${to} is SYNCHRONIZED (synchronization_state_desc in sys.dm_hadr_database_replica_states).`,
    loss: 'No data is lost, but clients are disconnected.',
    ...inSqlServer(to, [`${alter(name)} FAILOVER;`]),
    page: sources.plannedFailover,
  });
  const asynchronous = [from, to].filter((node) => replicaOn(group, node)?.isSynchronous === false);
  if (asynchronous.length === 0) return [failover];
  const setMode = (mode: 'synchronous' | 'asynchronous', primary: string, note: string): Instruction => {
    const commands = asynchronous.map(
      (node) =>
        `${alter(name)} MODIFY REPLICA ON ${sqlString(node)} WITH (AVAILABILITY_MODE = ${mode.toUpperCase()}_COMMIT);`,
    );
    return instruction({
      title: `Make ${name} ${mode} on ${formatList(asynchronous)}`,
      ...inSqlServer(primary, commands, `For a named instance, add a backslash and its name after the node. ${note}`),
      page: sources.availabilityMode,
    });
  };
  return [
    setMode('synchronous', from, 'Each commit then waits for the other replica.'),
    failover,
    setMode('asynchronous', to, 'This restores the mode of the design.'),
  ];
}
