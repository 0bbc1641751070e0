/** Queries about what a Windows Server release does not support yet. */

import type { Fix } from '../../language/declaration';
import { actionForms, type ActionForm } from '../../language/schema/actions';
import { quorumModels } from '../../language/schema/cluster';
import { blocks } from '../../language/schema/schema';
import type { AttributeSchema, BlockSchema } from '../../language/schema/types';
import { isAtLeast, isVersion, type Version } from '../../language/schema/version';
import { writeString } from '../../language/tokens';
import type { Block } from '../../language/tree';
import type { Cluster } from '../../model/cluster';
import type { ClusterSettings, GuestCluster } from '../../model/elements';
import { firstWithModel } from '../../model/profile';
import { attributeIn } from '../edits/text';
import { writtenValueOf } from './syntax';

/** A cluster with a release: the host cluster or a guest cluster. */
type ClusterWithRelease = ClusterSettings | GuestCluster;

/** Returns the name of a release, for example `Windows Server 2008 R2`. */
export function releaseName(version: Version): string {
  return `Windows Server ${version.replace('R2', ' R2')}`;
}

/** Returns the release of a guest cluster. The default is that of the host cluster. */
export function guestRelease(cluster: Cluster, guest: Block): Version {
  const value = attributeIn(guest, 'version')?.value;
  return value?.kind === 'string' && isVersion(value.text) ? value.text : cluster.version;
}

/**
 * Returns the fix that changes the release of a cluster, if it is declared there. Not preferred, because it requires
 * another product.
 */
export function raiseRelease(element: ClusterWithRelease | undefined, to: Version): readonly Fix[] {
  if (!element || !attributeIn(element.block, 'version')?.value) return [];
  const edits = [{ place: writtenValueOf(element, 'version'), newText: writeString(to) }];
  return [{ title: `Change the version to ${releaseName(to)}`, preferred: false, edits }];
}

/** An attribute that a release does not support completely. */
export interface UnsupportedAttribute {
  /** First release that supports the attribute; undefined if only some of its values are newer. */
  readonly since: Version | undefined;
  /** First release that supports each newer value. */
  readonly values: ReadonlyMap<string, Version>;
  /** The corresponding Windows property. */
  readonly property: string | undefined;
}

/** The keywords that a release does not support yet. Empty for the newest release. */
export interface UnsupportedKeywords {
  /** First release that supports each newer block, by keyword. */
  readonly blocks: ReadonlyMap<string, Version>;
  /** By keyword of the block, then by name of the attribute. */
  readonly attributes: ReadonlyMap<string, ReadonlyMap<string, UnsupportedAttribute>>;
  /** By action: the first release that supports it, or its optional words. */
  readonly actions: ReadonlyMap<string, Pick<ActionForm, 'since' | 'optionsSince'>>;
  /** The blocks and attributes that can contain any of this, as in `WrittenWords`. */
  readonly written: ReadonlySet<string>;
}

const known = new Map<Version, UnsupportedKeywords>();

/** Returns the keywords that a release does not support yet. */
export function unsupportedKeywords(version: Version): UnsupportedKeywords {
  const words = known.get(version) ?? wordsFor(version);
  known.set(version, words);
  return words;
}

/** Checks whether a release is older than the one that introduced something. */
export function isUnsupported(since: Version | undefined, version: Version): since is Version {
  return since !== undefined && !isAtLeast(version, since);
}

function wordsFor(version: Version): UnsupportedKeywords {
  const schemas: readonly (readonly [string, BlockSchema])[] = Object.entries(blocks);
  const unsupportedBlocks = schemas.flatMap(([keyword, { since }]) =>
    isUnsupported(since, version) ? [[keyword, since] as const] : [],
  );
  const attributes = schemas.flatMap(([keyword, schema]) => {
    const own = Object.entries(schema.attributes).flatMap(([name, attribute]) => {
      const unsupported = unsupportedAttribute(name, attribute, version);
      return unsupported ? [[name, unsupported] as const] : [];
    });
    return own.length > 0 ? [[keyword, new Map(own)] as const] : [];
  });
  const actions = actionForms
    .filter(({ since, optionsSince }) =>
      [since, ...Object.values(optionsSince ?? {})].some((one) => isUnsupported(one, version)),
    )
    .map((form) => [form.id, form] as const);
  return {
    blocks: new Map(unsupportedBlocks),
    attributes: new Map(attributes),
    actions: new Map(actions),
    written: new Set([
      ...unsupportedBlocks.map(([keyword]) => keyword),
      ...attributes.flatMap(([, own]) => [...own.keys()].map((name) => `${name}=`)),
      ...(actions.length > 0 ? ['scenario'] : []),
    ]),
  };
}

/** The releases of quorum models are in the version profile. */
function unsupportedAttribute(
  name: string,
  schema: AttributeSchema,
  version: Version,
): UnsupportedAttribute | undefined {
  const { valuesSince = {}, property } = schema;
  const models = name === 'model' ? quorumModels.map((model) => [model, firstWithModel(model)] as const) : [];
  const values = new Map(
    [...Object.entries(valuesSince), ...models].filter(([, since]) => isUnsupported(since, version)),
  );
  const since = isUnsupported(schema.since, version) ? schema.since : undefined;
  return since === undefined && values.size === 0 ? undefined : { since, values, property };
}
