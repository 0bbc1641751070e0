/** Creates the services that the features share, and registers all features. */

import { failuresPage } from './features/failures';
import * as vscode from 'vscode';
import { capacityPlan } from './features/capacity';
import { registerCollector } from './features/collector';
import { registerDiagram } from './features/diagram/diagram';
import { registerEffects } from './features/effects';
import { registerHighAvailability } from './features/high-availability';
import { registerInlineState } from './features/inline-state';
import { registerInterchange } from './features/interchange/interchange';
import { registerMachineTable } from './features/machine-table/machine-table';
import { maintenancePlan } from './features/maintenance';
import { registerManual } from './features/manual';
import { movesPage } from './features/moves';
import { registerNewDesign } from './features/new-design/new-design';
import { registerPalette } from './features/palette';
import { registerProblems } from './features/problems';
import { registerProperties } from './features/properties/properties';
import { registerReports } from './features/report';
import { registerSideBar } from './features/side-bar/side-bar';
import { registerSimulation } from './features/simulation/simulation';
import { registerTesting } from './features/testing/testing';
import { availabilityPage } from './features/availability';
import { registerTraces } from './features/trace';
import { ChangePreview } from './shared/change-preview';
import { createDesignServer, type CreateClient } from './shared/client';
import { createDesigns, isDesign } from './shared/designs';
import { editMiddleware, warnOfReadOnlyEdits } from './shared/editable';
import { EffectsBar } from './shared/effects-bar';
import { guard } from './shared/errors';
import { rulePagesOf } from './shared/manual';
import { planPage } from './shared/plan-page';
import { planningFeature } from './shared/planning-tab';
import { EditHistory } from './shared/history';
import { PropertiesOpener } from './shared/properties';
import { warnOfUnfinishedWrite } from './shared/save';
import { ElementSelection } from './shared/selection';
import type { Feature } from './shared/services';

const features: readonly Feature[] = [
  registerNewDesign,
  registerManual,
  registerDiagram,
  registerSimulation,
  registerSideBar,
  registerProperties,
  registerMachineTable,
  registerProblems,
  registerEffects,
  registerHighAvailability,
  registerTesting,
  registerInlineState,
  registerTraces,
  planningFeature({
    failures: failuresPage,
    availability: availabilityPage,
    moves: movesPage,
    capacity: planPage(capacityPlan),
    maintenance: planPage(maintenancePlan),
  }),
  registerReports,
  registerInterchange,
  registerCollector,
  registerPalette,
];

/** Returns the version in the extension's manifest. */
function versionOf({ packageJSON }: vscode.Extension<unknown>): string {
  const manifest: unknown = packageJSON;
  return typeof manifest === 'object' && manifest !== null && 'version' in manifest ? String(manifest.version) : '';
}

/** Registers all features of the extension. `createClient` and `platformFeatures` differ between desktop and browser. */
export function registerFeatures(
  context: vscode.ExtensionContext,
  createClient: CreateClient,
  platformFeatures: readonly Feature[] = [],
): void {
  const log = vscode.window.createOutputChannel('HA Cluster', { log: true });
  const server = createDesignServer(createClient, log, rulePagesOf(context.extensionUri), editMiddleware);
  const { extension, extensionUri } = context;
  const version = versionOf(extension);
  const designs = createDesigns();
  const selection = new ElementSelection();
  const history = new EditHistory();
  const changes = new ChangePreview();
  const effectsBar = new EffectsBar(server, history);
  const properties = new PropertiesOpener();
  const memory = context.workspaceState;
  const services = {
    extensionUri,
    version,
    log,
    server,
    designs,
    selection,
    history,
    changes,
    effectsBar,
    properties,
    stepKeys: { panel: undefined },
    memory,
  };
  context.subscriptions.push(log, server, designs, selection, history, changes, effectsBar, properties);
  context.subscriptions.push(
    warnOfReadOnlyEdits(),
    history.onDidEdit(() => guard(log, 'close the preview of the change', () => changes.close())),
  );
  context.subscriptions.push(...[...features, ...platformFeatures].map((register) => register(services)));

  const startFor = (document: vscode.TextDocument): void => {
    if (!isDesign(document)) return;
    void guard(log, 'start the language server', () => server.start());
    void guard(log, 'look for an unfinished write', () => warnOfUnfinishedWrite(document.uri));
  };
  context.subscriptions.push(vscode.workspace.onDidOpenTextDocument(startFor));
  vscode.workspace.textDocuments.forEach(startFor);
}
