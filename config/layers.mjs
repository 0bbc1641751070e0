const base = ['src/util', 'src/language', 'src/model'];
const engine = [...base, 'src/checks', 'src/run', 'src/simulation', 'src/analysis'];
const core = [...engine, 'src/diagram', 'src/interchange', 'src/protocol', 'src/presentation'];

/**
 * The source layers, and which of them each may import. Lint enforces this table.
 *
 * `packages` lists the npm packages that a layer may import; a layer without this key may import none.
 */
export const layers = {
  'src/util': { layers: [], packages: ['damerau-levenshtein'] },
  'src/templates': { layers: ['src/util'] },
  'src/language': { layers: ['src/util'] },
  'src/model': { layers: ['src/util', 'src/language'] },
  'src/checks': { layers: base },
  'src/run': { layers: base },
  'src/simulation': { layers: [...base, 'src/run'], packages: ['tinyqueue'] },
  'src/analysis': { layers: [...base, 'src/checks', 'src/run', 'src/simulation'] },
  'src/diagram': { layers: [...base, 'src/run'], packages: ['elkjs'] },
  'src/interchange': {
    layers: [...engine, 'src/diagram'],
    packages: ['fflate', 'saxes', 'zod', 'jsonc-parser'],
  },
  'src/protocol': { layers: ['src/diagram', 'src/simulation'], typesOnly: true, packages: ['vscode-jsonrpc', 'zod'] },
  'src/presentation': { layers: [...engine, 'src/diagram', 'src/interchange', 'src/protocol'] },
  'src/io': { layers: ['src/util', 'src/language'] },
  'src/debug': {
    layers: [...base, 'src/run', 'src/simulation', 'src/protocol', 'src/presentation'],
    packages: ['@vscode/debugadapter', '@vscode/debugprotocol'],
  },
  'src/server': {
    layers: [...core, 'src/io', 'src/debug'],
    packages: ['vscode-languageserver', '@vscode/debugprotocol', 'diff', 'birpc', 'node:'],
  },
  'src/cli': {
    layers: [...core, 'src/io', 'src/templates'],
    packages: [
      'commander',
      'picocolors',
      'string-width',
      'wrap-ansi',
      '@modelcontextprotocol/server',
      'zod',
      'diff',
      '@resvg/resvg-wasm',
      '@expo-google-fonts/open-sans',
      'node:',
      'package.json',
    ],
  },
  'src/extension': {
    layers: ['src/util', 'src/protocol', 'src/io', 'src/templates'],
    packages: ['vscode', 'vscode-languageclient', '@vscode/debugprotocol', 'zod', 'jsonc-parser'],
  },
  webview: {
    layers: ['src/util', 'src/protocol', 'src/diagram'],
    packages: ['preact', '@tanstack/table-core', '@vscode/webview-ui-toolkit'],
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
  'waits',
  'questions',
  'state',
  'structure',
  'rules',
  'assumptions',
];

/**
 * The folders of src/analysis, from the top down: a file imports only what is further down, or what is beside it in its
 * own folder. That holds for types too.
 */
export const analysisLayers = [
  'remedies',
  'changes',
  'rules',
  'fixes',
  'questions',
  'capacity',
  'report',
  'grid',
  'targets',
  'maintenance',
  'availability',
  'tolerance',
  'scenarios',
  'recovery',
  'downtime',
  'impact',
  'result',
  'moves',
  'verdict',
  'failures',
  'placement',
  'variants',
  'progress',
];

/** Layers that are pure: no Node, no DOM, no clock, no randomness. */
export const pureLayers = [
  'src/util',
  'src/templates',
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
