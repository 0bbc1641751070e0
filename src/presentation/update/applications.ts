/** The applications that a virtual machine joins or leaves in an update. */

import { addToApplications, applicationNamesIn } from '../../checks/edits/application-members';
import { removeNeeds } from '../../checks/edits/dependency';
import type { FormEdit } from '../../checks/edits/properties/attributes';
import { attributeIn } from '../../checks/edits/text';
import { dependencyTermsOf } from '../../checks/queries/dependencies';
import { nameIn } from '../../interchange/import/inventory/targets';
import { membersBehind } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import type { Application, VirtualMachine } from '../../model/elements';
import { findMember } from '../../model/member-names';
import { groupBy, unique } from '../../util/arrays';
import { memoize } from '../../util/memoize';

/** `machine` is a key. */
export interface Membership {
  readonly machine: string;
  readonly application: string;
  readonly joins: boolean;
}

export function applicationsIn(cluster: Cluster, text = ''): readonly string[] {
  return applicationNamesIn(cluster, text.replaceAll('\n', ',')).flatMap((name) => nameIn(name));
}

/** The applications that name each element in their needs. */
const namingApplications = memoize((cluster: Cluster) =>
  groupBy(
    cluster.applications.all.flatMap((application) =>
      unique(dependencyTermsOf(application.values.needs), ({ key }) => key).map(({ key }) => ({ key, application })),
    ),
    ({ key }): unknown => findMember(cluster, key),
  ),
);

export function applicationsNaming(cluster: Cluster, machine: VirtualMachine): readonly Application[] {
  return (namingApplications(cluster).get(machine) ?? []).map(({ application }) => application);
}

/** Compares the cells in the design and in a list. As in an import, a virtual machine that does not run joins no application. */
export function changedMemberships(
  cluster: Cluster,
  machine: VirtualMachine,
  { inDesign, inList }: Readonly<Record<'inDesign' | 'inList', string>>,
  isRunning: boolean,
): readonly Membership[] {
  const [has, wanted] = [applicationsIn(cluster, inDesign), applicationsIn(cluster, inList)];
  const isIn = (names: readonly string[], name: string): boolean =>
    names.some((one) => one.toLowerCase() === name.toLowerCase());
  const direct = applicationsNaming(cluster, machine);
  const left = direct.filter(({ name }) => wanted.length > 0 && !isIn(wanted, name));
  // An application can need it through one that it leaves.
  const isLost = (name: string): boolean => {
    const application = cluster.applications.get(name.toLowerCase());
    return (
      !!application && !direct.includes(application) && left.some((one) => membersBehind(cluster, application).has(one))
    );
  };
  const joined = isRunning ? wanted.filter((name) => !isIn(has, name) || isLost(name)) : [];
  return [
    ...joined.map((application) => ({ machine: machine.key, application, joins: true })),
    ...left.map(({ name }) => ({ machine: machine.key, application: name, joins: false })),
  ];
}

export function joinApplications(design: Design, memberships: readonly Membership[]): FormEdit {
  const byMachine = groupBy(
    memberships.filter(({ joins }) => joins),
    ({ machine }) => machine,
  );
  return addToApplications(
    design,
    new Map([...byMachine].map(([key, own]) => [key, own.map((one) => one.application)])),
  );
}

/** Returns the edit of each application that virtual machines leave, by its name. It is refused if none would remain. */
export function leaveApplications(
  { cluster }: Design,
  memberships: readonly Membership[],
): ReadonlyMap<string, FormEdit> {
  const leaving = groupBy(
    memberships.filter(({ joins }) => !joins),
    ({ application }) => application,
  );
  return new Map(
    [...leaving].map(([name, own]): [string, FormEdit] => {
      const [application, keys] = [
        cluster.applications.get(name.toLowerCase()),
        new Set(own.map((one) => one.machine)),
      ];
      const places = dependencyTermsOf(application?.values.needs).flatMap(({ key, place }) =>
        keys.has(key) ? place : [],
      );
      const edit =
        application && removeNeeds(application.declaration, attributeIn(application.block, 'needs')?.value, places);
      return [
        name,
        edit
          ? { edits: [edit] }
          : { refused: `${name} would need nothing any more. Rename or delete it in the side bar.` },
      ];
    }),
  );
}
