/** The rule `version/not-available`, explained in docs/rules/version/not-available.md. */

import { blockHeaderOf, type Fix, type Place } from '../../../language/declaration';
import { isAtLeast, type Version } from '../../../language/schema/version';
import type { Span } from '../../../language/span';
import type { AtStatement, Attribute, Block } from '../../../language/tree';
import type { BoundDeclaration } from '../../../model/bind/declaration';
import type { Cluster } from '../../../model/cluster';
import { diskFormatOf, diskFormats } from '../../../model/disk-formats';
import { labelOfKind } from '../../../model/kinds';
import { resolvePath } from '../../../model/paths';
import { isSharePath } from '../../../model/quorum';
import { concatenated, ofEach } from '../../../util/arrays';
import { withArticle } from '../../../util/text';
import { removeStatement } from '../../edits/text';
import { machineFilesIn } from '../../queries/files';
import {
  guestRelease,
  isUnsupported,
  raiseRelease,
  releaseName,
  unsupportedKeywords,
  type UnsupportedAttribute,
  type UnsupportedKeywords,
} from '../../queries/releases';
import type { DeclarationRule, Found } from '../../rule';

/** First release that supports virtual machines with files on a file share. */
const sharesSince: Version = '2012';

/** Finds features that the declared release does not support yet, including those in `defaults`. */
export const notAvailable: DeclarationRule = {
  code: 'version/not-available',
  severity: 'error',
  oncePerPlace: true,
  check: (bound, { cluster }) =>
    concatenated(unsupportedBlocks(bound, cluster), unsupportedFiles(bound, cluster), diskReplicas(bound, cluster)),
};

/** First release with Storage Replica. Availability groups depend on the version of SQL Server instead. */
const storageReplicaSince: Version = '2016';

function diskReplicas({ parts }: BoundDeclaration, cluster: Cluster): readonly Found[] {
  const [since, { version }] = [storageReplicaSince, cluster];
  if (isAtLeast(version, since)) return none;
  return ofEach(parts.disks, ({ name, replica }) => {
    if (!replica) return none;
    const wording = wordingOf(
      { what: 'Storage Replica', since, effect: `disk ${name} cannot have a replica` },
      version,
    );
    return [{ ...wording, place: blockHeaderOf(replica), fixes: raiseRelease(cluster.settings, since) }];
  });
}

function unsupportedBlocks(bound: BoundDeclaration, cluster: Cluster): readonly Found[] {
  const { version } = cluster;
  const { written } = unsupportedKeywords(version);
  // A guest cluster has a release of its own.
  if (!bound.words.has('guest_cluster') && ![...bound.words].some((word) => written.has(word))) return none;
  return ofEach(bound.declaration.blocks, (block) => unsupportedIn(block, { version, guest: undefined }, cluster))
    .filter(({ span }) => !isMisread(bound, span))
    .map((one) => foundInBlock(one, bound, cluster));
}

/** The Windows Server release that applies in a place, and the guest cluster it belongs to. */
interface Scope {
  readonly version: Version;
  readonly guest: Block | undefined;
}

/** A feature of a later release. */
interface Unsupported {
  readonly what: string;
  readonly since: Version;
  /** The effect, as the end of a sentence. */
  readonly effect: string;
  readonly span: Span;
  /** The statement that can be removed. */
  readonly statement?: Attribute;
}

function wordingOf(
  { what, since, effect }: Omit<Unsupported, 'span'>,
  version: Version,
): Pick<Found, 'message' | 'detail'> {
  return {
    message: `${what} requires ${releaseName(since)} or later.`,
    detail: `This design is for ${releaseName(version)}, so ${effect}.`,
  };
}

function foundInBlock(unsupported: Unsupported & Scope, { declaration }: BoundDeclaration, cluster: Cluster): Found {
  const { since, span, statement, version, guest } = unsupported;
  const own = guest && cluster.guestClusters.all.find(({ block }) => block === guest);
  const raised = raiseRelease(own, since);
  return {
    ...wordingOf(unsupported, version),
    place: { declaration, span },
    fixes: [
      ...(raised.length > 0 ? raised : raiseRelease(cluster.settings, since)),
      ...(statement ? [removed(statement, { declaration, span })] : []),
    ],
  };
}

function removed({ name, span }: Attribute, { declaration }: Place): Fix {
  return { title: `Remove ${name.text}`, preferred: false, edits: [removeStatement(declaration, span)] };
}

/** Invalid values are already reported. */
function isMisread({ findings }: BoundDeclaration, span: Span): boolean {
  return findings.some(
    ({ place, severity }) => severity === 'error' && place.span.start < span.end && span.start < place.span.end,
  );
}

function unsupportedIn(block: Block, outer: Scope, cluster: Cluster): readonly (Unsupported & Scope)[] {
  const keyword = block.keyword.text;
  const scope = keyword === 'guest_cluster' ? { version: guestRelease(cluster, block), guest: block } : outer;
  const words = unsupportedKeywords(scope.version);
  if (words.written.size === 0) return [];
  const attributes = words.attributes.get(keyword);
  const own = [...unsupportedBlock(block, words)];
  const inner: (Unsupported & Scope)[] = [];
  for (const item of block.items) {
    if (item.kind === 'block') for (const one of unsupportedIn(item, scope, cluster)) inner.push(one);
    else if (item.kind === 'at') own.push(...unsupportedSteps(item, words, scope.version));
    else if (item.kind === 'attribute' && attributes?.has(item.name.text) === true) {
      own.push(...unsupportedValues(item, attributes.get(item.name.text), keyword));
    }
  }
  return own.length === 0 ? inner : [...own.map((one) => ({ ...one, ...scope })), ...inner];
}

const none: readonly never[] = [];

function unsupportedBlock({ keyword: { text, span } }: Block, { blocks }: UnsupportedKeywords): readonly Unsupported[] {
  const since = blocks.get(text);
  if (since === undefined) return none;
  return [{ what: `The block ${text}`, since, effect: 'the cluster cannot be built like this', span }];
}

/** `false` means that a feature is not used, which is possible in every release. */
function unsupportedValues(
  item: Attribute,
  unsupported: UnsupportedAttribute | undefined,
  keyword: string,
): readonly Unsupported[] {
  const { name, value } = item;
  if (!value || !unsupported) return none;
  const { since, values, property } = unsupported;
  const text = 'text' in value ? value.text : '';
  if (since !== undefined) {
    if (text === 'false') return [];
    const what = property === undefined ? name.text : `${name.text} (${property})`;
    return [
      { what, since, effect: `${withArticle(labelOfKind(keyword))} cannot have it`, span: item.span, statement: item },
    ];
  }
  const valueSince = values.get(text);
  if (valueSince === undefined) return [];
  const what = `${name.text} = ${text}`;
  return [
    { what, since: valueSince, effect: `the ${labelOfKind(keyword)} cannot be configured like this`, span: value.span },
  ];
}

/** Returns actions in a scenario that the release does not support. */
function unsupportedSteps(
  { action }: AtStatement,
  { actions }: UnsupportedKeywords,
  version: Version,
): readonly Unsupported[] {
  const form = action && actions.get(action.form);
  if (!form) return [];
  const effect = 'this action is not possible';
  const { span } = action;
  if (isUnsupported(form.since, version))
    return [{ what: `The action '${action.form}'`, since: form.since, effect, span }];
  return action.options.flatMap((option) => {
    const since = form.optionsSince?.[option];
    return isUnsupported(since, version)
      ? [{ what: `The action '${action.form} … ${option}'`, since, effect, span }]
      : [];
  });
}

/** Releases that introduced file formats and locations for virtual machines. */
const fileReleases: readonly Version[] = [sharesSince, ...diskFormats.map(({ since }) => since)];

function unsupportedFiles(bound: BoundDeclaration, cluster: Cluster): readonly Found[] {
  const { version } = cluster;
  if (!fileReleases.some((since) => isUnsupported(since, version))) return [];
  return ofEach(machineFilesIn(bound), ({ path, user }) => unsupportedPath(path.text, path.place, user, cluster));
}

/** Reports a file that the hosts cannot use, because their release does not support file shares or the format. */
function unsupportedPath(path: string, place: Place, user: string, cluster: Cluster): readonly Found[] {
  const { version } = cluster;
  const isOnShare =
    isUnsupported(sharesSince, version) && isSharePath(path) && resolvePath(cluster, path).kind === 'share';
  const format = diskFormatOf(path);
  const what = isOnShare ? 'A virtual machine with files on a share' : `The disk format ${format?.name ?? ''}`;
  const since = isOnShare ? sharesSince : format?.since;
  if (!isUnsupported(since, version)) return [];
  const wording = wordingOf({ what, since, effect: `${user} cannot start from ${path}` }, version);
  return [{ ...wording, place, fixes: raiseRelease(cluster.settings, since) }];
}
