/** What *Next* and *Back* do, as buttons and as keys. */

import type { ViewName } from './diagram-panel';
import type { SessionAction } from './timeline';

/** Only the Dependencies view shows the layers of resources. */
export function stepActionsIn(view: ViewName | undefined): Readonly<Record<'next' | 'stepBack', SessionAction>> {
  return view === 'dependencies'
    ? { next: 'nextLayer', stepBack: 'previousLayer' }
    : { next: 'nextPhase', stepBack: 'previousPhase' };
}
