/** The HTML document that loads a page, with its content security policy. */

import * as vscode from 'vscode';

const nonceBytes = 24;

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

export function escapeHtml(text: string): string {
  return text.replace(/[&<>"']/g, (mark) => entities[mark] ?? mark);
}

function newNonce(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(nonceBytes));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** Returns the folder with all files that a page can load. */
export function pageFolder(extensionUri: vscode.Uri): vscode.Uri {
  return vscode.Uri.joinPath(extensionUri, 'dist', 'webview');
}

/**
 * The control library inserts an empty style element and adds its rules with a script. This is the hash of the empty
 * element.
 */
const emptyStyle = "'sha256-47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU='";

/** The scripts in dist/webview. */
export type PageBundle = 'panel' | 'planning' | 'interchange' | 'properties' | 'machine-table';

/**
 * Returns the HTML of a page. `bundle` is its only script, which is allowed by a nonce. The page can only load files
 * from its own folder. It gets `data` as attributes of its body. Blob images are allowed for the export to PNG.
 */
export function pageHtml(
  webview: vscode.Webview,
  extensionUri: vscode.Uri,
  bundle: PageBundle,
  data: Readonly<Record<string, string>>,
): string {
  const folder = pageFolder(extensionUri);
  const script = webview.asWebviewUri(vscode.Uri.joinPath(folder, `${bundle}.js`)).toString();
  const style = webview.asWebviewUri(vscode.Uri.joinPath(folder, `${bundle}.css`)).toString();
  const nonce = newNonce();
  const own = webview.cspSource;
  const policy = `default-src 'none'; img-src ${own} blob:; style-src ${own} ${emptyStyle}; font-src ${own}; script-src 'nonce-${nonce}'`;
  const attributes = Object.entries(data).map(([name, value]) => ` data-${name}="${escapeHtml(value)}"`);
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="UTF-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta property="csp-nonce" content="${nonce}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="stylesheet" href="${escapeHtml(style)}">
<title>HA Cluster</title>
</head>
<body${attributes.join('')}>
<div id="root"></div>
<script nonce="${nonce}" src="${escapeHtml(script)}"></script>
</body>
</html>`;
}
