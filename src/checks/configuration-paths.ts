/**
 * Makes an error a warning if only the `configuration_path` of a clustered virtual machine causes it, because `check`
 * must pass what release 1.0 passes. Such a path can bring a disk into a role, which concerns many rules.
 */

import { isSamePlace, type Finding } from '../language/declaration';
import { bindDeclaration, partsIn, type BoundDeclaration } from '../model/bind/declaration';
import { buildCluster } from '../model/build';
import type { Cluster } from '../model/cluster';
import type { Design } from '../model/design';
import { isVirtualMachine, type Group, type Resource, type VirtualMachine } from '../model/elements';
import { resolveInGroup } from '../model/paths';
import { groupBy } from '../util/arrays';
import { isPartlyConnected } from './queries/disks';

/** These areas are about how a value is written, and not about the disk that it leads to. */
const areasOfText = /^(?:language|value|version)\//;

/** These rules judge each path alone and report at that path, so the place of a finding identifies its cause. */
const codesOfOnePath = ['storage/guid-mismatch', 'storage/path-not-clustered', 'storage/unknown-volume'];

function hasPath(resource: Resource): resource is VirtualMachine {
  return isVirtualMachine(resource) && resource.group !== '' && resource.values.configuration_path !== undefined;
}

/** The disk of the first `vhd` is needed anyway, and a Cluster Shared Volume that all nodes reach ties no role. */
function addsDisk(cluster: Cluster, { values, vhds, group }: VirtualMachine): boolean {
  const [stated, usual] = [values.configuration_path, vhds[0]?.path].map((path) => {
    const found = path && resolveInGroup(cluster, path.text, group);
    return found?.kind === 'volume' ? found.disk : undefined;
  });
  if (!stated || stated === usual) return false;
  const storage = cluster.storages.get(stated.values.storage?.key);
  return !stated.values.shared_volume || !storage || isPartlyConnected(cluster, storage);
}

export function hasConfigurationDisks({ cluster }: Design): boolean {
  return cluster.virtualMachines.all.some((machine) => hasPath(machine) && addsDisk(cluster, machine));
}

function errorsAtPaths({ virtualMachines }: Cluster, errors: readonly Finding[]): readonly Finding[] {
  // A virtual machine outside the cluster can inherit the same path.
  const usersByPath = groupBy(virtualMachines.all, ({ values }) => values.configuration_path?.place.span);
  return errors.filter(
    ({ code, place }) => codesOfOnePath.includes(code) && usersByPath.get(place.span)?.every(hasPath),
  );
}

function roleWithoutPaths(role: Group): Group {
  const resources = role.resources.map((resource) =>
    hasPath(resource) ? { ...resource, values: { ...resource.values, configuration_path: undefined } } : resource,
  );
  return { ...role, resources };
}

function declarationWithoutPaths({ declaration, defaults }: BoundDeclaration): BoundDeclaration {
  const written = bindDeclaration(declaration, defaults);
  const declared = written.declared.map((each) =>
    each.kind === 'group' ? { kind: each.kind, element: roleWithoutPaths(each.element) } : each,
  );
  return { ...written, declared, parts: partsIn(declared) };
}

function isError({ severity }: Finding): boolean {
  return severity === 'error';
}

function isAmong(findings: readonly Finding[], { place }: Finding): boolean {
  return findings.some((other) => isSamePlace(other.place, place));
}

/** Runs the rules with some codes on another design. */
type FindingsOf = (other: Design, codes: readonly string[]) => readonly Finding[];

/** Returns the errors that vanish without the paths. This builds a second cluster, which few designs need. */
function errorsOfAddedDisks(design: Design, errors: readonly Finding[], findingsOf: FindingsOf): readonly Finding[] {
  const open = errors.filter(({ code }) => !codesOfOnePath.includes(code));
  if (open.length === 0 || !hasConfigurationDisks(design)) return [];
  const byCode = groupBy(open, ({ code }) => code);
  const { cluster } = buildCluster(design.bound.map(declarationWithoutPaths), design.cluster.version, undefined);
  const withoutPaths = findingsOf({ documents: design.documents, bound: cluster.bound, cluster }, [...byCode.keys()]);
  return [...byCode].flatMap(([code, ofRule]) => {
    const remaining = withoutPaths.filter((finding) => finding.code === code && isError(finding));
    // A path can also move an error that has another cause to a new place.
    const hasMoved = remaining.some((finding) => !isAmong(ofRule, finding));
    return hasMoved ? [] : ofRule.filter((finding) => !isAmong(remaining, finding));
  });
}

export function withPathErrorsAsWarnings(
  design: Design,
  findings: readonly Finding[],
  findingsOf: FindingsOf,
): readonly Finding[] {
  const errors = findings.filter((finding) => isError(finding) && !areasOfText.test(finding.code));
  if (errors.length === 0) return findings;
  const lowered = new Set([
    ...errorsAtPaths(design.cluster, errors),
    ...errorsOfAddedDisks(design, errors, findingsOf),
  ]);
  return findings.map((finding) => (lowered.has(finding) ? { ...finding, severity: 'warning' } : finding));
}
