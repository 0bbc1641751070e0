/** Turns the arguments of `hacluster` into a call, or answers at once with help, the version or an error. */
import { Command, CommanderError } from 'commander';
import { addCommands } from './arguments';
import { usageErrorOutcome, type Call, type CommandOutput } from './call';
import { wholeNumber } from './option-values';
import { version } from './version';

type ServerRequest = { readonly serve: 'lsp' } | { readonly serve: 'mcp'; readonly folders: readonly string[] };

/** Result of reading arguments: a call to run, a finished answer (help, version or an error), or a request to start a server. */
type ParsedArguments =
  { readonly call: Call; readonly isVerbose: boolean } | { readonly outcome: CommandOutput } | ServerRequest;

function addServers(program: Command, serve: (request: ServerRequest) => void): void {
  program
    .command('lsp')
    .description('start the language server for an editor')
    .option('--stdio', 'use standard input and output (always on; accepted because editors pass it)')
    .option('--clientProcessId <id>', 'process ID of the editor; the server ends with that process', wholeNumber)
    .action(() => serve({ serve: 'lsp' }));
  program
    .command('mcp')
    .description('start the MCP server, which lets a chat check and simulate designs')
    .argument('[folders...]', 'folders whose designs it may read (default: the current one)')
    .action((folders: string[]) => serve({ serve: 'mcp', folders }));
}

const description = `Check, draw and simulate designs of Windows failover clusters. For example:

  hacluster new lab.hacluster --example three-node-lab
  hacluster simulate lab.hacluster --at "0s fail node LAB-03"`;

function createProgram(
  take: (call: Call, isVerbose: boolean) => void,
  serve: (request: ServerRequest) => void,
  write: (text: string) => void,
): Command {
  const program = new Command('hacluster')
    .description(description)
    .version(version, '--version', 'print the version')
    .exitOverride()
    .configureOutput({ writeOut: write, writeErr: () => undefined })
    .addHelpText('after', '\nExit status: 0 success, 1 problems found,\n2 invalid arguments or unreadable file.');
  let isVerbose = false;
  addCommands(program, (call) => take(call, isVerbose));
  for (const command of program.commands) {
    command.option('--verbose', 'also print details such as assumptions, events and other spellings');
    command.on('option:verbose', () => (isVerbose = true));
  }
  addServers(program, serve);
  // Adding it by hand puts it under the last heading.
  return program.helpCommand(true);
}

const shown: ReadonlySet<string> = new Set(['commander.helpDisplayed', 'commander.help', 'commander.version']);

function reportUsageError({ message }: CommanderError, program: Command, args: readonly string[]): CommandOutput {
  const command = program.commands.find((one) => one.name() === args[0]);
  const help = command ? `hacluster ${command.name()} --help` : 'hacluster --help';
  const plain = message.replace(/^error: /, '').replace(/[.\s]+$/, '');
  return usageErrorOutcome(`${plain}. Run '${help}' to see what is available.`);
}

/** Reads the arguments after the name of the program. */
export function parseArguments(args: readonly string[]): ParsedArguments {
  const results: ParsedArguments[] = [];
  let help = '';
  const program = createProgram(
    (call, isVerbose) => results.push({ call, isVerbose }),
    (request) => results.push(request),
    (text) => {
      help += text;
    },
  );
  if (args.length === 0) return { outcome: usageErrorOutcome("no command given. Run 'hacluster --help' for a list.") };
  try {
    program.parse(args, { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    if (!shown.has(error.code)) return { outcome: reportUsageError(error, program, args) };
  }
  return results[0] ?? { outcome: { status: 0, stdout: help, stderr: '' } };
}
