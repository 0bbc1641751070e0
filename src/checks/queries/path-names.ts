/** The names in paths `\\server\share` that refer to elements of the design. */

import type { Declaration, Place } from '../../language/declaration';
import { attributeSchema, blockSchema } from '../../language/schema/schema';
import type { Block, Word } from '../../language/tree';
import { blocksIn } from '../../model/bind/element';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import { computerOfPath, computersNamed, fileShareOf, type PathElement } from '../../model/shares';
import { present } from '../../util/arrays';
import { memoize } from '../../util/memoize';

type WrittenPath = Pick<Word, 'text' | 'span'>;

/** The name of the server or of the share in a path. */
export interface PathName {
  readonly part: 'server' | 'share';
  readonly name: string;
  /** The place of the name alone. */
  readonly place: Place;
  /** The whole label or value, and the index of the name in its text. */
  readonly path: WrittenPath;
  readonly index: number;
  /** What the name refers to. A computer can be declared twice: as a storage, and as the server of its shares. */
  readonly elements: readonly PathElement[];
}

/** A path can be written with slashes or doubled backslashes. In a command line, it can be in quotation marks. */
const writtenSharePath = /^(\s*"?[\\/]{2,})([^\\/?"]+)([\\/]+)([^\\/"]+)/;

/** Returns the labels and values of a block, and of those inside it, that begin with a path. */
function pathsIn(block: Block): readonly WrittenPath[] {
  const schema = blockSchema(block.keyword.text);
  if (!schema) return [];
  const values = block.items.flatMap((item) => {
    if (item.kind !== 'attribute' || item.value?.kind !== 'string') return [];
    const type = attributeSchema(schema, item.name.text)?.type;
    return type === 'path' || type === 'witness' || item.name.text === 'command_line' ? item.value : [];
  });
  const hasPathLabel = schema.label === 'path' || schema.label === 'optional path';
  return [...(hasPathLabel ? present(block.label) : []), ...values, ...blocksIn(block).flatMap(pathsIn)];
}

function namesInPath(cluster: Cluster, declaration: Declaration, path: WrittenPath): readonly PathName[] {
  const match = writtenSharePath.exec(path.text);
  if (!match) return [];
  const [, prefix = '', server = '', separator = '', share = ''] = match;
  const standardPath = `\\\\${server}${path.text.slice(prefix.length + server.length).replaceAll(/[\\/]+/g, '\\')}`;
  const computer = computerOfPath(cluster, standardPath);
  const serverStart = declaration.text.indexOf(server + separator + share, path.span.start);
  const placeAt = (offset: number, name: string): Place => ({
    declaration,
    span: { start: serverStart + offset, end: serverStart + offset + name.length },
  });
  const shareOffset = server.length + separator.length;
  const names: readonly PathName[] = [
    {
      part: 'server',
      name: server,
      place: placeAt(0, server),
      path,
      index: prefix.length,
      elements: computersNamed(cluster, computer),
    },
    {
      part: 'share',
      name: share,
      place: placeAt(shareOffset, share),
      path,
      index: prefix.length + shareOffset,
      elements: present(fileShareOf(cluster, server, share)),
    },
  ];
  return names.filter(({ elements }) => elements.length > 0);
}

/** Returns the names in the paths of a declaration that refer to an element. */
export function pathNamesIn(cluster: Cluster, declaration: Declaration): readonly PathName[] {
  return declaration.blocks.flatMap(pathsIn).flatMap((path) => namesInPath(cluster, declaration, path));
}

export const pathNamesOf = memoize(({ cluster, bound }: Design): readonly PathName[] =>
  bound.flatMap(({ declaration }) => pathNamesIn(cluster, declaration)),
);
