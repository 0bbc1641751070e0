/** The `rules` block of a cluster. */

import type { BlockSchema } from './types';

export const rulesBlock = {
  noun: 'rules',
  label: 'none',
  single: true,
  doc: 'Severity of findings in this design, in the editor and on the command line.',
  attributes: {
    off: {
      label: 'Not reported',
      section: 'Findings',
      type: 'strings',
      need: 'none',
      unknownIfAbsent: false,
      doc: 'Codes that are not reported.',
    },
    error: {
      label: 'Errors',
      section: 'Findings',
      type: 'strings',
      need: 'none',
      unknownIfAbsent: false,
      doc: 'Codes reported as errors.',
    },
    warning: {
      label: 'Warnings',
      section: 'Findings',
      type: 'strings',
      need: 'none',
      unknownIfAbsent: false,
      doc: 'Codes reported as warnings.',
    },
    info: {
      label: 'Information',
      section: 'Findings',
      type: 'strings',
      need: 'none',
      unknownIfAbsent: false,
      doc: 'Codes reported as information.',
    },
    hint: {
      label: 'Hints',
      section: 'Findings',
      type: 'strings',
      need: 'none',
      unknownIfAbsent: false,
      doc: 'Codes reported as hints.',
    },
  },
} as const satisfies BlockSchema;
