/** The steps that change votes and the witness. */
import { quorumChange } from '../../../interchange/export/powershell/quorum';
import { literal } from '../../../interchange/export/powershell/text';
import { isAtLeast } from '../../../language/schema/version';
import type { Cluster } from '../../../model/cluster';
import { quorumModelOf, quorumSetup, witnessDisk } from '../../../model/quorum';
import { present } from '../../../util/arrays';
import { describeWitnessRemoval } from '../reasons';
import { formatNames, subjectOf, type Part, type WorkContext } from './context';
import { startResource } from './role-steps';
import { block, byHand, byScript, command, joined, onlyIf, stepOf, type Step, type Task } from './step';

const witness = '(Get-ClusterQuorum).QuorumResource';

export function voteSteps({ actions, isAfterWork }: Part, weight: 0 | 1): readonly Step[] {
  const nodes = actions.map(subjectOf);
  const text = weight === 1 ? `Give ${formatNames(nodes)} a vote` : `Take the vote from ${formatNames(nodes)}`;
  const commands = {
    commands: nodes.map((node) => `(Get-ClusterNode -Name ${literal(node)}).NodeWeight = ${weight}`),
    script: nodes.map((node) => `(Get-Node ${literal(node)}).NodeWeight = ${weight}`),
  };
  const reason = isAfterWork ? '' : 'Otherwise the remaining nodes would have no majority.';
  return [stepOf(byScript(text, commands), { reason })];
}

function witnessChange(cluster: Cluster): ReturnType<typeof quorumChange> {
  return quorumChange(cluster, "(Read-Host 'Access key of the storage account' -AsSecureString)");
}

/** The cluster forgets a witness that is removed, so the administrator must have all that is needed to add it again. */
export function witnessNeeds(cluster: Cluster): readonly Task[] {
  const isCloud = quorumModelOf(cluster, cluster.quorum) === 'node_and_cloud_majority';
  return [
    ...(isCloud ? ['the access key of its storage account'] : []),
    ...(cluster.quorum?.values.local_account ? ['the password of its local account'] : []),
    ...(witnessChange(cluster) ? [] : ['its settings, which the design does not have']),
  ].map((what) => byHand(`To add the witness again, you will need ${what}. Have that at hand`));
}

export function removeWitnessSteps({ cluster, step }: Part): readonly Step[] {
  const question = literal('The cluster has another witness than the design. It will get that of the design.');
  const checks = present(witnessChange(cluster)).map(({ test }) =>
    byScript(`Check that the witness is ${quorumSetup(cluster).witness ?? 'that of the design'}`, {
      commands: [`${witness} | Get-ClusterParameter`],
      script: block(`if (${witness} -and -not (${test}))`, [`Read-Answer ${question} 'accept' | Out-Null`]),
    }),
  );
  const remove = command(`Set-ClusterQuorum ${isAtLeast(cluster.version, '2012R2') ? '-NoWitness' : '-NodeMajority'}`);
  const reason = describeWitnessRemoval(cluster, step.measures);
  return [stepOf(byScript('Remove the witness', onlyIf(witness, remove)), { reason, checks })];
}

/** A disk has failed if its storage was off. */
export function addWitnessSteps({ cluster }: Part): readonly Step[] {
  const change = witnessChange(cluster);
  if (!change) return [stepOf(byHand('Add the witness again with Set-ClusterQuorum, as it was before'))];
  const disks = present(cluster.quorum && witnessDisk(cluster.quorum));
  const commands = joined([...disks.map(({ name }) => startResource(name)), command(change.command)]);
  return [stepOf(byScript('Add the witness again', onlyIf(`-not ${witness}`, commands)))];
}

/** A failed witness would wait for its next retry. Its server may still be starting, so an error does not end the script. */
export function restartWitnessSteps({ step }: WorkContext): readonly Step[] {
  if (!step.isWitnessOff) return [];
  const start = `${witness} | Where-Object State -eq 'Failed' | Start-ClusterResource`;
  const commands = { commands: [start], script: [`try { ${start} | Out-Host } catch { Write-Warning "$_" }`] };
  return [stepOf(byScript('Bring the witness online, if it has failed', commands))];
}
