/** Finds the command for a call and runs it. */

import { defect, describeCall, refusal, Unusable, type Call, type CommandOutcome, type OnProgress } from './call';
import { withNotes } from './io/notes';
import { matchingFiles } from './io/read';
import { visible } from './output';

/** Loads only the command that is called, so that the program starts quickly. */
async function dispatch(call: Call, stdin: Uint8Array, onProgress: OnProgress): Promise<CommandOutcome> {
  switch (call.command) {
    case 'schema':
      return (await import('./commands/schema')).schema(call);
    case 'check':
      return (await import('./commands/check')).check(call, stdin);
    case 'fix':
      return (await import('./commands/fix')).fix(call, stdin);
    case 'format':
      return (await import('./commands/format')).format(call, stdin);
    case 'simulate':
      return (await import('./commands/simulate')).simulate(call, stdin);
    case 'test':
      return (await import('./commands/test')).test(call, stdin);
    case 'verify':
      return (await import('./commands/verify')).verify(call, stdin, onProgress);
    case 'cutsets':
      return (await import('./commands/availability')).cutSets(call, stdin, onProgress);
    case 'availability':
      return (await import('./commands/availability')).availability(call, stdin, onProgress);
    case 'capacity':
      return (await import('./commands/capacity')).capacityCommand(call, stdin, onProgress);
    case 'maintenance':
      return (await import('./commands/maintenance')).maintenanceCommand(call, stdin, onProgress);
    case 'graph':
      return (await import('./commands/graph')).graph(call, stdin);
    case 'import':
      return (await import('./commands/import')).importCommand(call, stdin);
    case 'export':
      return (await import('./commands/export')).exportCommand(call, stdin, onProgress);
    case 'compare':
      return (await import('./commands/compare')).compare(call, stdin, onProgress);
  }
}

/** Runs a command. This is the error boundary of the command line: every error becomes one line and an exit status. */
export async function runCall(
  call: Call,
  stdin: Uint8Array,
  onProgress: OnProgress = () => undefined,
): Promise<CommandOutcome> {
  const run = async (): Promise<CommandOutcome> => {
    try {
      const expanded = 'files' in call ? { ...call, files: call.files.flatMap(matchingFiles) } : call;
      return await dispatch(expanded, stdin, onProgress);
    } catch (error) {
      return error instanceof Unusable ? refusal(error.message) : defect(error, describeCall(call));
    }
  };
  // `check` prints no notes about files, because it reports the same as findings.
  const outcome = await (call.command === 'check' ? run() : withNotes(run));
  const { stdout, stderr, isFileText } = outcome;
  return { ...outcome, stdout: isFileText ? stdout : visible(stdout), stderr: visible(stderr) };
}
