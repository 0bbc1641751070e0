/** *Export Diagram…*: saves the view of the panel as an image, or as text for other tools. */

import * as vscode from 'vscode';
import { methods } from '../../../protocol/server';
import { UserError } from '../../infrastructure/boundary';
import type { DesignServer } from '../../infrastructure/server';
import { writeWhole } from '../../infrastructure/write';
import type { DiagramPanel } from './panel';

const formats = [
  { format: 'svg', label: 'SVG', description: 'sharp at any size, for documents and web pages', extension: 'svg' },
  { format: 'png', label: 'PNG', description: 'pixels at twice the size', extension: 'png' },
  { format: 'mermaid', label: 'Mermaid', description: 'text for Markdown files and wikis', extension: 'mmd' },
  { format: 'dot', label: 'DOT', description: 'text for Graphviz', extension: 'dot' },
] as const;

/** Asks the user for a format and a location, by default next to the design, and saves what the panel shows. */
export async function exportDiagram(panel: DiagramPanel, server: DesignServer): Promise<void> {
  const { uri } = panel;
  const choice = await vscode.window.showQuickPick(formats, {
    placeHolder: 'Select an image format',
    ignoreFocusOut: true,
  });
  if (!choice) return;
  const { format, label, extension } = choice;
  const options = { ...(await panel.options()), selected: undefined, height: undefined };
  const params = { ...options, uri: uri.toString(), format: format === 'png' ? 'svg' : format } as const;
  const text = await server.request(methods.diagramText, params);
  if (text === null) throw new UserError('The design is no longer open.');
  const bytes = format === 'png' ? await panel.rasterize(text) : new TextEncoder().encode(text);
  const name = uri.path.slice(uri.path.lastIndexOf('/') + 1).replace(/\.hacluster$/, '');
  const beside =
    uri.scheme === 'untitled' ? vscode.workspace.workspaceFolders?.[0]?.uri : vscode.Uri.joinPath(uri, '..');
  const target = await vscode.window.showSaveDialog({
    ...(beside && { defaultUri: vscode.Uri.joinPath(beside, `${name} ${options.view}.${extension}`) }),
    filters: { [`${label} image`]: [extension] },
  });
  if (target) await writeWhole(vscode.workspace.fs, target, bytes);
}
