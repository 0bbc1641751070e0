/** What the pages that verify a design have in common, such as *Verify Moves*. */

/** What has to be fixed before a design can be simulated, with its line, from 0. */
export interface Refusal {
  readonly message: string;
  readonly place: { readonly uri: string; readonly line: number } | null;
}

/** The text has changed since the work began; said once. */
export interface OutdatedParams {
  readonly id: number;
}

/** The rest need not be simulated. */
export interface StopParams {
  readonly id: number;
  /** The page is closed or shows other work. */
  readonly forget: boolean;
}

/** How background work has ended, or that it has not. */
export type WorkState = 'working' | 'done' | 'stopped' | { readonly problem: string };
