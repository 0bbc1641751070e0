/** Replaces `/` by `\` in a path, like Windows (`G:/VM2/os.vhd`, `//server/share`). The length does not change. */
export function windowsPath(text: string): string {
  return text.includes('/') && /^(?:[A-Za-z]:|\/\/)/.test(text) ? text.replaceAll('/', '\\') : text;
}
