import { inSlices } from '../jobs/scheduling';
import { workOn } from './jobs';
import type { VerificationService } from './service';

/** Does the work in this thread, with a turn for others after each part. */
export function inlineVerification(): VerificationService {
  return {
    begin: (design, job, onResult) => {
      let isWanted = true;
      return {
        end: inSlices(
          () => workOn(design, job, onResult),
          () => isWanted,
        ).then((end) => end ?? 'stopped'),
        stop: () => {
          isWanted = false;
        },
      };
    },
  };
}
