/** Checks texts against the formats of the schema, and guesses what was meant. */

import type { TextFormat } from '../../language/schema/types';
import { readAddress, readSubnet } from '../../model/addresses';
import { readTimeOfDay } from '../../util/time-of-day';
import { namesFile } from './files';

export interface FormatProblem {
  /** Continues a sentence that begins with the text. */
  readonly problem: string;
  readonly detail: string;
  /** A correction, which need not be valid itself. */
  readonly guess: string;
}

/** Limits of NetBIOS, and of a DNS label. */
export const maxNameLength = { netBios: 15, dns: 63 } as const;

/** Corrects commas, doubled dots, spaces and the letter O. */
function withPlainDots(text: string): string {
  return text
    .trim()
    .replaceAll(/[., ]+/g, '.')
    .replaceAll(/o/gi, '0')
    .replace(/\.$/, '');
}

function addressProblem(text: string): FormatProblem | undefined {
  if (readAddress(text.trim())) return undefined;
  const plain = withPlainDots(text.split('/')[0] ?? '');
  return {
    problem: 'is not a valid IP address',
    detail: 'Write four numbers from 0 to 255, or an IPv6 address, without a prefix length. For DHCP, leave it out.',
    guess: plain
      .split('.')
      .map((part) => (Number(part) > 255 ? part.replace(/(\d)\1/, '$1') : part))
      .join('.'),
  };
}

function subnetProblem(text: string): FormatProblem | undefined {
  if (readSubnet(text)) return undefined;
  const [start = '', suffix = ''] = text.trim().split(/[\s/\\]+/);
  const mask = readAddress(suffix)
    ?.parts.map((part) => part.toString(2))
    .join('');
  const length = mask?.replace(/0+$/, '').length ?? (suffix !== '' && Number(suffix) <= 32 ? suffix : 24);
  const octets = [...withPlainDots(start).split('.'), '0', '0'].slice(0, 4);
  return {
    problem: 'is not a valid subnet',
    detail: 'Write an address and a prefix length, such as "10.0.0.0/24". Until then, its addresses are not checked.',
    guess: start.includes(':') ? `${start}/64` : `${octets.join('.')}/${length}`,
  };
}

function computerNameProblem(text: string): FormatProblem | undefined {
  const detail = `A computer name has up to ${maxNameLength.netBios} letters, digits and hyphens, and not only digits.`;
  // A domain or an instance of SQL Server can follow the name.
  const [name = ''] = text.split(/[.\\]/);
  const guess = name
    .replaceAll(/[^\p{L}\d_]+/gu, '-')
    .slice(0, maxNameLength.netBios)
    .replaceAll(/^-|-$/g, '');
  if (/[^\p{L}\p{M}\d_-]|^-|-$|^\d*$/u.test(text)) return { problem: 'is not a valid computer name', detail, guess };
  if (text.length <= maxNameLength.netBios) return undefined;
  return { problem: `is too long for a computer name: it has ${text.length} characters`, detail, guess };
}

/** A path without a drive or server has no declared volume, which another rule reports. */
const pathStart = /^(?:\\\\\?\\(?:[a-z]:)?|[a-z]:|\\\\)/i;

function pathProblem(text: string): FormatProblem | undefined {
  const start = pathStart.exec(text)?.[0];
  const character = start && /[<>:"|?*]/.exec(text.slice(start.length))?.[0];
  if (!character) return undefined;
  return {
    problem: `is not a valid path: it contains '${character}'`,
    detail: 'Windows does not allow < > : " | ? * in the name of a file or folder.',
    guess: start + text.slice(start.length).replaceAll(/[<>:"|?*]/g, ''),
  };
}

function extensionProblem(text: string): FormatProblem | undefined {
  if (/\.(?:a?vhdx?|vhds|vhdpmem)$/i.test(text) || !namesFile(text)) return undefined;
  return {
    problem: 'is not a virtual hard disk file',
    detail: 'Hyper-V attaches .vhdx, .vhd and .vhds files. Convert disks of other formats.',
    guess: `${text.replace(/\.[^.\\]*$/, '')}.vhdx`,
  };
}

function rootProblem(text: string): FormatProblem | undefined {
  if (/^(?:[a-z]:(?:[\\/]|$)|\\\\[^\\]+\\[^\\])/i.test(text)) return undefined;
  return {
    problem: 'is not a drive letter, a mount point or a share',
    detail: String.raw`Write a path such as "F:", "C:\ClusterStorage\Volume1" or "\\SOFS\VMs".`,
    guess: text
      .trim()
      .replace(/^([a-z])\b[:;]?\\?/i, '$1:\\')
      .replace(/\\$/, '')
      .replace(/^\\\b/, '\\\\'),
  };
}

function timeOfDayProblem(text: string): FormatProblem | undefined {
  if (readTimeOfDay(text) !== undefined) return undefined;
  const [, hour = '', minutes = '00', half = ''] = /^(\d\d?)[:.h]?(\d\d)?\s*([ap]m)?$/i.exec(text.trim()) ?? [];
  const hours = half === '' ? hour : (Number(hour) % 12) + (half.toLowerCase() === 'pm' ? 12 : 0);
  return {
    problem: 'is not a time of day',
    detail: 'Write hours and minutes on the 24-hour clock, such as "20:30". Until then, the default applies.',
    guess: `${hours}:${minutes}`,
  };
}

/** Each returns undefined for a valid text. */
export const formatProblems: Readonly<Record<TextFormat, (text: string) => FormatProblem | undefined>> = {
  address: addressProblem,
  subnet: subnetProblem,
  'computer name': computerNameProblem,
  path: pathProblem,
  'disk file': (text) => pathProblem(text) ?? extensionProblem(text),
  volume: (text) => rootProblem(text) ?? pathProblem(text),
  'time of day': timeOfDayProblem,
};
