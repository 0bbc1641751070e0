/** Makes text safe for a terminal, so that names from a file cannot move the cursor or hide other text. */

/**
 * Characters that a terminal interprets instead of showing them: control characters, which move the cursor and start
 * escape sequences, and those that change the direction of writing, so that a text looks like another one (Unicode
 * standard, sections 23.1 and 23.2; Unicode TR 36, 2.6). Line breaks and tabs are left alone.
 */
const interpreted = /\r(?!\n)|[^\P{Cc}\t\n\r]|[\u061C\u200E\u200F\u2028-\u202E\u2066-\u2069]/gu;

/** The characters that `JSON.stringify` does not escape. */
const unescaped = /[\u007F-\u009F\u061C\u200E\u200F\u2028-\u202E\u2066-\u2069]/g;

/** The Unicode symbols for control characters: the first of a consecutive block, and the one for delete. */
const [firstSymbol, deleteSymbol] = [0x2400, '\u2421'];

function symbolOf(character: string): string {
  const code = character.charCodeAt(0);
  if (code < 0x20) return String.fromCharCode(firstSymbol + code);
  return code === 0x7f ? deleteSymbol : '\uFFFD';
}

/** Replaces control characters by visible symbols. Line breaks stay. */
export function escapeControls(text: string): string {
  return text.replace(interpreted, symbolOf);
}

/** Like `escapeControls`, but also replaces line breaks. */
export function escapeControlsInLine(text: string): string {
  return escapeControls(text).replace(/[\r\n]/g, symbolOf);
}

/** Escapes control characters in a JSON document without changing its values. */
export function escapedJson(json: string): string {
  return json.replace(unescaped, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
