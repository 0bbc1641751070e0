/**
 * The source layers, and which of them each may import. Lint enforces this table (eslint.config.mjs).
 *
 * `packages` lists the npm packages that a layer may import; a layer without this key may import none.
 */
export const rooms = {
  'src/language': { rooms: [] },
  'src/model': { rooms: ['src/language'] },
  'src/checks': { rooms: ['src/model', 'src/language'] },
  'src/run': { rooms: ['src/model', 'src/language'] },
  'src/simulation': { rooms: ['src/run', 'src/model', 'src/language'] },
  'src/analysis': { rooms: ['src/simulation', 'src/run', 'src/checks', 'src/model', 'src/language'] },
  'src/diagram': { rooms: ['src/model', 'src/language', 'src/run'], packages: ['elkjs'] },
  'src/interchange': {
    rooms: ['src/model', 'src/diagram', 'src/language', 'src/checks', 'src/run', 'src/simulation', 'src/analysis'],
    packages: ['fflate', 'saxes'],
  },
  'src/protocol': { rooms: ['src/diagram', 'src/simulation'], typesOnly: true },
  'src/presentation': {
    rooms: [
      'src/language',
      'src/model',
      'src/checks',
      'src/run',
      'src/simulation',
      'src/analysis',
      'src/diagram',
      'src/interchange',
      'src/protocol',
    ],
  },
  'src/debug': {
    rooms: ['src/presentation', 'src/simulation', 'src/run', 'src/model', 'src/language', 'src/protocol'],
    packages: ['@vscode/debugadapter', '@vscode/debugprotocol'],
  },
  'src/server': {
    rooms: [
      'src/language',
      'src/model',
      'src/checks',
      'src/run',
      'src/simulation',
      'src/analysis',
      'src/diagram',
      'src/interchange',
      'src/presentation',
      'src/debug',
      'src/protocol',
    ],
    packages: ['vscode-languageserver', '@vscode/debugprotocol', 'diff', 'node:'],
  },
  'src/cli': {
    rooms: [
      'src/language',
      'src/model',
      'src/checks',
      'src/run',
      'src/simulation',
      'src/analysis',
      'src/diagram',
      'src/interchange',
      'src/presentation',
      'src/server',
      'src/protocol',
    ],
    packages: ['commander', 'diff', '@resvg/resvg-wasm', '@expo-google-fonts/open-sans', 'node:', 'package.json'],
  },
  'src/extension': { rooms: ['src/protocol'], packages: ['vscode', 'vscode-languageclient', '@vscode/debugprotocol'] },
  webview: {
    rooms: ['src/protocol', 'src/diagram'],
    packages: ['preact', '@vscode/webview-ui-toolkit'],
  },
};

/**
 * The layers of src/simulation, from the top down: at run time a file imports only what is further down, or what is beside it in its own
 * folder. Types may come from anywhere.
 */
export const simulationLayers = [
  'simulate',
  'start',
  'actions',
  'consequences',
  'guests',
  'cluster',
  'groups',
  'resources',
  'storage',
  'machines',
  'placement',
  'questions',
  'state',
  'structure',
  'rules',
];

/** Layers that are pure: no Node, no DOM, no clock, no randomness. */
export const pureRooms = [
  'src/language',
  'src/model',
  'src/checks',
  'src/run',
  'src/simulation',
  'src/analysis',
  'src/diagram',
  'src/interchange',
  'src/presentation',
];
