/** *Check Recovery Targets*: holds everything that has a tier to its RTO and RPO. */
import type { PlanPageOptions } from '../shared/plan-page';

export const targetsPlan: PlanPageOptions = {
  parts: ['targets'],
  actions: ['addTiers', 'setTier', 'setFact', 'stepThroughCase'],
  parseValues: () => ({}),
};
