import * as vscode from 'vscode';
import type { HighAvailabilityCheck, HighAvailabilityPlan } from '../../../protocol/high-availability';

/** The user's decision about the plan; undefined: cancel. */
export type ConfirmationAnswer =
  | { readonly kind: 'do' }
  | { readonly kind: 'report' }
  | { readonly kind: 'go'; readonly check: HighAvailabilityCheck };

interface Line extends vscode.QuickPickItem {
  readonly answer?: ConfirmationAnswer;
}

const icons: Readonly<Record<HighAvailabilityCheck['severity'], string>> = {
  error: '$(error)',
  warning: '$(warning)',
};

function heading(label: string): Line {
  return { label, kind: vscode.QuickPickItemKind.Separator };
}

function section(title: string, lines: readonly Line[]): readonly Line[] {
  return lines.length > 0 ? [heading(title), ...lines] : [];
}

function linesOf({ checks, summary }: HighAvailabilityPlan): readonly Line[] {
  const lines = (severity: HighAvailabilityCheck['severity']): readonly Line[] =>
    checks
      .filter((check) => check.severity === severity)
      .map((check) => ({ label: `${icons[severity]} ${check.message}`, answer: { kind: 'go', check } }));
  const errors = lines('error');
  const consent: Line = {
    label: '$(shield) Make Highly Available',
    detail: 'Changes the design in one step. Use Undo to revert it.',
    answer: { kind: 'do' },
  };
  return [
    ...(errors.length === 0 ? [consent] : []),
    { label: '$(output) Show Report', answer: { kind: 'report' } },
    ...section('Problems', errors),
    ...section('Warnings', lines('warning')),
    ...section(
      'Changes',
      summary.map((phrase): Line => ({ label: `$(add) ${phrase}`, answer: { kind: 'report' } })),
    ),
  ];
}

function question({ checks }: HighAvailabilityPlan, isChanged: boolean): string {
  if (checks.some(({ severity }) => severity === 'error')) {
    return 'Fix these problems first. Select a problem to go to it.';
  }
  const text = 'Select Make Highly Available, or a warning to go to it.';
  return isChanged ? `The design has changed, and the plan was updated. ${text}` : text;
}

/** Shows the plan and asks the user what to do. `isChanged`: the plan is shown again because the design has changed. */
export async function askForConfirmation(
  plan: HighAvailabilityPlan,
  isChanged: boolean,
): Promise<ConfirmationAnswer | undefined> {
  const picked = await vscode.window.showQuickPick(linesOf(plan), {
    title: `Make ${plan.machine} Highly Available`,
    placeHolder: question(plan, isChanged),
    ignoreFocusOut: true,
  });
  return picked?.answer;
}
