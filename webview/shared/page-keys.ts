/**
 * Keeps the keys that edit text inside a page. VS Code gets every key that reaches the window of a page, and notices only
 * after a moment that the page has the focus. Until then, it applies Select All, Undo and Paste to the text editor.
 */
import { isShortcut, letterOfKey } from './keys';

/** The commands of `execCommand`, by the letter that is pressed with Ctrl. */
const editCommands: Readonly<Record<string, string>> = {
  a: 'selectAll',
  c: 'copy',
  v: 'paste',
  x: 'cut',
  y: 'redo',
  z: 'undo',
};

function editCommandOf(event: KeyboardEvent): string | undefined {
  if (isShortcut(event, 'z', { shift: true })) return 'redo';
  const letter = letterOfKey(event) ?? '';
  return isShortcut(event, letter) ? editCommands[letter] : undefined;
}

/** Find, Replace and Go to Line would move the focus to the text editor. */
function opensEditorWidget(event: KeyboardEvent): boolean {
  const isHideOnMac = event.metaKey && isShortcut(event, 'h');
  return !isHideOnMac && ['f', 'g', 'h'].some((letter) => isShortcut(event, letter));
}

/** Checks for a key that types, deletes or moves the cursor. */
function isTypingKey({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  if (/^(?:Backspace|Delete|Insert|Home|End)$/.test(key)) return true;
  const isCommandKey = /^(?:F\d+|Escape|ContextMenu|Control|Meta|Alt|Shift)$/.test(key);
  return !isCommandKey && !ctrlKey && !metaKey && !altKey;
}

function isInTextField(event: KeyboardEvent): boolean {
  const [target] = event.composedPath();
  return target instanceof HTMLInputElement && ['text', 'search'].includes(target.type);
}

/** A browser edits a field by itself. Desktop VS Code on macOS leaves that to its menu, which does not act on pages. */
function editInDesktop(event: KeyboardEvent, command: string): void {
  if (!navigator.userAgent.includes('Electron')) return;
  // oxlint-disable-next-line typescript/no-deprecated -- VS Code edits the fields of pages in the same way.
  if (document.execCommand(command)) event.preventDefault();
}

/**
 * Passes only the keys of other commands to VS Code, such as F1, F5 and Ctrl+S. Outside a text field, Ctrl+Z calls
 * `undoChange`. A page that has its own use for a key listens below `document`, and prevents the default.
 */
export function keepKeysInPage(undoChange: () => void): void {
  /** After Ctrl+K, VS Code waits for the second key of a command. */
  let isInChord = false;
  document.addEventListener('keydown', (event) => {
    const command = editCommandOf(event);
    const isTyping = isTypingKey(event) && !isInChord;
    isInChord = isShortcut(event, 'k');
    if (event.defaultPrevented || isTyping) return event.stopPropagation();
    if (command === undefined && !opensEditorWidget(event)) return;
    event.stopPropagation();
    const isHistory = command === 'undo' || command === 'redo';
    if (command === undefined || (isHistory && !isInTextField(event))) {
      event.preventDefault();
      if (command === 'undo') undoChange();
    } else editInDesktop(event, command);
  });
}
