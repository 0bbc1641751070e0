/** The options of the commands that offer remedies. */
import { type Command, Option } from 'commander';

export function withRemedyOptions(command: Command): Command {
  return command
    .option('--remedies', 'list the changes that would help, also in a pipe or in JSON')
    .addOption(new Option('--apply <title>', 'print the change of the remedy with this title').conflicts('output'))
    .option('--write', 'with --apply: write the change to the files');
}
