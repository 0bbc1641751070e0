import type { Declaration } from '../../language/declaration';
import { lostBytes } from '../../language/tokens';
import type { BoundDeclaration } from '../../model/bind/declaration';
import { hostVolumeOf, resolvePath, type Resolution } from '../../model/paths';
import { shareOfPath } from '../../model/shares';
import { ofEach, together } from '../../util/arrays';
import { elementsIn, looseMachinesIn, resourcesIn } from '../queries/elements';
import { filesIn } from '../queries/files';
import { danglingIn, referencesIn, type Namespace, type Reference } from '../queries/names';
import { brokenTextIn, unknownKeywordsIn, unknownLabelsIn, type BrokenText } from '../queries/unparsed';
import type { Checked } from '../rule';
import { all, nothing, type FactTable } from './fact';

/** Facts about names: which are used, which are not declared, and which may be declared in text that could not be read. */
export interface NameFacts {
  /** By disk key: one entry for each use of the disk. */
  readonly diskUses: true;
  /** By name in lower case: one entry for each reference to a network, a resource or a storage. */
  readonly networkUses: true;
  readonly resourceUses: true;
  readonly storageUses: true;
  /** By attribute: names to which it is set. Only for attributes whose value must be unique. */
  readonly taken: string;
  /** By name in lower case: references in scenarios that can mean a group. */
  readonly groupsNamed: Reference;
  /** By `danglingKey`: references to undeclared names. */
  readonly dangling: Reference;
  /** Text with syntax errors. By each word in it, in lower case, and by `anyKey`. */
  readonly brokenTexts: BrokenText;
  /** Labels of unknown blocks, in lower case. */
  readonly unknownLabels: true;
  /** By `anyKey`: unknown keywords of top-level blocks. */
  readonly unknownKeywords: string;
  /** By file: declarations with bytes that could not be decoded. */
  readonly damaged: Declaration;
}

/** Returns a key for references that are looked up in the same namespaces. */
export function danglingKey({ namespaces }: Pick<Reference, 'namespaces'>): string {
  return namespaces.join(' ');
}

/** Attributes whose value must be unique: a name that is already in use cannot be the corrected spelling. */
const exclusive: ReadonlySet<string> = new Set(['configuration', 'physical_disk', 'storage_class', 'passthrough_disk']);

export const nameFacts: FactTable<NameFacts> = {
  diskUses: { collect: (bound, design) => together(usesIn(bound, design, 'disk'), disksOfPathsIn(bound, design)) },
  networkUses: { collect: (bound, design) => usesIn(bound, design, 'network') },
  resourceUses: { collect: (bound, design) => usesIn(bound, design, 'resource') },
  storageUses: {
    about: ['storage=', 'replica', 'scenario'],
    collect: (bound, design) => usesIn(bound, design, 'storage'),
  },
  taken: {
    collect: ({ uses }) =>
      ofEach(uses, ({ attribute, ref }) => (exclusive.has(attribute) ? [[attribute, ref.key] as const] : [])),
  },
  groupsNamed: {
    about: ['scenario'],
    collect: (bound, design) =>
      elementsIn(bound, 'scenario').length === 0
        ? nothing
        : referencesIn(bound, design)
            .filter(({ namespaces }) => namespaces.includes('group'))
            .map((reference) => [reference.ref.key, reference]),
  },
  dangling: {
    collect: (bound, design) => danglingIn(bound, design).map((reference) => [danglingKey(reference), reference]),
  },
  brokenTexts: { collect: brokenTextIn },
  unknownLabels: { collect: (bound) => unknownLabelsIn(bound).map((label) => [label, true]) },
  unknownKeywords: { collect: (bound) => all(unknownKeywordsIn(bound)) },
  damaged: {
    collect: ({ declaration }) => (declaration.text.includes(lostBytes) ? [[declaration.file, declaration]] : []),
  },
};

type Uses = readonly (readonly [string, true])[];

function usesIn(bound: BoundDeclaration, design: Checked, namespace: Namespace): Uses {
  return referencesIn(bound, design)
    .filter(({ namespaces }) => namespaces.includes(namespace))
    .map(({ ref }) => [ref.key, true]);
}

/** Disks are also used by files on them, and by volumes mounted in their folders. */
function disksOfPathsIn(bound: BoundDeclaration, design: Checked): Uses {
  const { cluster } = design;
  const use = (key: string | undefined): Uses => (key === undefined ? nothing : [[key, true]]);
  const useDisk = (path: string, resolution: Resolution): Uses => {
    if (resolution.kind === 'volume') return use(resolution.disk.key);
    return resolution.kind === 'share' ? use(shareOfPath(cluster, path)?.key) : nothing;
  };
  return together(
    ofEach(filesIn(bound, design), ({ path, resolution }) => useDisk(path.text, resolution)),
    ofEach(otherPathsIn(bound), (path) => useDisk(path, resolvePath(cluster, path))),
    ofEach(bound.parts.volumes, (volume) => use(hostVolumeOf(cluster, volume)?.disk)),
  );
}

/** Returns the paths of virtual machines that are not clustered, and of other resources. */
function otherPathsIn(bound: BoundDeclaration): readonly string[] {
  const ofMachines = ofEach(looseMachinesIn(bound), ({ vhds, values }) => [
    ...vhds.flatMap((vhd) => [vhd.path, vhd.values.parent]),
    values.configuration_path,
  ]);
  const ofOthers = ofEach(resourcesIn(bound), (resource) => {
    if (resource.kind === 'file_share') return [resource.values.path];
    return resource.kind === 'generic_script' ? [resource.values.script_file_path] : nothing;
  });
  return ofEach([ofMachines, ofOthers], (paths) => ofEach(paths, (path) => (path ? [path.text] : nothing)));
}
