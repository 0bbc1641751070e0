/** Answers the requests that start, control, show and save simulations. */

import { CodeLensRefreshRequest } from 'vscode-languageserver';
import {
  debugMessageNotification,
  debugEndNotification,
  stepNotification,
  faultsRequest,
  sameDesignRequest,
  movesRequest,
  moveTargetsRequest,
  openTraceRequest,
  saveTraceRequest,
} from '../../../protocol/simulation';
import { runRequest, runEventsRequest, runEventRequest } from '../../../protocol/timeline';
import { inOrderOfTime } from '../../../run/input';
import { stackTraceOf } from '../../errors';
import { inTurn } from '../../jobs/scheduling';
import type { ServerContext } from '../../requests';
import type { FileReader } from '../../workspace/files';
import { knownOutcomesOf } from '../overview';
import { faultChoices } from './faults';
import { interventionsIn } from './interventions';
import { createMoveService } from './moves';
import { createSimulations, isSameDesign, type Simulations } from './sessions';
import { createTimelineService } from './timeline';
import { createTraces, saveTrace } from './traces';
import { createWarmUp } from './warm-up';

/** Returns the running simulations, which other features show. */
export function serveSimulation(context: ServerContext, files: FileReader): Simulations {
  const { connection, client, requests, workspace, log, options, onShutdown } = context;
  const traces = createTraces(workspace, files);
  // A design has no code lenses during a run.
  const refreshLenses = async (): Promise<void> => {
    if (client().workspace?.codeLens?.refreshSupport === true)
      await connection.sendRequest(CodeLensRefreshRequest.type);
  };
  const simulations = createSimulations(
    workspace,
    {
      message: (params) => requests.notify(debugMessageNotification, params),
      currentStep: (params) => requests.notify(stepNotification, params),
      startedOrEnded: () => {
        refreshLenses().catch((error: unknown) => log.error(`Refreshing the code lenses: ${stackTraceOf(error)}`));
      },
    },
    log,
    (uri, design) => traces.runOf(uri, design),
  );
  const warming = createWarmUp(
    workspace,
    () => options().knowsMethods === true,
    (error) => log.error(`Warming a design: ${stackTraceOf(error)}`),
  );
  onShutdown(() => {
    warming.dispose();
    simulations.dispose();
  });

  // Messages of the debugger keep their order, also while included files are read.
  const inOrder = inTurn(
    () => workspace.allReady(),
    (error) => log.error(`A message of a simulation: ${stackTraceOf(error)}`),
  );
  requests.on(debugMessageNotification, (params) => inOrder(() => simulations.handle(params)));
  requests.on(debugEndNotification, (params) => inOrder(() => simulations.end(params)));

  requests.handle(faultsRequest, 'The list of failures', async ({ uri, session, group }) => {
    const running = session === undefined ? undefined : simulations.presentationIn(session)?.presentation;
    if (running) {
      const { design, run, time_ms: now, state } = running;
      const performed = inOrderOfTime(run.input.actions)
        .filter(({ time_ms }) => time_ms <= now)
        .map(({ phrase }) => phrase);
      const interventions = await interventionsIn(design.cluster, running);
      return faultChoices(design.cluster, { state, performed, interventions }, group);
    }
    await workspace.ready(uri);
    const open = workspace.get(uri);
    if (!open) return [];
    const analysis = workspace.analyse(open);
    warming.begin(analysis);
    const outcomes = knownOutcomesOf(analysis)?.ofAction;
    return faultChoices(analysis.design.cluster, undefined, group).map((choice) => {
      const outcome = outcomes?.get(choice.action);
      return outcome ? { ...choice, outcome } : choice;
    });
  });
  requests.handle(sameDesignRequest, 'The files of the design', async ({ uri, others }) => {
    await workspace.ready(uri);
    return others.filter((other) => isSameDesign(workspace, other, uri));
  });

  const moves = createMoveService(workspace, simulations);
  requests.handle(movesRequest, 'The roles that can be moved', (params) => moves.groups(params));
  requests.handle(moveTargetsRequest, 'The target nodes of a role', (params) => moves.targets(params));

  const runs = createTimelineService(simulations);
  requests.handle(runRequest, 'The run', (params) => runs.run(params));
  requests.handle(runEventsRequest, 'The events of the run', (params) => runs.events(params));
  requests.handle(runEventRequest, 'The details of an event', (params) => runs.event(params));

  requests.handle(openTraceRequest, 'The saved trace', (params) => traces.open(params));
  requests.handle(saveTraceRequest, 'Saving the trace', (params) => saveTrace(simulations, params));
  return simulations;
}
