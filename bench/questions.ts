/** What the open questions add to `verify` and `targets`, for 300 virtual machines that state none of the guessed values. */
import { processorTimes } from './commands';
import { mixedDesign, mixedTiers } from './generate';
import { figureOf, type Figure, type Places } from './measure';

/** The most that a command may take, as a multiple of its time without any trial. */
const aim = 2;

const runs = 5;

/** `share`: how far dynamic memory can grow, as a multiple of the startup memory. */
function guessingDesign(share: number, rto: string): string {
  return (mixedDesign(8, 300) + mixedTiers.replace('15m', rto))
    .replaceAll('  memory_reserve = 4GB', '')
    .replaceAll(/memory = (\d+)GB(?= {2}vhd)/g, (memory, gb) => `${memory}  maximum_memory = ${Number(gb) * share}GB`);
}

/** States the values that are counted anyway, so that nothing is tried. */
function stated(text: string): string {
  return text
    .replace('version =', 'domain_controllers = []  $&')
    .replace(
      'defaults {',
      '$& node { memory_reserve = 2GB }  virtual_machine { boot_time = 1m  memory_demand = 512MB }',
    );
}

export const questionDesigns = {
  'only the domain matters': () => guessingDesign(1.125, '15m'),
  'memory and boot time matter too': () => guessingDesign(1.5, '7m'),
};

export const questionCommands = ['verify', 'targets'];

export function measureQuestions(_nodes: number, _machines: number, places: Places): readonly Figure[] {
  return Object.entries(questionDesigns).flatMap(([label, design]) =>
    questionCommands.flatMap((command) => {
      const without = figureOf(
        `${label}: ${command}, all stated`,
        'ms',
        processorTimes([command], stated(design()), runs, places),
      );
      return [
        without,
        figureOf(`${label}: ${command}`, 'ms', processorTimes([command], design(), runs, places), aim * without.median),
      ];
    }),
  );
}
