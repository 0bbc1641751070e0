/** The forms of `expect`, for completion and `hacluster explain`. */

/** `pattern` has the notation of actions. */
export interface ExpectForm {
  readonly pattern: string;
  readonly doc: string;
}

export const expectForms: readonly ExpectForm[] = [
  {
    pattern: 'NAME STATE on NODE|SITE ?WHEN',
    doc: 'The element is in this state on this node, or on any node of this site.',
  },
  {
    pattern: 'NAME STATE on site SITE ?WHEN',
    doc: 'The name means the site, even if a node or virtual machine has it too.',
  },
  { pattern: 'NAME STATE ?WHEN', doc: 'The element is in this state, wherever it is.' },
  { pattern: 'NAME owned by NODE ?WHEN', doc: 'The element is owned by this node.' },
  { pattern: 'outage of NAME below DURATION', doc: 'All outages of the element together are shorter.' },
  { pattern: 'no outage of NAME', doc: 'The element has no outage.' },
  { pattern: 'no data loss ?of:NAME', doc: 'No data is lost. With a name, only the data of that element counts.' },
  { pattern: 'all services serving ?WHEN', doc: 'Clients can use everything that should run.' },
  { pattern: 'cluster running|stopped ?WHEN', doc: 'The cluster has quorum, or has lost it.' },
];

/** The forms of WHEN. */
export const expectTimeForms: readonly ExpectForm[] = [
  { pattern: 'within DURATION', doc: "At the latest this long after the 'at' line above." },
  { pattern: 'at DURATION', doc: 'This long after the start of the run.' },
  { pattern: 'always', doc: "From the 'at' line above until the end." },
];
