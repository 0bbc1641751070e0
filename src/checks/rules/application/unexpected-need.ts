/** The rule `application/unexpected-need`, explained in docs/rules/application/unexpected-need.md. */

import { type Member, unitOfMember } from '../../../model/applications';
import type { Cluster } from '../../../model/cluster';
import type { Application, Group } from '../../../model/elements';
import { findMember } from '../../../model/member-names';
import { machinesOf, shouldRun } from '../../../model/owners';
import type { Dependency, Ref } from '../../../model/values';
import { present } from '../../../util/arrays';
import { writeTerm } from '../../edits/dependency';
import { replaceValue, setValueOf } from '../../edits/value-fixes';
import type { Checked } from '../../facts/types';
import { formatSomeNames } from '../../phrases';
import { dependencyTermsOf, neededBy } from '../../queries/dependencies';
import { redundantRolesOf } from '../../queries/peers';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';
import { hasStrictestTier } from '../group/priority-order';

/** A larger application would be checked again after a keystroke in any of its members. */
const maxMembers = 50;

/** Compares the needs of an application with what the rest of the design says about its members. */
export const unexpectedNeed: DeclarationRule = {
  code: 'application/unexpected-need',
  severity: 'hint',
  about: ['application'],
  oncePerPlace: true,
  check: ({ parts }, design) =>
    parts.applications.flatMap((application) => {
      const { needs } = application.values;
      const terms = dependencyTermsOf(needs);
      const named = terms.length > maxMembers ? [] : terms.flatMap((ref) => namedMember(design.cluster, ref));
      const twice = repeated(design, application, named, needs);
      // An unknown or repeated name may stand for the one that seems to be missing.
      if (twice.length > 0 || named.length < terms.length) return twice;
      const required = new Set(neededBy(needs));
      return [
        ...named
          .filter(({ ref }) => required.has(ref.key))
          .flatMap(
            (need) =>
              notRunning(application, need) ??
              withoutItsPartners(design, application, need) ??
              startedLast(design.cluster, application, need) ??
              [],
          ),
        ...leftOut(design.cluster, application, named),
      ];
    }),
};

/** A name in `needs`, with the role of the host cluster that it leads to. */
interface NamedMember {
  readonly ref: Ref;
  readonly member: Member;
  readonly role: Group | undefined;
}

function namedMember(cluster: Cluster, ref: Ref): readonly NamedMember[] {
  return present(findMember(cluster, ref.key)).map((member) => {
    const unit = unitOfMember(cluster, member);
    const key = unit?.kind === 'virtual_machine' ? unit.group : unit?.kind === 'group' ? unit.key : undefined;
    return { ref, member, role: cluster.groups.get(key) };
  });
}

function repeated(
  design: Checked,
  application: Application,
  named: readonly NamedMember[],
  expression: Dependency | undefined,
): readonly Found[] {
  if (!expression || expression.kind === 'resource') return [];
  const seen = new Set<string>();
  return expression.operands.flatMap((operand): readonly Found[] => {
    if (operand.kind !== 'resource') return repeated(design, application, named, operand);
    const { key, name, place } = operand.ref;
    if (!seen.has(key)) {
      seen.add(key);
      return [];
    }
    const role = named.find(({ ref }) => ref.key === key)?.role;
    const others = (role ? redundantRolesOf(design, role) : []).filter(
      (other) => !named.some((need) => need.role === other),
    );
    const message = `${name} is named twice in the needs of ${application.name}.`;
    return [
      { message, severity: 'warning', place, fixes: others.map((other) => replaceValue(place, writeTerm(other.name))) },
    ];
  });
}

function notRunning({ name }: Application, { ref, member, role }: NamedMember): Found | undefined {
  const isOff = member.kind === 'virtual_machine' && member.values.state !== 'running';
  const stopped = isOff ? member : role && !shouldRun(role) ? role : undefined;
  return (
    stopped && {
      message: `${name} needs ${ref.name}, which is not running at the start.`,
      severity: 'info',
      place: ref.place,
      related: [
        {
          place: writtenValueOf(stopped, stopped.values.state ? 'state' : 'priority'),
          message: 'This keeps it from running.',
        },
      ],
    }
  );
}

/** Reports one member of a guest cluster, an NLB cluster or a redundant set, where any of them would do. */
function withoutItsPartners(
  design: Checked,
  { name }: Application,
  { ref, member, role }: NamedMember,
): Found | undefined {
  const { cluster, facts } = design;
  const { place } = ref;
  if (member.kind === 'workload') return undefined;
  const machines: readonly Member[] = member.kind === 'group' ? machinesOf(member) : [member];
  const [machine, second] = machines;
  const [parent] = machine && !second ? [...facts.guestClusterOf(machine.key), ...facts.nlbClusterOf(machine.key)] : [];
  if (parent !== undefined) {
    const roles = cluster.guestClusters.get(parent.toLowerCase())?.groups ?? [];
    return {
      message: `${name} needs ${ref.name} itself, so it is down even while the other members of ${parent} serve.`,
      place,
      fixes: [...roles.map((one) => one.name), parent].map((meant) => replaceValue(place, writeTerm(meant))),
    };
  }
  const partners = role ? redundantRolesOf(design, role).filter((other) => other !== role) : [];
  if (partners.length === 0) return undefined;
  return {
    message: `${name} needs ${ref.name} itself, although an anti-affinity class pairs it with ${formatSomeNames(partners)}.`,
    detail: `If one of them is enough, write (${[ref, ...partners].map((one) => writeTerm(one.name)).join(' or ')}).`,
    place,
  };
}

function startedLast(cluster: Cluster, application: Application, { ref, role }: NamedMember): Found | undefined {
  if (role?.values.priority !== 'low' || !hasStrictestTier(cluster, application)) return undefined;
  return {
    message: `${application.name} has the strictest tier, but needs ${ref.name}, which has the priority low.`,
    place: ref.place,
    related: [{ place: writtenValueOf(role, 'priority'), message: 'Its priority is set here.' }],
    fixes: [setValueOf(role, 'priority', 'high')],
  };
}

/** Reports a role that all roles of the application start after. Domain controllers are needed without being named. */
function leftOut(cluster: Cluster, application: Application, named: readonly NamedMember[]): readonly Found[] {
  const [first] = named;
  const controllers = cluster.settings?.values.domain_controllers ?? [];
  const isMissing = ({ key }: Ref): boolean =>
    named.every(({ role }) => role?.values.starts_after?.some((earlier) => earlier.key === key)) &&
    present(cluster.groups.get(key)).some(
      (role) => !machinesOf(role).some((machine) => controllers.some((one) => one.key === machine.key)),
    );
  const missing = first?.role?.values.starts_after?.find(isMissing);
  if (!missing) return [];
  return [
    {
      message: `${application.name} does not need ${missing.name}, although all its roles start after it.`,
      detail: `It counts as serving while ${missing.name} is down.`,
      place: writtenValueOf(application, 'needs'),
    },
  ];
}
