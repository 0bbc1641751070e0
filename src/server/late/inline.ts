import { simulationFindings } from '../../analysis/rules/rules';
import { inSlices } from '../jobs/scheduling';
import type { LateService } from './late';

/** Looks for them in this thread, a step at a time, so that whatever else is asked for comes in between. */
export function inlineLate(): LateService {
  return {
    begin: (design) => {
      let isCancelled = false;
      const findings = inSlices(
        () => simulationFindings(design),
        () => !isCancelled,
      );
      return {
        findings,
        cancel: () => {
          isCancelled = true;
        },
      };
    },
    dispose: () => undefined,
  };
}
