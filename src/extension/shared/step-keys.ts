/** Lets the keys for a step do what the buttons of the diagram panel do. */

import type { ViewName } from '../../protocol/diagram-panel';

/** The diagram panel, as far as a key needs it. */
export interface SteppedPanel {
  readonly view: ViewName;
  /** Keeps the focus in the panel during the next step if it is there now. */
  keepFocus(): void;
}

export interface StepKeys {
  /** undefined while the panel is closed. */
  panel: SteppedPanel | undefined;
}
