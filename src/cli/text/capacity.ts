import { sayAllStarted, sayWhyNotMore } from '../../analysis';
import type { Capacity } from '../../analysis';
import { sayMemory } from '../../model/memory';
import { countOf, listOf } from '../../model/words';
import { placementOf } from '../commands/capacity';
import type { CapacityAnswers } from '../commands/capacity';

function failed(failures: number): string {
  if (failures === 0) return 'without any failure';
  return failures === 1 ? 'after the loss of any one host' : `after the loss of any ${String(failures)} hosts`;
}

/** Hosts named in a sentence; with more, the placement is only in the JSON output. */
const mostHosts = 8;

/** Says where further virtual machines fit: elsewhere they can take the reserve of others. */
function placesText(found: Capacity): string {
  const [first, ...others] = placementOf(found);
  if (!first || others.length >= mostHosts) return '';
  if (others.length === 0) return ` on ${first.node}`;
  return ` (${listOf([first, ...others].map(({ node, count }) => `${String(count)} on ${node}`))})`;
}

function survives(failures: number): string {
  if (failures === 0) return 'run as it is';
  return `survive every loss of ${failures === 1 ? 'one host' : `${String(failures)} hosts`}`;
}

function moreText(found: Capacity, { vmMb, failures }: CapacityAnswers): string {
  const { more } = found;
  const size = sayMemory(vmMb);
  const why = ` ${sayWhyNotMore(found)}`;
  if (more === undefined) return `No more virtual machines fit: the design does not ${survives(failures)}.${why}`;
  if (more === 0) return `No more virtual machines of ${size} fit.${why}`;
  return `${countOf(more, 'more virtual machine')} of ${size} ${more === 1 ? 'fits' : 'fit'}${placesText(found)}: everything still runs ${failed(failures)}.\nWhy not ${String(more + 1)}?${why}`;
}

/** Says whether the hosts of the design are enough, as simulated. */
function enoughText({ now, up, hostsNeeded, hostMb, failures, running }: CapacityAnswers): string {
  const what = countOf(running, 'running virtual machine');
  if (now.more === undefined) {
    const isShort = now.limit?.why === 'memory' && hostsNeeded !== undefined && hostsNeeded.count > up;
    const verdict = isShort
      ? `${countOf(up, 'host')} ${up === 1 ? 'is' : 'are'} not enough for the ${what}: ${String(hostsNeeded.count)} with ${sayMemory(hostMb)} are needed`
      : `The design does not ${survives(failures)}`;
    return `${verdict}. ${sayWhyNotMore(now)}`;
  }
  if (running === 0) return 'No virtual machine runs, so any host is enough.';
  const enough = `${countOf(up, 'host')} ${up === 1 ? 'is' : 'are'} enough for the ${what}`;
  if (failures === 0) return `${enough}, without a reserve.`;
  return `${enough}: ${String(up - failures)} can run everything, ${String(failures)} ${failures === 1 ? 'is' : 'are'} the reserve.`;
}

function hostsText(answers: CapacityAnswers): string {
  const { now, hostMb, hostsNeeded, whyNotFewer = '', failures, running, growing } = answers;
  const what = countOf(running, 'running virtual machine');
  if (hostsNeeded === undefined)
    return `No cluster of hosts with ${sayMemory(hostMb)} can run the ${what} ${failed(failures)}. ${whyNotFewer}${growing}`;
  const { count } = hostsNeeded;
  const reserve = failures > 0 ? `, ${String(failures)} of them as reserve` : '';
  // The simulated cluster does not always find the best distribution.
  const isSure = now.more !== undefined;
  const smaller = isSure && answers.smaller !== undefined ? ` ${answers.smaller}` : '';
  const fewer = whyNotFewer === '' ? '' : `\nWhy not ${String(count - 1)}? ${whyNotFewer}`;
  return `The ${what} ${running === 1 ? 'needs' : 'need'} at least ${countOf(count, 'host')} with ${sayMemory(hostMb)}${reserve}.${smaller}${growing}${fewer}`;
}

/** Formats the answers as text. The first line answers what was asked, or else whether the hosts are enough. */
export function capacityText(answers: CapacityAnswers): string {
  const { now, replaced, started, asked } = answers;
  const parts = [
    { about: 'enough', text: enoughText(answers) },
    { about: 'enough', text: started && sayAllStarted(started, 'virtual machine') },
    { about: 'more', text: now.more === undefined && asked !== 'more' ? undefined : moreText(now, answers) },
    {
      about: 'replaced',
      text:
        replaced && `With ${sayMemory(replaced.memoryMb)} in ${replaced.host}: ${moreText(replaced.capacity, answers)}`,
    },
    { about: 'hosts', text: hostsText(answers) },
  ];
  const inOrder = parts.toSorted((one, other) => Number(other.about === asked) - Number(one.about === asked));
  return `${inOrder.flatMap(({ text }) => text ?? []).join('\n')}\n`;
}
