import { settingsIn } from '../../checks/suppressions';
import type { Finding } from '../../language/declaration';
import { lazyAnalysis } from '../workspace/analyses';
import type { UserSettings, UserSeverities } from '../workspace/settings';
import type { Analysis, OpenDesign, Workspace } from '../workspace/workspace';

/**
 * Applies the user's severities to an analysis. Severities in the design take precedence, so that editor and CI report
 * the same.
 */
function shown(analysis: Analysis, rules: UserSeverities, id: number): Analysis {
  const { design } = analysis;
  const ofDesign = settingsIn(design.cluster.rules);
  const own = new Map([...rules].filter(([code]) => !ofDesign.has(code)));
  const find = (): readonly Finding[] =>
    analysis.findings.flatMap((finding): readonly Finding[] => {
      const severity = own.get(finding.code) ?? finding.severity;
      if (severity === 'off') return [];
      return [severity === finding.severity ? finding : { ...finding, severity }];
    });
  const hidden = new Set([...own].filter(([, setting]) => setting === 'off').map(([code]) => code));
  return lazyAnalysis(id, design, find, hidden);
}

/** Wraps a workspace to apply the user's severities. If a file has none, its analysis is returned unchanged. */
export function withPersonalRules(workspace: Workspace, settings: UserSettings): Workspace {
  const made = new WeakMap<Analysis, Map<UserSeverities, Analysis>>();
  let lastId = 0;

  const personal = (analysis: Analysis, uri: string): Analysis => {
    const rules = settings.of(uri);
    if (rules.size === 0) return analysis;
    const byRules = made.get(analysis) ?? new Map<UserSeverities, Analysis>();
    made.set(analysis, byRules);
    // Other analyses have positive numbers, so negative ones are unique.
    const applied = byRules.get(rules) ?? shown(analysis, rules, (lastId -= 1));
    byRules.set(rules, applied);
    return applied;
  };
  const ready = (uri: string): Promise<void> | undefined => {
    const open = workspace.get(uri);
    const waiting = [workspace.ready(uri), open && settings.ready(open.uri)].filter((one) => one !== undefined);
    return waiting.length > 0 ? Promise.all(waiting).then(() => undefined) : undefined;
  };
  workspace.onDidChange(({ uri, cause }) => {
    if (cause === 'close') settings.forget(uri);
  });

  return {
    ...workspace,
    ready,
    allReady: () => {
      const waiting = workspace.all().flatMap(({ uri }) => ready(uri) ?? []);
      return waiting.length > 0 ? Promise.all(waiting) : undefined;
    },
    analyse: (open) => personal(workspace.analyse(open), open.uri),
    analyses: (open: OpenDesign) => {
      const [first, ...others] = workspace.analyses(open);
      return [personal(first, open.uri), ...others.map((one) => personal(one, open.uri))];
    },
    onDidChange: (listener) => {
      workspace.onDidChange(listener);
      settings.onDidChange(() => {
        for (const { uri } of workspace.all()) listener({ uri, cause: 'settings', others: [uri] });
      });
    },
  };
}
