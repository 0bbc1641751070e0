/** The rule `guest/os-unsupported`, explained in docs/rules/guest/os-unsupported.md. */

import { atVersion, type ByVersion, type Version } from '../../../language/schema/version';
import type { VirtualMachine } from '../../../model/elements';
import { ofEach } from '../../../util/arrays';
import type { Checked } from '../../facts/types';
import { machinesIn } from '../../queries/elements';
import { guestSystemOf, type GuestSystem } from '../../queries/guests';
import { releaseName } from '../../queries/releases';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** First version of Windows Server that can be a node of a guest cluster. */
const firstClustered = 2008;

/** First version of Windows Server with Network Load Balancing. */
const firstBalanced = 2000;

/**
 * First guest operating systems with integration services, by release of the host ("Supported Windows guest operating
 * systems for Hyper-V", Microsoft).
 */
const firstIntegrated: ByVersion<number> = { '2008': 2000, '2012': 2003, '2016': 2008 };

/** Finds guest operating systems that do not support what the design requires. */
export const osUnsupported: DeclarationRule = {
  code: 'guest/os-unsupported',
  severity: 'warning',
  about: ['guest_os='],
  check: (declaration, design) => ofEach(machinesIn(declaration), (machine) => tooOld(design, machine)),
};

function tooOld({ cluster, facts }: Checked, machine: VirtualMachine): readonly Found[] {
  const { guest_os: text } = machine.values;
  const system = text === undefined ? undefined : guestSystemOf(text);
  if (text === undefined || !system) return [];
  const clusters = isServerFrom(system, firstClustered) ? [] : facts.guestClusterOf(machine.key);
  const farms = isServerFrom(system, firstBalanced) ? [] : facts.nlbClusterOf(machine.key);
  const reasons = [
    ...clusters.map((name) => `cannot be a node of ${name}: that requires Windows Server 2008 or later`),
    ...farms.map((name) => `cannot be a member of ${name}: Network Load Balancing requires Windows Server`),
    ...withoutServices(machine, system, cluster.version),
  ];
  return reasons.map((reason) => ({
    message: `${machine.name} with ${text} ${reason}.`,
    place: writtenValueOf(machine, 'guest_os'),
  }));
}

function isServerFrom({ kind, generation }: GuestSystem, first: number): boolean {
  return kind === 'server' && generation >= first;
}

/**
 * Returns the features that need integration services if the guest has none. Other operating systems include their own.
 */
function withoutServices({ values }: VirtualMachine, system: GuestSystem, version: Version): readonly string[] {
  if (system.kind === 'other' || system.generation >= atVersion(firstIntegrated, version)) return [];
  const lacks = `has no integration services on ${releaseName(version)}`;
  return [
    ...(values.check_heartbeat ? [`${lacks}, so it sends no heartbeat`] : []),
    ...(shutsDown.has(values.offline_action) ? [`${lacks}, so its host cannot shut it down`] : []),
  ];
}

const shutsDown: ReadonlySet<string> = new Set(['shut_down', 'shut_down_forced']);
