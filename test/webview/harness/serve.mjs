// Serves the panel in a normal page with the panel's content security policy and a simulated VS Code API: `window.sent`
// contains the messages from the panel, and `window.deliver(message)` sends a message to it.
import { createServer } from 'node:http';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { themes } from './themes.mjs';

const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../../..');
const nonce = 'harness';

const fakeApi = `
  window.sent = [];
  let kept = JSON.parse(sessionStorage.getItem('kept') ?? 'null') ?? undefined;
  window.acquireVsCodeApi = () => ({
    postMessage: (posted) => {
      window.sent.push(posted.about ? posted.message : posted);
      window.toExtension?.(posted);
    },
    getState: () => kept,
    setState: (state) => { kept = state; sessionStorage.setItem('kept', JSON.stringify(state)); },
  });
  window.deliver = (message) => window.postMessage(message, '*');
  window.violations = [];
  document.addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI, sample }) =>
    window.violations.push(violatedDirective + ' ' + blockedURI + ' ' + sample));
`;

/** Returns the style sheet of a theme, with the variables that VS Code sets on the root element. */
function themeSheet({ variables }) {
  const lines = Object.entries(variables).map(([name, value]) => `${name}: ${value};`);
  return `html { ${lines.join(' ')} } body { background: var(--vscode-editor-background); }`;
}

function page(theme, view, name, origin) {
  const policy = `default-src 'none'; img-src ${origin} blob:; style-src ${origin} 'nonce-${nonce}'; font-src ${origin}; script-src 'nonce-${nonce}'`;
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="UTF-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta property="csp-nonce" content="${nonce}">
<link rel="stylesheet" href="/theme/${theme}.css">
<link rel="stylesheet" href="/panel.css">
<title>Panel</title>
</head>
<body class="${themes[theme].bodyClass}" data-uri="file:///two-nodes-2008.hacluster" data-view="${view}" data-page="${name}">
<div id="root"></div>
<script nonce="${nonce}" src="/fake-api.js"></script>
<script nonce="${nonce}" src="/panel.js"></script>
</body>
</html>`;
}

/** By entry point: several test files use the same page. */
const bundled = new Map();

async function bundle(entryPoint) {
  if (bundled.has(entryPoint)) return bundled.get(entryPoint);
  const { outputFiles } = await build({
    absWorkingDir: root,
    entryPoints: [entryPoint],
    outfile: 'panel.js',
    bundle: true,
    write: false,
    minify: true,
    platform: 'browser',
    target: 'es2022',
    format: 'iife',
    logLevel: 'warning',
  });
  bundled.set(entryPoint, outputFiles);
  return outputFiles;
}

/** Builds the panel or another page and serves it on a free port. The URL path is `/?theme=dark&view=storage`. */
export async function serve(entryPoint = 'webview/diagram/main.ts') {
  const outputFiles = await bundle(entryPoint);
  const built = (extension) => outputFiles.find((file) => file.path.endsWith(extension))?.text ?? '';
  const files = new Map([
    ['/panel.js', ['text/javascript', built('.js')]],
    ['/panel.css', ['text/css', built('.css')]],
    ['/favicon.ico', ['image/x-icon', '']],
    ['/fake-api.js', ['text/javascript', fakeApi]],
    ...Object.entries(themes).map(([name, theme]) => [`/theme/${name}.css`, ['text/css', themeSheet(theme)]]),
  ]);
  const server = createServer((request, response) => {
    const origin = `http://${request.headers.host}`;
    const { pathname, searchParams } = new URL(request.url ?? '/', origin);
    const theme = searchParams.get('theme') ?? 'light';
    const found =
      files.get(pathname) ??
      (pathname === '/' && theme in themes
        ? ['text/html', page(theme, searchParams.get('view') ?? 'storage', searchParams.get('page') ?? '', origin)]
        : undefined);
    response.writeHead(found ? 200 : 404, { 'content-type': `${found?.[0] ?? 'text/plain'}; charset=utf-8` });
    response.end(found?.[1] ?? 'Not here.');
  });
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    address: `http://127.0.0.1:${server.address().port}`,
    close: () => new Promise((resolve) => server.close(resolve)),
  };
}
