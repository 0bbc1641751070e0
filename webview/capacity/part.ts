/** What all parts of the capacity page share. */
import type { PlanAction, PlanValues } from '../../src/protocol/planning';

/** The largest memory that can be typed, GB. */
export const maxMemory = 24 * 1024;

/** The values of the page, and how a part changes them, presses a button or passes on a typed number. */
export interface PartProps {
  readonly values: PlanValues;
  readonly change: (values: PlanValues) => void;
  readonly act: (action: PlanAction, typed?: number) => void;
}
