/** A headline has two lines at most. One that would be longer is worded more briefly. */

/** What two lines hold in a panel of 540 px, in a wide font such as DejaVu Sans. */
const maxCharacters = 80;

export function fitsHeadline({ length }: string): boolean {
  return length <= maxCharacters;
}

/** Returns the first wording that fits, or else the last one. */
export function fittingHeadline(full: string, ...shorter: readonly string[]): string {
  return [full, ...shorter].find(fitsHeadline) ?? shorter.at(-1) ?? full;
}
