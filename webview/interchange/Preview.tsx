/** The preview of the imported design on the page *Import*, with syntax highlighting. */

import type { VNode } from 'preact';
import { formatNumber } from '../../src/util/text';
import { useEffect, useRef } from 'preact/hooks';

/** Maximum number of lines in the preview. */
const maxLines = 400;

/** Comments, strings, numbers with their unit, and keywords at the start of a line or block. */
const token = /(#.*$)|("[^"]*")|(\b\d+(?:\.\d+)?(?:[A-Za-z]{1,2})?\b)|(^\s*[a-z_]+(?= (?:"|\{|[A-Z])))/g;
const kinds = ['comment', 'string', 'figure', 'keyword'] as const;

/** The line that the user wants to see, from 0. Each click creates a new object, so that the preview scrolls again. */
export interface ShownLine {
  readonly line: number;
}

interface LineProps {
  readonly text: string;
  /** Set if the user wants to see this line. */
  readonly mark: ShownLine | undefined;
}

function Line({ text, mark }: LineProps): VNode {
  const item = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (mark) item.current?.scrollIntoView({ block: 'center' });
  }, [mark]);
  const parts: (string | VNode)[] = [];
  let end = 0;
  for (const found of text.matchAll(token)) {
    const kind = kinds[found.slice(1).findIndex(Boolean)];
    parts.push(text.slice(end, found.index), <span class={kind}>{found[0]}</span>);
    end = found.index + found[0].length;
  }
  return (
    <li ref={item} class={mark && 'marked'}>
      {[...parts, text.slice(end)]}
    </li>
  );
}

interface PreviewProps {
  readonly text: string;
  readonly shown: ShownLine;
}

/** Shows the beginning of the design, or the lines around the requested one. */
export function Preview({ text, shown }: PreviewProps): VNode {
  const { line } = shown;
  const lines = text.trimEnd().split('\n');
  const start = line < maxLines ? 0 : line - maxLines / 2;
  const rest = lines.length - start - maxLines;
  return (
    <aside class="preview" aria-label="Preview of the design">
      <h3>
        Preview <span>{`${formatNumber(lines.length)} lines`}</span>
      </h3>
      <ol tabIndex={0} start={start + 1}>
        {lines.slice(start, start + maxLines).map((one, index) => (
          <Line key={start + index} text={one} mark={start + index === shown.line ? shown : undefined} />
        ))}
      </ol>
      {rest > 0 && <p>{`… and ${formatNumber(rest)} more lines`}</p>}
    </aside>
  );
}
