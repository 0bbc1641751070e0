/**
 * Characters that a terminal obeys instead of showing them: control characters, which move the cursor and start escape sequences, and those that
 * change the direction of writing, so that a text reads as another one (Unicode standard, sections 23.1 and 23.2; Unicode TR 36, 2.6).
 * Line breaks and tabs are left alone.
 */
const obeyed = /\r(?!\n)|[^\P{Cc}\t\n\r]|[\u061C\u200E\u200F\u2028-\u202E\u2066-\u2069]/gu;

/** In JSON, where control characters below the space are escaped anyway. */
const unescaped = /[\u007F-\u009F\u061C\u200E\u200F\u2028-\u202E\u2066-\u2069]/g;

/** Pictures of the control characters below the space, in their order, and of the delete character. */
const [firstPicture, pictureOfDelete] = [0x2400, '\u2421'];

function pictureOf(character: string): string {
  const code = character.charCodeAt(0);
  if (code < 0x20) return String.fromCharCode(firstPicture + code);
  return code === 0x7f ? pictureOfDelete : '\uFFFD';
}

/** A text as it may be written to a terminal, whatever a file, a path or a message holds. */
export function visible(text: string): string {
  return text.replace(obeyed, pictureOf);
}

/** The same for a name within a line. */
export function visibleInLine(text: string): string {
  return visible(text).replace(/[\r\n]/g, pictureOf);
}

/** A JSON document with the same values that may be written to a terminal. */
export function escapedJson(json: string): string {
  return json.replace(unescaped, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
