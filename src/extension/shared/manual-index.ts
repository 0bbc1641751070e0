/** Reads the index of the manual, docs/README.md. */

interface ManualPage {
  readonly label: string;
  /** The part of the manual: Guide or Reference. */
  readonly description: string;
  readonly detail: string;
  readonly page: string;
}

/** Returns the pages that the index lists as `- [label](page): detail`. */
export function pagesInIndex(index: string): readonly ManualPage[] {
  return index.split(/^## /m).flatMap((part) => {
    const [description = ''] = part.split(/\r?\n/);
    const entries = [...part.matchAll(/^- \[(.+?)\]\((.+?)\): (.+)$/gm)];
    return entries.map(([, label = '', page = '', detail = '']) => ({ label, description, detail, page }));
  });
}
