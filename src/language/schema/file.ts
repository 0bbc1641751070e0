/** The blocks that do not describe the cluster: scenarios, defaults and included files. */

import type { BlockSchema } from './types';

export const fileBlocks = {
  scenario: {
    label: 'name',
    top: true,
    statements: true,
    doc: 'A scenario: failures and administrator actions over time, and the expected results.',
    attributes: {},
  },
  defaults: {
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
      'physical_disk',
      'virtual_machine_configuration',
      'virtual_machine',
      'ip_address',
      'network_name',
      'file_server',
      'file_share',
      'generic_service',
      'generic_application',
      'generic_script',
      'availability_group',
      'storage_class',
      'resource',
      'vhd',
      'workload',
    ],
  },
  include: {
    label: 'file',
    top: true,
    doc: 'Includes another file in the design; the path starts from the folder of this file.',
    attributes: {},
  },
} as const satisfies Readonly<Record<string, BlockSchema>>;
