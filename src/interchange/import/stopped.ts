/** Keeps a virtual machine that is off, and whose memory is not in the input, from blocking every simulation. */
import type { Draft } from './draft';
import type { ImportReport } from './remark';

const placeholder = 1024 ** 3;

function lacksMemory({ keyword, values }: Draft): boolean {
  return keyword === 'virtual_machine' && values?.['state'] !== undefined && values['memory'] === undefined;
}

/**
 * Gives such virtual machines a memory that is marked as assumed. It never counts, because they do not run. A design whose nodes have no memory
 * cannot be simulated anyway, and stays as it is.
 */
export function withStoppedMemory(drafts: readonly Draft[], report: ImportReport): readonly Draft[] {
  if (!drafts.some(({ keyword, values }) => keyword === 'node' && values?.['memory'] !== undefined)) return drafts;
  const complete = (draft: Draft): Draft => {
    const { label = '', values, assumed = [], blocks } = draft;
    if (!lacksMemory(draft)) return blocks?.some(lacksMemory) ? { ...draft, blocks: blocks.map(complete) } : draft;
    report.collect(
      'assumed',
      label,
      (names) =>
        `1 GB is written for the missing memory of virtual machines that do not run: ${names}. It does not count. Correct it before you start one.`,
    );
    return { ...draft, values: { ...values, memory: placeholder }, assumed: [...assumed, 'memory'] };
  };
  return drafts.map(complete);
}
