/** The blocks that do not describe the cluster: scenarios, defaults and included files. */

import { resourceKeywords } from './group';
import type { BlockSchema } from './types';

export const fileBlocks = {
  scenario: {
    noun: 'scenario',
    label: 'name',
    top: true,
    statements: true,
    doc: 'A scenario: failures and administrator actions over time, and the expected results.',
    attributes: {},
  },
  defaults: {
    noun: 'defaults',
    label: 'none',
    top: true,
    doc: 'Default values for all blocks of a kind in this file.',
    attributes: {},
    blocks: [
      'network',
      'node',
      'site',
      'rack',
      'switch',
      'server',
      'replica',
      'storage',
      'disk',
      'volume',
      'group',
      ...resourceKeywords,
      'vhd',
      'workload',
    ],
  },
  include: {
    noun: 'included file',
    label: 'file',
    top: true,
    doc: 'Includes another file in the design. The path is relative to the folder of this file.',
    attributes: {},
  },
} as const satisfies Readonly<Record<string, BlockSchema>>;
