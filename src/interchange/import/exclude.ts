/** Leaves out the virtual machines that the user names, such as vCenter, which does not move to the new cluster. */
import { withoutDanglingReferences } from './cluster/cluster';
import type { Draft } from './draft';
import type { ImportReport } from './remark';

/** The usual names of vCenter, of the controllers of Nutanix, and of the parents of Horizon's instant clones. */
const platformMachine = /vcenter|(?:^|[^a-z])vcsa|^NTNX-.*-[CP]C?VM|^cp-(?:parent|replica|template)-/i;

export const excludeAdvice = 'To leave one out, add --exclude with its name.';

/** Checks whether a whole name matches a pattern, in which `*` is any text and `?` one character. Case does not matter. */
function matches(name: string, pattern: string): boolean {
  const [first = '', ...others] = pattern
    .split('*')
    .map((part) => part.replace(/[$()+.[\\\]^{|}]/g, '\\$&').replaceAll('?', '.'));
  const parts = [`^${first}`, ...others];
  // One search for each part, because a single expression with many stars can take exponential time.
  let rest = name;
  return parts.every((part, index) => {
    const found = new RegExp(index === parts.length - 1 ? `${part}$` : part, 'iu').exec(rest);
    rest = found ? rest.slice(found.index + found[0].length) : rest;
    return found !== null;
  });
}

/** Returns the virtual machines whose names match no pattern, and reports the others. */
export function withoutExcluded<T>(
  machines: readonly T[],
  nameOf: (machine: T) => string,
  patterns: readonly string[],
  report: ImportReport,
): readonly T[] {
  const unused = new Set(patterns);
  const kept = machines.filter((machine) => {
    const name = nameOf(machine);
    const found = patterns.filter((pattern) => matches(name, pattern));
    for (const pattern of found) unused.delete(pattern);
    if (found.length > 0)
      report.leaveOutRow(name, (names) => `Left out as you asked: ${names}.`, {
        leftOut: (names) => `${names} (on request)`,
      });
    else if (platformMachine.test(name))
      report.collect(
        'assumed',
        name,
        (names) => `These seem to belong to the old platform, but are imported: ${names}.`,
        { option: excludeAdvice },
      );
    return found.length === 0;
  });
  const unmatched = (names: string): string => `No virtual machine matches ${names}, so that leaves nothing out.`;
  for (const pattern of unused) report.collect('missing', pattern, unmatched, { isUnmatched: true });
  return kept;
}

const isMachine = ({ keyword }: Draft): boolean => keyword === 'virtual_machine';

/** Removes the excluded virtual machines from the blocks of a real cluster, and the groups that have no other one. */
export function withoutExcludedBlocks(
  drafts: readonly Draft[],
  patterns: readonly string[],
  report: ImportReport,
): readonly Draft[] {
  const machines = drafts.flatMap((draft) => [draft, ...(draft.blocks ?? [])]).filter(isMachine);
  const kept = new Set(withoutExcluded(machines, ({ label = '' }) => label, patterns, report));
  if (kept.size === machines.length) return drafts;
  const isKept = (draft: Draft): boolean => !isMachine(draft) || kept.has(draft);
  const left = drafts.filter(isKept).flatMap((draft) => {
    const { blocks = [] } = draft;
    if (blocks.every(isKept)) return draft;
    return blocks.some((block) => kept.has(block)) ? { ...draft, blocks: blocks.filter(isKept) } : [];
  });
  return withoutDanglingReferences(left, () => undefined);
}
