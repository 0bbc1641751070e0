import * as vscode from 'vscode';
import type { Disposable } from '../../infrastructure/disposables';
import type { ScenarioItems } from './items';
import type { TestMode, TestRuns } from './runs';

/** Delay after the last change before scenarios run, in ms. */
const quiet_ms = 400;

/** Runs scenarios again whenever their design changes. */
export interface ContinuousRuns extends Disposable {
  /** Runs the requested scenarios after each change, until the request is canceled. */
  follow(request: vscode.TestRunRequest, mode: TestMode, token: vscode.CancellationToken): void;
  /** Call this when designs have changed. `uris` are their files. */
  changed(uris: readonly string[]): void;
}

/** A continuous run, and the files that have changed since it last finished. */
interface Followed {
  readonly request: vscode.TestRunRequest;
  readonly manner: TestMode;
  readonly changed: Set<string>;
  timer: ReturnType<typeof setTimeout> | undefined;
  round: vscode.CancellationTokenSource | undefined;
}

/** Starts without continuous runs. */
export function createContinuousRuns(items: ScenarioItems, runs: TestRuns): ContinuousRuns {
  const all = new Set<Followed>();

  const stop = (one: Followed): void => {
    clearTimeout(one.timer);
    one.round?.cancel();
    one.round?.dispose();
    one.round = undefined;
  };
  /** Cancels the previous round, which uses outdated text, and starts the next one. */
  const begin = (one: Followed): void => {
    const { request, manner: mode, changed } = one;
    stop(one);
    const round = new vscode.CancellationTokenSource();
    one.round = round;
    const these = items
      .scenarios(request.include, request.exclude ?? [])
      .filter(({ uri }) => changed.has(uri.toString()));
    if (these.length === 0) return;
    const include = these.map(({ item }) => item);
    const next = new vscode.TestRunRequest(include, request.exclude, request.profile, true);
    void runs.runThese(these, next, mode, round.token).then(() => {
      if (!round.token.isCancellationRequested) changed.clear();
    });
  };

  return {
    follow: (request, mode, token) => {
      const one: Followed = { request, manner: mode, changed: new Set(), timer: undefined, round: undefined };
      all.add(one);
      token.onCancellationRequested(() => {
        all.delete(one);
        stop(one);
      });
    },
    changed: (uris) => {
      for (const one of all) {
        for (const uri of uris) one.changed.add(vscode.Uri.parse(uri).toString());
        clearTimeout(one.timer);
        one.timer = setTimeout(() => {
          begin(one);
        }, quiet_ms);
      }
    },
    dispose: () => {
      all.forEach(stop);
      all.clear();
    },
  };
}
