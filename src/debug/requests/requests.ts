import { isRecord } from '../../protocol/parse';
import { UserProblem } from '../launch';
import type { RequestContext, DebugReply } from './answer';
import { replHandlers } from './asking';
import { breakingHandlers } from './breaking';
import { lifeHandlers } from './life';
import { movingHandlers } from './moving';
import { showingHandlers } from './showing';

const families = [lifeHandlers, movingHandlers, breakingHandlers, showingHandlers, replHandlers] as const;

/** Creates the function that answers all requests. Errors contain the message for the user. */
export function createAnswers(context: RequestContext): (command: string, given: unknown, reply: DebugReply) => void {
  const all = families.map((family) => family(context));
  const atOnce = new Map(all.flatMap((handlers) => Object.entries(handlers.atOnce ?? {})));
  const inTime = new Map(all.flatMap((handlers) => Object.entries(handlers.inTime ?? {})));
  return (command, given, reply) => {
    const fields = isRecord(given) ? given : {};
    const quick = atOnce.get(command);
    const slow = inTime.get(command);
    if (quick) reply(() => quick(fields));
    else if (slow) slow(fields, reply);
    else throw new UserProblem(`A simulation does not support the request “${command}”.`);
  };
}
