import { elkEngine } from '../../diagram/layout/elk-engine';
import { cached } from '../../diagram/layout/engine';
import type { LayoutService } from './layout';

/** Computes layouts in this thread. */
export function inlineLayout(): LayoutService {
  return { ...cached(elkEngine()), dispose: () => undefined };
}
