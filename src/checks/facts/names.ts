/** Facts about names: which are used, and which are not declared. */

import { lostBytes } from '../../language/tokens';
import type { BoundDeclaration } from '../../model/bind/declaration';
import type { Cluster } from '../../model/cluster';
import { isConfiguration, isVirtualMachine } from '../../model/elements';
import type { Namespace } from '../../model/kinds';
import { filePathsOf } from '../../model/needs/storage';
import { hostVolumeOf, resolvePath, type Resolution } from '../../model/paths';
import { shareOfPath } from '../../model/shares';
import { ofEach, concatenated } from '../../util/arrays';
import { elementsIn, standaloneMachinesIn, resourcesIn } from '../queries/elements';
import { filesIn } from '../queries/files';
import { danglingIn, referencesIn, type Reference } from '../queries/names';
import { brokenTextIn, unknownKeywordsIn, unknownLabelsIn, unreadWitnessesIn } from '../queries/unparsed';
import { underAnyKey, noFacts, type FactTable } from './fact';
import type { Checked, NameFacts } from './types';

/** Returns a key for references that are looked up in the same namespaces. */
export function danglingKey({ namespaces }: Pick<Reference, 'namespaces'>): string {
  return namespaces.join(' ');
}

/** Attributes whose value must be unique: a name that is already in use cannot be the corrected spelling. */
const exclusive: ReadonlySet<string> = new Set(['configuration', 'physical_disk', 'storage_class', 'passthrough_disk']);

export const nameFacts: FactTable<NameFacts> = {
  diskUses: { collect: (bound, design) => concatenated(usesIn(bound, design, 'disk'), disksOfPathsIn(bound, design)) },
  networkUses: { collect: (bound, design) => usesIn(bound, design, 'network') },
  resourceUses: { collect: (bound, design) => usesIn(bound, design, 'resource') },
  storageUses: {
    about: ['storage=', 'replica', 'scenario'],
    collect: (bound, design) => usesIn(bound, design, 'storage'),
  },
  takenValues: {
    collect: ({ uses }) =>
      ofEach(uses, ({ attribute, ref }) => (exclusive.has(attribute) ? [[attribute, ref.key] as const] : [])),
  },
  groupsNamed: {
    about: ['scenario'],
    collect: (bound, design) =>
      elementsIn(bound, 'scenario').length === 0
        ? noFacts
        : referencesIn(bound, design)
            .filter(({ namespaces }) => namespaces.includes('group'))
            .map((reference) => [reference.ref.key, reference]),
  },
  dangling: {
    collect: (bound, design) => danglingIn(bound, design).map((reference) => [danglingKey(reference), reference]),
  },
  brokenTexts: { collect: brokenTextIn },
  unknownLabels: { collect: (bound) => unknownLabelsIn(bound).map((label) => [label, true]) },
  unreadWitnesses: { collect: (bound) => underAnyKey(unreadWitnessesIn(bound)) },
  unknownKeywords: { collect: (bound) => underAnyKey(unknownKeywordsIn(bound)) },
  undecodable: {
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
  const use = (key: string | undefined): Uses => (key === undefined ? noFacts : [[key, true]]);
  const useDisk = (path: string, resolution: Resolution): Uses => {
    if (resolution.kind === 'volume') return use(resolution.disk.key);
    return resolution.kind === 'share' ? use(shareOfPath(cluster, path)?.key) : noFacts;
  };
  return concatenated(
    ofEach(filesIn(bound, design), ({ path, resolution }) => useDisk(path.text, resolution)),
    ofEach(otherPathsIn(cluster, bound), (path) => useDisk(path, resolvePath(cluster, path))),
    ofEach(bound.parts.volumes, (volume) => use(hostVolumeOf(cluster, volume)?.disk)),
  );
}

/** Returns the paths of virtual machines that are not clustered, and of other resources. */
function otherPathsIn(cluster: Cluster, bound: BoundDeclaration): readonly string[] {
  const others = resourcesIn(bound).filter((one) => !isVirtualMachine(one) && !isConfiguration(one));
  return ofEach([...standaloneMachinesIn(bound), ...others], (one) =>
    filePathsOf(cluster, one).map(({ text }) => text),
  );
}
