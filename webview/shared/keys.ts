/** Recognizes the letters of shortcuts as VS Code does. */

/** Returns the letter of a key in lower case, whatever Caps Lock and the alphabet; undefined for other keys. */
export function letterOfKey(event: KeyboardEvent): string | undefined {
  // oxlint-disable-next-line typescript/no-deprecated -- `key` can be Cyrillic, and `code` swaps Y and Z on German keyboards.
  const character = String.fromCharCode(event.keyCode);
  return /[A-Z]/.test(character) ? character.toLowerCase() : undefined;
}

/** Checks for Ctrl or Cmd with a letter. AltGr is reported as Ctrl and Alt. */
export function isShortcut(event: KeyboardEvent, letter: string, { shift = false } = {}): boolean {
  const { ctrlKey, metaKey, altKey, shiftKey } = event;
  return letterOfKey(event) === letter && (ctrlKey || metaKey) && !altKey && shiftKey === shift;
}
