/** SVG as plain data, and as text. */

/** An SVG element as plain data. The panel converts it to DOM elements, the command line to text. */
export interface Tree {
  readonly tag: string;
  readonly attributes: Attributes;
  readonly children: readonly (Tree | string)[];
  /** Identifies the element when a drawing is updated. */
  readonly key?: string;
}

export type Attributes = Readonly<Record<string, string | number | undefined>>;

/** Creates an element. Attributes that are undefined are left out. */
export function element(
  tag: string,
  attributes: Attributes,
  children: readonly (Tree | string)[] = [],
  key?: string,
): Tree {
  return { tag, attributes, children, ...(key === undefined ? {} : { key }) };
}

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

/**
 * Characters that XML does not allow, including unpaired surrogates ([XML 1.0, section
 * 2.2](https://www.w3.org/TR/xml/#charsets)), and the control characters that it discourages.
 */
export const notInXml = /[^\t\n\r\u{20}-\u{7E}\u{A0}-\u{D7FF}\u{E000}-\u{FFFD}\u{10000}-\u{10FFFF}]/gu;

/** Escapes text for use between tags and in quotes. Characters that XML does not allow are replaced. */
export function escapeXml(text: string): string {
  return text.replace(notInXml, '\uFFFD').replace(/[&<>"']/g, (character) => entities[character] ?? character);
}

/** Returns the tree as the text of an SVG file. */
export function toSvgText(tree: Tree): string {
  const attributes = Object.entries(tree.attributes)
    .flatMap(([name, value]) => (value === undefined ? [] : ` ${name}="${escapeXml(String(value))}"`))
    .join('');
  if (tree.children.length === 0) return `<${tree.tag}${attributes}/>`;
  const inside = tree.children
    .map((child) => (typeof child === 'string' ? escapeXml(child) : toSvgText(child)))
    .join('');
  return `<${tree.tag}${attributes}>${inside}</${tree.tag}>`;
}
