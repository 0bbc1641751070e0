/** Lets the keys for a step do what the buttons of the diagram panel do. */

import type { ViewName } from '../../protocol/diagram-panel';

/** The diagram panel, as far as a key needs it. */
export interface SteppedPanel {
  readonly view: ViewName;
}

export interface StepKeys {
  /** undefined while the panel is closed. */
  panel: SteppedPanel | undefined;
}
