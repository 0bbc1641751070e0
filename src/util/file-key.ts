/** Decides whether two paths or URIs name the same file. */

const scheme = /^[a-z][a-z0-9+.-]+:\/*/i;
const windowsDrive = /^\/?[a-z]:/i;
const windowsShare = /^(?:file:\/\/|[\\/]{2})[^\\/]/i;

/** Resolves the escapes of a URI. Invalid ones are kept. */
export function decodeUriText(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/**
 * Returns a key for a file that does not depend on its spelling. Editors use both paths and `file:` URIs, and differ in
 * escaped characters. For files on Windows drives and shares, case is ignored.
 */
export function fileKeyOf(address: string): string {
  const isUri = scheme.test(address);
  if (isUri && !address.toLowerCase().startsWith('file:')) return decodeUriText(address);
  const path = isUri ? decodeUriText(address.replace(scheme, '/')) : address.replaceAll('\\', '/');
  if (!windowsDrive.test(path) && !windowsShare.test(address)) return path;
  return path.replace(/^\/*/, '/').toLowerCase();
}

/** Checks whether two paths or URIs name the same file. */
export function isSameFile(one: string, other: string): boolean {
  return fileKeyOf(one) === fileKeyOf(other);
}

/** Returns the file name in a URI. */
export function fileNameOf(uri: string): string {
  return decodeUriText(uri.slice(uri.lastIndexOf('/') + 1));
}
