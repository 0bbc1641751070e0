/** The colors and fonts of diagrams. */

/** Color roles of a drawing. The style sheet of the panel assigns each a theme color of the editor. */
export const colorRoles = [
  'canvas',
  'lane',
  'card',
  'text',
  'muted',
  'line',
  'card-line',
  'rule',
  'edge',
  'faint',
  'mark',
  'accent',
  'accent-text',
  'online',
  'offline',
  'failed',
  'pending',
  'partial',
  'paused',
  'isolated',
  'queued',
  'error',
  'warning',
  'failed-tint',
  'pending-tint',
  'partial-tint',
  'paused-tint',
  'isolated-tint',
  'queued-tint',
  'block',
  'moved-tint',
] as const;

export type ColorRole = (typeof colorRoles)[number];

export type Theme = Readonly<Record<ColorRole, string>>;

/**
 * Colors of exported images: the built-in light theme of VS Code, with a darker yellow for a contrast of at least 3:1.
 */
export const lightTheme: Theme = {
  canvas: '#FFFFFF',
  lane: '#F8F8F8',
  card: '#FFFFFF',
  text: '#3B3B3B',
  muted: '#616161',
  line: '#E0E0E0',
  'card-line': '#CBCBCB',
  rule: '#ECECEC',
  edge: '#767676',
  faint: '#8E8E8E',
  mark: '#CCCCCC',
  accent: '#005FB8',
  'accent-text': '#0B59A2',
  online: '#388A34',
  offline: '#616161',
  failed: '#CD3131',
  pending: '#A66F00',
  partial: '#A66F00',
  paused: '#652D90',
  isolated: '#B8560F',
  queued: '#652D90',
  error: '#CD3131',
  warning: '#976200',
  'failed-tint': '#FBECEC',
  'pending-tint': '#F7F2E8',
  'partial-tint': '#F7F2E8',
  'paused-tint': '#F1ECF5',
  'isolated-tint': '#F9F0E9',
  'queued-tint': '#F1ECF5',
  block: '#EDEDED',
  'moved-tint': '#E8F0F8',
};

/** Returns the color of a role as a custom property of the panel. */
export type Ink = (role: ColorRole) => string;

export const panelInk: Ink = (role) => `var(--hacd-${role})`;

export const fonts = {
  /** The reader's computer uses the first font it has. Shapes have space for the widest of them. */
  file: "'Segoe UI', 'Open Sans', system-ui, sans-serif",
  panel: 'var(--vscode-font-family, sans-serif)',
} as const;
