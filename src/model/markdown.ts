/** Escapes text from a design for Markdown. */

/** Text that Markdown would read as formatting, a formula, a link or an HTML element. Hyphens and dots in names are harmless. */
const marks = [
  /[`*|]|~~|\$.*\$|\[.*\]|\\[!-/:-@[-`{-~]|<[a-z/!?]|&#?\w+;|@|:\/\/|\bwww\./i,
  /(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])/u,
  /^\s*(?:[#>+-]|\d+[.)](?:\s|$))/,
];

/**
 * Escapes text for a Markdown document. Text without special characters stays unchanged, because people also read the
 * source.
 */
export function plainMarkdown(text: string): string {
  const line = text.replace(/\s+/g, ' ');
  return marks.some((mark) => mark.test(line)) ? line.replace(/[\\`*_{}[\]()#+\-.!|<>&~@:$]/g, String.raw`\$&`) : line;
}
