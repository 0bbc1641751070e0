/** Times of day, as a design and the pages write them. */

/** Returns a time on the 24-hour clock as `08:30`; undefined if the text is not one. */
export function readTimeOfDay(text: string): string | undefined {
  return /^(?:[01]?\d|2[0-3]):[0-5]\d$/.test(text) ? text.padStart(5, '0') : undefined;
}

export const timeOfDayAdvice = 'Enter the start as hours and minutes, such as 20:30.';
