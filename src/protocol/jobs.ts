/** Types that the pages with background work share, such as *Verify Moves*. */

/** An error that prevents the simulation of a design, with its line, from 0. */
export interface Refusal {
  readonly message: string;
  readonly place: { readonly uri: string; readonly line: number } | null;
}

/** The text has changed since the work began. Sent once. */
export interface OutdatedParams {
  readonly id: number;
}

/** Stops background work. */
export interface StopParams {
  readonly id: number;
  /** The results are no longer needed, because the page is closed or shows other work. */
  readonly forget: boolean;
}

/** Whether background work is still running, or how it has ended. */
export type WorkState = 'working' | 'done' | 'stopped' | { readonly problem: string };
