/** *Branch Here*: shows a simulation and its branch side by side, at the time of the one that was moved last. */
import * as vscode from 'vscode';
import { differenceRequest, branchPanelType, type FromBranchPage, type ToBranchPage } from '../../protocol/branch';
import { isPosition } from '../../protocol/parse';
import { languageId } from '../../protocol/server';
import { stepNotification } from '../../protocol/simulation';
import { createDisposables, latestOnly } from '../shared/async';
import { commands } from '../shared/commands';
import { errorMessageOf } from '../shared/errors';
import { PagePanel, besideEditor, type PageParser } from '../shared/page-panel';
import type { Feature, Services } from '../shared/services';

const sides = ['own', 'other'] as const;
type Side = (typeof sides)[number];

/** The original session and its branch. */
type RunPair = Readonly<Record<Side, vscode.DebugSession>>;

const parseFromBranch: PageParser<FromBranchPage> = ({ type, run: side, step }) => {
  const run = sides.find((one) => one === side);
  if (type === 'goToStep' && run && isPosition(step)) return { type, run, step };
  return type === 'injectFault' && run ? { type, run } : undefined;
};

/** The page with two runs. It keeps the last comparison after one of them has ended. */
class BranchPanel extends PagePanel<ToBranchPage> {
  readonly uri: vscode.Uri;

  constructor(services: Services, pair: RunPair, onActivity: () => void) {
    const title = 'Side by Side';
    super(services, { bundle: 'branch', title, panel: besideEditor(branchPanelType), onActivity });
    this.uri = vscode.Uri.parse(String(pair.own.configuration['program']));

    const { log, server } = services;
    let names = { own: pair.own.name, other: pair.other.name };
    const sideOf = (session: string): Side | undefined => sides.find((side) => pair[side].id === session);
    const last: Partial<Record<ToBranchPage['type'], ToBranchPage>> = {};
    const show = (message: ToBranchPage): void => {
      last[message.type] = message;
      this.post(message);
    };
    let lead: Side = 'other';
    let isClosed = false;
    this.add({ dispose: () => (isClosed = true) });
    const compare = latestOnly(async () => {
      if (last.ended) return;
      try {
        const params = { session: pair.own.id, other: pair.other.id, lead };
        const difference = await server.request(differenceRequest, params);
        // If one of the runs has not started yet, another comparison follows.
        if (!difference || isClosed) return;
        delete last.failed;
        names = { own: difference.own.title, other: `${difference.other.title}, a branch` };
        this.setTitle(`${title}: ${names.own}`);
        show({ type: 'difference', names, difference });
      } catch (error) {
        log.error(`Comparing two runs of ${this.uri.toString()}:`, error instanceof Error ? error : String(error));
        show({ type: 'failed', message: errorMessageOf(error) });
      }
    });

    this.replay(() => [last.difference, last.failed, last.ended].filter((message) => message !== undefined));
    this.handle(parseFromBranch, {
      goToStep: { task: 'go to the event', run: ({ run, step }) => pair[run].customRequest('goToStep', { step }) },
      injectFault: {
        task: 'inject the failure',
        run: ({ run }) => vscode.commands.executeCommand(commands.injectFault, this.uri, pair[run].id),
      },
    });
    this.add(
      server.on(stepNotification, ({ session, currentStep }) => {
        const side = sideOf(session);
        if (!side || !currentStep) return;
        lead = side;
        compare();
      }),
    );
    this.add(
      vscode.debug.onDidTerminateDebugSession(({ id }) => {
        const side = sideOf(id);
        if (side && !last.ended) show({ type: 'ended', name: names[side] });
      }),
    );
    compare();
  }
}

/** Opens the page whenever a simulation starts as the branch of another. */
export const registerBranch: Feature = (services) => {
  const disposables = createDisposables();
  const panels = new Set<BranchPanel>();
  const running = new Map<string, vscode.DebugSession>();
  const onActivity = services.designs.follow(panels);
  disposables.add({
    dispose: () => {
      for (const panel of [...panels]) panel.dispose();
    },
  });
  disposables.add(
    vscode.debug.onDidStartDebugSession((session) => {
      if (session.type !== languageId) return;
      running.set(session.id, session);
      const own = running.get(String(session.configuration['branchOf']));
      if (!own) return;
      const panel = new BranchPanel(services, { own, other: session }, onActivity);
      panels.add(panel);
      panel.add({ dispose: () => panels.delete(panel) });
    }),
  );
  disposables.add(vscode.debug.onDidTerminateDebugSession(({ id }) => running.delete(id)));
  return disposables;
};
