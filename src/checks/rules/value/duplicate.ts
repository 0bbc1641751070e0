/** The rule `value/duplicate`, explained in docs/rules/value/duplicate.md. */

import type { Severity } from '../../../language/declaration';
import type { UniqueKind } from '../../../language/schema/types';
import { blocks } from '../../../language/schema/schema';
import { writeString } from '../../../language/tokens';
import { readAddress, readSubnet, subnetBoundary, subnetContains, writeAddress } from '../../../model/addresses';
import type { BoundDeclaration } from '../../../model/bind/declaration';
import type { Cluster } from '../../../model/cluster';
import { findGroup } from '../../../model/guest-clusters';
import { shouldRun } from '../../../model/owners';
import { successorOf } from '../../edits/unused-values';
import { setValue } from '../../edits/value-fixes';
import type { Checked } from '../../facts/types';
import { placeOfValue, type AnyElement, type ConstrainedValue } from '../../queries/constraints';
import { allGroupsIn } from '../../queries/elements';
import { formatProblems } from '../../queries/text-formats';
import { maxCopies, uniqueKeyOf, uniqueValues } from '../../queries/unique-values';
import type { DeclarationRule, Found } from '../../rule';

/** Finds values that another element already has, although the schema says that they are unique. */
export const duplicateValue: DeclarationRule = {
  code: 'value/duplicate',
  severity: 'error',
  about: uniqueValues.about,
  oncePerPlace: true,
  check: (bound, design) => uniqueValues.find(bound, (value) => duplicate(bound, design, value)),
};

const consequences: Readonly<Record<UniqueKind, string>> = {
  address: 'Only one of them can come online.',
  'computer name': 'A name belongs to one computer or role in DNS and Active Directory.',
  LUN: 'The two are one disk, unless the storage presents them through different targets.',
  GUID: 'A path with this GUID leads to only one of the volumes.',
  share: 'Its files count only for one of the disks.',
};

function duplicate(bound: BoundDeclaration, { cluster, facts }: Checked, own: ConstrainedValue): readonly Found[] {
  const { element, schema, value } = own;
  const key = uniqueKeyOf(own);
  if (key === undefined || !schema.unique) return [];
  const equal = facts.uniqueValues(key).slice(0, maxCopies);
  if (!equal.some((other) => other.element.block === element.block)) return [];
  // A computer keeps its name against a role, wherever it is declared.
  const first = equal.find((other) => other.element.group === undefined) ?? equal[0];
  if (!first || first.element.block === element.block) return [];
  if (['cluster', 'guest_cluster'].includes(first.element.kind) && coreGroup.test(element.group ?? '')) return [];
  const { noun, label } = blocks[first.element.kind];
  // Another rule reports two blocks of one name.
  if (label === 'name' && first.element.kind === element.kind && first.element.key === element.key) return [];
  const attribute = own.attribute ?? schema.unless;
  const free = alternatives(bound, cluster, own).find(
    (other) => facts.uniqueValues(uniqueKeyOf({ ...own, value: other }) ?? key).length === 0,
  );
  const user = label === 'name' ? `${noun} ${first.element.name}` : `another ${noun}`;
  const owner = element.group === undefined ? '' : ` of ${blocks[element.kind].noun} ${element.name}`;
  return [
    {
      message: `The ${schema.unique} ${String(value)}${owner} is already used by ${user}.`,
      detail: consequences[schema.unique],
      severity: severityOf(cluster, schema.unique, element, first.element),
      place: placeOfValue(own),
      related: [{ place: placeOfValue(first), message: 'It is also used here.' }],
      fixes:
        attribute && free
          ? [setValue(element, attribute, typeof free === 'number' ? `${free}` : writeString(free))]
          : [],
    },
  ];
}

/** An address or a name keeps a resource offline if both of its users are meant to run in one cluster. */
function severityOf(cluster: Cluster, kind: UniqueKind, element: AnyElement, first: AnyElement): Severity {
  if (kind === 'LUN') return 'info';
  const role = findGroup(cluster, element.group);
  if (!role || !shouldRun(role)) return 'warning';
  const firstRole = findGroup(cluster, first.group);
  if (!firstRole) return 'error';
  return shouldRun(firstRole) && firstRole.guestCluster === role.guestCluster ? 'error' : 'warning';
}

/** The core group has the network name of the cluster itself. Windows translates its name, `Cluster Group`. */
const coreGroup = /^(?:core\b|cluster ?gr|gr.* cl[uú]ster)/;

/** The distances at which a free number is looked for. */
const steps = Array.from({ length: 32 }, (_, index) => index + 1);

/** Returns valid values that a copy could have, the most likely first. */
function alternatives(
  bound: BoundDeclaration,
  { networks }: Cluster,
  { element, schema, value }: ConstrainedValue,
): readonly (string | number)[] {
  if (typeof value === 'number') return steps.map((step) => value + step);
  const text = String(value);
  if (schema.unique === 'computer name') {
    const role = allGroupsIn(bound).find(({ key }) => key === element.group);
    return [role?.name ?? '', successorOf(text)].filter((name) => !formatProblems['computer name'](name));
  }
  const address = readAddress(text);
  if (!address) return [];
  const subnets = networks.all
    .flatMap(({ values }) => readSubnet(values.subnet ?? '') ?? [])
    .filter((subnet) => subnetContains(subnet, address));
  return steps
    .map((step) => ({ ...address, parts: address.parts.with(-1, (address.parts.at(-1) ?? 0) + step) }))
    .filter((next) => subnets.every((subnet) => subnetContains(subnet, next) && !subnetBoundary(subnet, next)))
    .map(writeAddress);
}
