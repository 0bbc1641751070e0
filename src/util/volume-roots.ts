/** The drive letters and GUIDs with which new volumes are written. */

/** A to C are reserved, and D is often the DVD drive. */
export const driveLetters = 'E: F: G: H: I: J: K: L: M: N: O: P: Q: R: S: T: U: V: W: X: Y: Z:'.split(' ');

/** Returns a made-up GUID in braces. Windows only gives a volume its real one when it is created. */
export function numberedGuid(number: number): string {
  return `{00000000-0000-0000-0000-${String(number).padStart(12, '0')}}`;
}

/** Returns the beginning of the paths on the volume with this GUID, which may have braces. */
export function rootOfGuid(guid: string): string {
  return `\\\\?\\Volume{${guid.replaceAll(/[{}]/g, '')}}`;
}
