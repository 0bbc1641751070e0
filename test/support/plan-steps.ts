/** The steps of a plan, as its views show them. */
import type { Maintenance } from '../../src/analysis/maintenance/plan';
import type { Cluster } from '../../src/model/cluster';
import { maintenanceChecklist } from '../../src/presentation/maintenance/checklist';
import { maintenanceView } from '../../src/presentation/maintenance/plan';
import { maintenanceScript } from '../../src/presentation/maintenance/script';
import { stepListOf } from '../../src/presentation/maintenance/step-list/list';
import { maintenanceText } from '../../src/presentation/maintenance/text';

/** Returns the steps that a patch night has beside its drains: `A: Move R to V2 …`. */
export function measuresOf(cluster: Cluster, plan: Maintenance): readonly string[] {
  return stepListOf(cluster, plan).works.flatMap(({ context, down, back }) =>
    [...down, ...back].filter(({ role }) => role === 'measure').map(({ text }) => `${context.step.host}: ${text}`),
  );
}

function matchesOf(text: string, pattern: RegExp): readonly string[] {
  return Array.from(text.matchAll(pattern), ([, ...groups]) => groups.join(''));
}

function linesOfTerminal(cluster: Cluster, plan: Maintenance): readonly string[] {
  const parts = maintenanceText(cluster, { plan, questions: [] });
  const first = parts.findIndex(
    (part) => typeof part !== 'string' && 'text' in part && part.text === 'Before you begin:',
  );
  const last = parts.findLastIndex((part) => typeof part !== 'string' && part.kind === 'table' && !part.head);
  return parts.slice(first, last + 1).flatMap((part) => {
    if (typeof part === 'string') return matchesOf(part, /^ {2}- (.*)/g);
    return part.kind === 'table' ? part.rows.map(([, text = '']) => text) : [];
  });
}

function linesOfHtml(html: string): readonly string[] {
  const rows = matchesOf(html, /<tr class="(?:check|step|work|turn)">(.*?)<\/tr>/g);
  return rows.map((row) => {
    const cells = matchesOf(row, /<td[^>]*>(.*?)<\/td>/g);
    const words = (cells[2] ?? cells[0] ?? '').replace('<small>', ' ').replace('</small>', '');
    return words.replaceAll('&quot;', '"').replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&');
  });
}

function linesOfMarkdown(markdown: string): readonly string[] {
  const steps = markdown.slice(markdown.indexOf('## Before you begin'));
  return matchesOf(steps, /^(?:- \[ \] (?:\*\*.*?\*\* )?(.*)|\*\*(.*)\*\*)$/gm).map((line) =>
    line.replaceAll(/\\([!-/:-@[-`{-~])/g, '$1'),
  );
}

/** Only a script can be closed and started again, so only it asks about that. */
function linesOfScript(script: string, hasCmdlets: boolean): readonly string[] {
  const steps = script.slice(
    script.lastIndexOf('\n', script.indexOf('Check that the cluster has')),
    script.indexOf("Write-Host 'This is the end"),
  );
  if (!hasCmdlets) return matchesOf(steps, /^ +# (\S.*?)\r$/gm);
  return matchesOf(steps, /^ +(?:Write-Host|Read-Answer) '((?:[^']|'')*)'/gm)
    .map((line) => line.replaceAll("''", "'").replace(/ If you close this window.*/, ''))
    .filter((line) => !line.endsWith('Hyper-V Manager.'));
}

/** Returns the checks, steps and waits that each view shows, in its order. */
export function viewsOfPlan(cluster: Cluster, plan: Maintenance) {
  const { preparations, steps } = maintenanceView(cluster, plan);
  const lines = [...preparations, ...steps.flatMap((step) => step.lines)];
  const checklist = (format: 'html' | 'markdown'): string =>
    maintenanceChecklist(cluster, plan, [], { format, origin: '' });
  return {
    page: lines.map(({ text, reason }) => `${text} ${reason}`.trimEnd()),
    terminal: linesOfTerminal(cluster, plan),
    html: linesOfHtml(checklist('html')),
    markdown: linesOfMarkdown(checklist('markdown')),
    script: linesOfScript(maintenanceScript(cluster, plan), cluster.version !== '2008'),
  };
}
