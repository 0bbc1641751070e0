/** Explains a missing attribute that the `defaults` of another file have. */

import type { Finding } from '../../language/declaration';
import { blockSchema } from '../../language/schema/schema';
import type { Cluster } from '../../model/cluster';
import { present } from '../../util/arrays';
import { copyDefaultToFiles } from '../edits/defaults';
import { attributeIn, type BlockAt } from '../edits/text';
import { filesOf } from '../queries/elements';

export function withDefaultOfOtherFile(cluster: Cluster, { block, declaration }: BlockAt, finding: Finding): Finding {
  const kind = block.keyword.text;
  const files = filesOf(cluster).map(([first]) => first);
  const own = files.find((file) => file.declaration.file === declaration.file);
  if (!own || files.length === 1) return finding;
  const stating = [block, ...present(own.defaults.blocks.get(kind)?.block)];
  const missing = Object.entries(blockSchema(kind)?.attributes ?? {}).filter(
    ([name, { required }]) => required === true && !stating.some((written) => attributeIn(written, name)),
  );
  for (const source of files.flatMap(({ defaults }) => present(defaults.blocks.get(kind)))) {
    const [item] = missing.flatMap(([name]) => present(attributeIn(source.block, name)));
    if (!item) continue;
    const name = item.name.text;
    const copy = copyDefaultToFiles(source, item, [own]);
    return {
      ...finding,
      detail: `Another file has a default for ${name}, but defaults only apply to their own file.`,
      related: [{ place: { declaration: source.declaration, span: item.span }, message: 'The default is here.' }],
      fixes: [{ ...copy, title: `Copy the default ${name} of ${kind} to this file` }, ...finding.fixes],
    };
  }
  return finding;
}
