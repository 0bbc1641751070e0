/**
 * Combines the findings that the editor shows, in this order: those of the checks, those that need simulations and
 * arrive later, and then the severities from the user's settings.
 */

import { blocksDesign } from '../../checks/codes';
import { severitySettingsIn, withLaterFindings } from '../../checks/suppressions';
import { carryFinding } from '../../language/carry';
import type { Finding } from '../../language/declaration';
import type { Document } from '../../language/document';
import type { Design } from '../../model/design';
import { fileKeyOf } from '../../util/file-key';
import { stackTraceOf, type Log } from '../errors';
import { restoreFinding, type TransferredFinding } from '../jobs/finding-transfer';
import type { ProgressListener } from '../jobs/jobs';
import type { JobRunner } from '../jobs/runner';
import { lazyAnalysis } from './analyses';
import { outdatedFindings } from './outdated-findings';
import type { UserSettings, UserSeverities } from './settings';
import type { Analysis, Workspace, WorkspaceChange } from './workspace';

/** Simulations start when nobody has typed for this long. */
const typingPause_ms = 400;

/** Time in which the findings of the checks are sent, before the simulations start. */
const sending_ms = 20;

/** What the simulations have found for a design, with places in the `documents` that last had them. */
interface Simulated {
  /** Makes the ids of the analyses unique. */
  readonly number: number;
  documents: readonly Document[];
  findings: readonly Finding[];
  /** Each analysis with these findings added. */
  readonly shown: WeakMap<Analysis, Analysis>;
}

function firstFileKeyOf({ documents }: Design): string {
  return fileKeyOf(documents[0]?.file ?? '');
}

function countFixes(findings: readonly Finding[]): number {
  return findings.reduce((sum, { fixes }) => sum + fixes.length, 0);
}

/**
 * Runs the rules that need simulations for all open designs. A change of the meaning cancels the work and starts it again.
 * Until it ends, the earlier findings stay, so that they do not look fixed.
 */
class SimulationFindings {
  /** By the original of a design. */
  private readonly found = new WeakMap<Design, Simulated>();
  /** By the first file of a design: the findings that were shown last. */
  private readonly latest = new Map<string, Pick<Simulated, 'documents' | 'findings'>>();
  private readonly withOutdated = new WeakMap<Analysis, Analysis>();
  private readonly completed = new WeakSet<Design>();
  private timer: ReturnType<typeof setTimeout> | undefined;
  private round = 0;
  private lastNumber = 0;
  private job:
    { readonly design: Design; readonly controller: AbortController; readonly end: Promise<void> } | undefined;

  constructor(
    private readonly workspace: Workspace,
    private readonly runner: JobRunner,
    private readonly onFound: (uri: string) => void,
    log: Log,
  ) {
    workspace.onDidChange(({ cause }) => {
      if (cause === 'close') this.forgetClosed();
      if (this.job && !workspace.isCurrent(this.job.design.documents)) this.job.controller.abort();
      clearTimeout(this.timer);
      const round = (this.round += 1);
      this.timer = setTimeout(() => {
        this.simulateAll(round).catch((error: unknown) => {
          log.error(`Findings that need simulations: ${stackTraceOf(error)}`);
        });
      }, typingPause_ms);
    });
  }

  addTo(analysis: Analysis): Analysis {
    const simulated = this.found.get(analysis.original);
    if (!simulated) return this.addOutdatedTo(analysis);
    const key = firstFileKeyOf(analysis.design);
    if (simulated.findings.length > 0) this.latest.set(key, simulated);
    else this.latest.delete(key);
    const find = (): readonly Finding[] => withLaterFindings(analysis.findings, this.carry(simulated, analysis));
    const shown =
      simulated.shown.get(analysis) ?? lazyAnalysis(`${analysis.id}.simulated${simulated.number}`, analysis, find);
    simulated.shown.set(analysis, shown);
    return shown;
  }

  cancel(): void {
    clearTimeout(this.timer);
    this.round += 1;
    this.job?.controller.abort();
  }

  private addOutdatedTo(analysis: Analysis): Analysis {
    const { design, original } = analysis;
    const key = firstFileKeyOf(design);
    if (this.completed.has(original)) this.latest.delete(key);
    const latest = this.latest.get(key);
    if (!latest) return analysis;
    const known = this.withOutdated.get(analysis);
    if (known) return known;
    const findings = outdatedFindings(latest.findings, latest.documents, design.documents);
    this.latest.set(key, { documents: design.documents, findings });
    const shown = lazyAnalysis(`${analysis.id}.outdated`, analysis, () =>
      withLaterFindings(analysis.findings, findings),
    );
    this.withOutdated.set(analysis, shown);
    return shown;
  }

  private forgetClosed(): void {
    const { workspace } = this;
    const files = workspace.all().flatMap((open) => workspace.files(open));
    const keys = new Set(files.map(({ file }) => fileKeyOf(file)));
    for (const key of this.latest.keys()) if (!keys.has(key)) this.latest.delete(key);
  }

  private carry(simulated: Simulated, { design, original }: Analysis): readonly Finding[] {
    const { documents, findings } = simulated;
    if (documents === design.documents) return findings;
    simulated.findings = findings.flatMap((finding) => carryFinding(finding, documents, design.documents) ?? []);
    simulated.documents = design.documents;
    // A fix that would remove a newer comment has to be found again.
    if (countFixes(simulated.findings) < countFixes(findings)) this.completed.delete(original);
    return simulated.findings;
  }

  private async simulateAll(round: number): Promise<void> {
    const { workspace } = this;
    await workspace.allReady();
    const checking = workspace.allChecked();
    if (checking) {
      await checking;
      await new Promise((resolve) => setTimeout(resolve, sending_ms));
    }
    if (this.job?.controller.signal.aborted === false) await this.job.end;
    if (round !== this.round) return;
    for (const analysis of new Set(workspace.all().flatMap((open) => workspace.analyses(open)))) {
      if (round !== this.round) return;
      if (this.addTo(analysis).findings.some(blocksDesign) || this.completed.has(analysis.original)) continue;
      const controller = new AbortController();
      const job = (this.job = { design: analysis.design, controller, end: this.simulate(analysis, controller.signal) });
      await job.end.finally(() => {
        if (this.job === job) this.job = undefined;
      });
    }
  }

  private async simulate(analysis: Analysis, signal: AbortSignal): Promise<void> {
    const onProgress: ProgressListener<'findings'> = (steps) => {
      const early = steps.find((step) => step !== undefined);
      if (early) this.show(analysis, early);
    };
    const { design } = analysis;
    const hasOutdated = (): boolean => this.latest.has(firstFileKeyOf(design));
    const found = await this.runner.run('findings', { design }, { signal, onProgress }).catch((error: unknown) => {
      // Nothing else would replace the outdated findings.
      if (hasOutdated() && !this.found.has(analysis.original)) this.show(analysis, []);
      throw error;
    });
    if (found === 'canceled') return;
    this.completed.add(analysis.original);
    if (found.length > 0 || hasOutdated()) this.show(analysis, found);
  }

  private show({ design, original }: Analysis, found: readonly TransferredFinding[]): void {
    const { workspace } = this;
    const findings = found.flatMap((finding) => restoreFinding(design, finding) ?? []);
    const simulated: Simulated = {
      number: (this.lastNumber += 1),
      documents: design.documents,
      findings,
      shown: new WeakMap(),
    };
    this.found.set(original, simulated);
    this.latest.set(firstFileKeyOf(design), simulated);
    for (const open of workspace.all()) {
      if (workspace.analyses(open).some((analysis) => analysis.original === original)) this.onFound(open.uri);
    }
  }
}

/** Severities in the design take precedence over the user's, so that editor and command line report the same. */
function applySeverities(analysis: Analysis, severities: UserSeverities, id: string): Analysis {
  const { design } = analysis;
  const ofDesign = severitySettingsIn(design.cluster.rules);
  const own = new Map([...severities].filter(([code]) => !ofDesign.has(code)));
  const find = (): readonly Finding[] =>
    analysis.findings.flatMap((finding): readonly Finding[] => {
      const severity = own.get(finding.code) ?? finding.severity;
      if (severity === 'off') return [];
      return [severity === finding.severity ? finding : { ...finding, severity }];
    });
  const hidden = new Set([...own].filter(([, setting]) => setting === 'off').map(([code]) => code));
  return lazyAnalysis(id, analysis, find, hidden);
}

/** Returns a workspace whose analyses have all findings. `checked` is the workspace that only runs the checks. */
export function withAllFindings(
  checked: Workspace,
  settings: UserSettings,
  runner: JobRunner,
  log: Log,
): Workspace & { dispose(): void } {
  const listeners: ((change: WorkspaceChange) => void)[] = [];
  const notify = (uri: string, cause: WorkspaceChange['cause']): void => {
    for (const listener of listeners) listener({ uri, cause, others: [uri] });
  };
  const simulated = new SimulationFindings(checked, runner, (uri) => notify(uri, 'simulation findings'), log);
  const withSeverities = new WeakMap<Analysis, Map<UserSeverities, Analysis>>();
  let settingsVersion = 0;

  const complete = (ofChecks: Analysis, uri: string): Analysis => {
    const analysis = simulated.addTo(ofChecks);
    const severities = settings.of(uri);
    if (severities.size === 0) return analysis;
    const known = withSeverities.get(analysis) ?? new Map<UserSeverities, Analysis>();
    const applied =
      known.get(severities) ?? applySeverities(analysis, severities, `${analysis.id}.${(settingsVersion += 1)}`);
    withSeverities.set(analysis, known.set(severities, applied));
    return applied;
  };
  const ready = (uri: string): Promise<void> | undefined => {
    const open = checked.get(uri);
    const waiting = [checked.ready(uri), open && settings.ready(open.uri)].filter((one) => one !== undefined);
    return waiting.length > 0 ? Promise.all(waiting).then(() => undefined) : undefined;
  };
  checked.onDidChange(({ uri, cause }) => {
    if (cause === 'close') settings.forget(uri);
  });
  settings.onDidChange(() => {
    for (const { uri } of checked.all()) notify(uri, 'settings');
  });

  return {
    ...checked,
    ready,
    allReady: () => {
      const waiting = checked.all().flatMap(({ uri }) => ready(uri) ?? []);
      return waiting.length > 0 ? Promise.all(waiting) : undefined;
    },
    analyse: (open) => complete(checked.analyse(open), open.uri),
    analyses: (open) => {
      const [first, ...others] = checked.analyses(open);
      return [complete(first, open.uri), ...others.map((one) => complete(one, open.uri))];
    },
    onDidChange: (listener) => {
      checked.onDidChange(listener);
      listeners.push(listener);
    },
    dispose: () => {
      simulated.cancel();
      runner.dispose();
    },
  };
}
