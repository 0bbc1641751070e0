/** The values, answer and buttons of the page *Maintenance*. Its requests are in planning.ts. */

import type { Assumption } from './assumptions';
import type { PageVerdictView } from './interchange';
import type { QuestionView } from './questions';
import type { Parsed } from './schemas/common';
import type { maintenanceAction, maintenanceValues } from './schemas/planning';

/** What the user tries on the page. All other choices are in the design, because the report depends on them. */
export type MaintenanceValues = Parsed<typeof maintenanceValues>;

/** The elements of one kind that can be taken out of service. */
export interface WorkChoices {
  readonly label: string;
  readonly elements: readonly { readonly id: string; readonly label: string }[];
}

/** Times in ms from the start of the plan. */
export interface TimeLineBar {
  readonly kind: 'interruption' | 'moving' | 'away' | 'repairing';
  readonly from_ms: number;
  readonly to_ms: number;
  /** `22:00 to 22:25` */
  readonly when: string;
}

export interface TimeLineRow {
  readonly name: string;
  /** The lines below the name, such as its times of day. */
  readonly notes: readonly string[];
  readonly bars: readonly TimeLineBar[];
  /** The roles that it opens to, and how many more it has. */
  readonly roles: readonly TimeLineRow[];
  readonly others: number;
}

export interface TimeLineView {
  readonly end_ms: number;
  readonly ticks: readonly { readonly at_ms: number; readonly label: string }[];
  /** The interrupted applications. */
  readonly applications: readonly TimeLineRow[];
  /** The other interrupted roles. */
  readonly roles: readonly TimeLineRow[];
  /** The element, and the nodes that are shut down. */
  readonly work: readonly TimeLineRow[];
}

/** A line in the list of steps. */
export interface StepLine {
  /** `check`: a check or a wait. `work`: it switches the element itself off or on. `turn`: the way back begins. */
  readonly kind: 'check' | 'step' | 'work' | 'turn';
  /** `2:15`, in the first line of a step; otherwise empty. */
  readonly time: string;
  /** `+1 day`, if the step before it was on another day; otherwise empty. */
  readonly day: string;
  readonly text: string;
  /** Sentences; can be empty. */
  readonly reason: string;
}

/** The work on one element. In the patch night, that is a node. */
export interface MaintenanceStepView {
  readonly host: string;
  /** `22:00 to 22:25` */
  readonly when: string;
  readonly lines: readonly StepLine[];
  /** Says what is off although the plan does not stop it, and what a second failure would do; null if there is nothing to say. */
  readonly risk: string | null;
}

export interface MaintenanceView {
  readonly part: 'maintenance';
  readonly verdict: PageVerdictView;
  readonly questions: readonly QuestionView[];
  /** What goes wrong beside what the verdict says; null if nothing does. */
  readonly obstacles: string | null;
  /** The steps for guests that are left out, and what to do about volumes that a failed drive would stop; null if there are none. */
  readonly advice: string | null;
  /** Says which roles are on another node afterwards; null if none is. */
  readonly displaced: string | null;
  readonly assumptions: readonly Assumption[];
  readonly choices: readonly WorkChoices[];
  /** The id of the element that is taken out of service; null for the patch night. */
  readonly element: string | null;
  /** Says why the patch night is shown in place of the chosen element; null if it is not. */
  readonly fallback: string | null;
  /** How long each element is off: `20 min`. */
  readonly duration: string;
  /** The name of the network for live migrations; null if the design has none. */
  readonly network: string | null;
  /** Of live migrations, Gbit/s. */
  readonly speed: number;
  readonly start: string;
  /** Why the hosts are in this order; null if the user has chosen it. */
  readonly order: string | null;
  /** Whether the patch night has live moves that a drain does not make. */
  readonly movesFirst: boolean;
  /** Hosts that the patch night does not update. */
  readonly left: readonly string[];
  /** What to check and to have at hand before the first step. */
  readonly preparations: readonly StepLine[];
  readonly steps: readonly MaintenanceStepView[];
  readonly timeLine: TimeLineView;
  /** The line below the time line; can be empty. */
  readonly unaffected: string;
  /** Services that are interrupted, grouped by the reason. */
  readonly interrupted: readonly {
    readonly why: string;
    /** Whether they would move live with a higher priority. */
    readonly canRaise: boolean;
    /** `A, B and 3 more` */
    readonly names: string;
  }[];
}

/** The buttons of the maintenance page, and its fields, which edit the design. */
export type MaintenanceAction = Parsed<typeof maintenanceAction>;
