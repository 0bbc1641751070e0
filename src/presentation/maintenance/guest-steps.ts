/** The steps of a maintenance plan for guest clusters and NLB clusters, in words. */
import type { GuestStep } from '../../analysis/maintenance/guest-steps';
import { hasAvailabilityGroup } from '../../model/replicas';

function describeGuestStep(step: GuestStep): string {
  if (step.action === 'wait_for_witness') return `wait until the witness of ${step.guest} is online`;
  if ('member' in step)
    return step.action === 'drain_nlb_host' ? `drain NLB member ${step.member}` : `start NLB on ${step.member}`;
  const move = `${step.group.name} to ${step.to}`;
  if (step.action === 'move_member') return `move ${move} by quick migration`;
  return hasAvailabilityGroup(step.group) ? `fail over ${move} in SQL Server` : `move ${move} in its guest cluster`;
}

/** Returns `move Print to V2 in its guest cluster, then drain NLB member W1`; empty without steps. */
export function describeGuestSteps(steps: readonly GuestStep[]): string {
  return steps.map(describeGuestStep).join(', then ');
}
