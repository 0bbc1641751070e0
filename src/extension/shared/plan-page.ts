/** The logic that most planning pages share: their answers follow the values on the page and the design. */
import * as vscode from 'vscode';
import * as z from 'zod/mini';
import { outdatedText } from '../../protocol/files';
import {
  planActionRequest,
  planInputRequest,
  stopPlanNotification,
  planRequest,
  planProgressNotification,
  type FieldResult,
  type PlanAction,
  type PlanActionResult,
  type PlanPart,
  type PlanResult,
  type PlanValues,
  type ToPlanPage,
} from '../../protocol/planning';
import { fromPlanPage } from '../../protocol/schemas/planning';
import { languageId } from '../../protocol/server';
import { latestOnly } from './async';
import { commands } from './commands';
import { isTextVisible, revealRange, sameUri } from './designs';
import { onDidEditDesign } from './design-edits';
import { UserError, guard, errorMessageOf } from './errors';
import type { PlanningCalculation, PlanningContext } from './planning-tab';
import { askForReportFile, isMarkdown, originOf, saveBeside, saveReportFile } from './save';
import type { Services } from './services';

/** How long to wait after an edit of the design, ms. */
const editDelay_ms = 400;

/** How long the status bar says that a text was copied, ms. */
const copiedTime_ms = 5000;

/** The options that differ between the pages. */
export interface PlanPageOptions {
  /** The answers that the page requests from the server, in this order. */
  readonly parts: readonly PlanPart[];
  readonly action: z.ZodMiniType<PlanAction>;
  /** Keeps the values that are valid, from a message or from saved state. */
  readonly values: z.ZodMiniType<PlanValues>;
}

/** Edits the design, shows a change or a form, saves or copies a text, or starts a simulation, as the server has answered. */
async function performAction(
  { history, changes, effectsBar, selection, properties }: Services,
  uri: vscode.Uri,
  result: Exclude<PlanActionResult, FieldResult>,
): Promise<void> {
  if ('refused' in result) throw new UserError(result.refused);
  switch (result.kind) {
    case 'edit': {
      if (!(await history.apply(result.files, result.summary ?? 'Wrote the change into the design.')))
        throw new UserError(outdatedText);
      if (result.summary !== undefined) effectsBar.announce(uri, result.summary);
      const [file] = result.files;
      const edit = file?.edits[0];
      if (!file || !edit || result.isTyped || !isTextVisible()) return;
      const line = edit.range.start.line + edit.newText.search(/[^\n]/);
      return revealRange(vscode.Uri.parse(file.uri), new vscode.Range(line, 0, line, 0), true);
    }
    case 'compare':
      return changes.show(uri, result.title, result.files);
    case 'form':
      selection.select(uri, [result.element], 'command');
      return properties.showSelection(result.attribute);
    case 'newForm':
      return properties.showNew(uri, result.adds, undefined, []);
    case 'save':
      await saveBeside(uri, result, result.text);
      return;
    case 'saveReport': {
      const target = await askForReportFile(uri, result.suffix, 'Save Checklist');
      if (target) await saveReportFile(target, isMarkdown(target) ? result.markdown : result.html);
      return;
    }
    case 'copy':
      await vscode.env.clipboard.writeText(result.text);
      vscode.window.setStatusBarMessage(result.summary, copiedTime_ms);
      return;
    case 'simulate': {
      const { name, text, actions } = result;
      const design =
        text === null ? uri : (await vscode.workspace.openTextDocument({ language: languageId, content: text })).uri;
      await vscode.commands.executeCommand(commands.simulateFailover, design, actions, name);
    }
  }
}

/** Checks whether later actions have to wait for a result. */
function changesInput(result: PlanActionResult | undefined): boolean {
  return result !== undefined && 'kind' in result && ['edit', 'values', 'refusedText'].includes(result.kind);
}

interface PlanCalculation extends PlanningCalculation {
  /** Returns the values that the user has set on the page. */
  values(): PlanValues;
}

type StartPlan = (services: Services, context: PlanningContext<ToPlanPage>) => PlanCalculation;

/** Returns a page that calculates a plan. After an edit that can change the answers, it calculates again while the tab shows it. */
export function planPage(options: PlanPageOptions): StartPlan {
  const { parts } = options;
  return (services, { uri, channel, saved, isShown }) => {
    const { log, server } = services;
    const address = uri.toString();
    let values = z.object({ values: options.values }).safeParse(saved).data?.values ?? {};
    /** The answers of the newest calculation. */
    const answers = new Map<PlanPart, ToPlanPage>();
    /** Those of earlier calculations. They stay on the page, dimmed, until the next ones arrive. */
    const outdatedAnswers = new Map<PlanPart, ToPlanPage>();
    /** How the last calculation has ended; undefined while it runs. */
    let end: ToPlanPage | undefined;
    let newest = 0;
    /** The part whose answer is awaited. */
    let awaited: PlanPart | undefined;
    let isCurrent = false;
    /** What the newest calculation depends on. */
    let input: string | undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;

    /** Ends when the actions so far have made their edits. A button comes right after the field that the click has left. */
    let lastEdit: Promise<unknown> = Promise.resolve();
    /** A button that has waited for a field does nothing if the text of that field is refused. */
    let refusedTexts = 0;

    const finish = (message: ToPlanPage): void => {
      end = message;
      awaited = undefined;
      channel.post(message);
    };
    const show = (answer: PlanResult, isEarly = false): void => {
      const message = { type: 'answer', answer, isEarly } as const;
      answers.set(answer.part, message);
      outdatedAnswers.delete(answer.part);
      channel.post(message);
    };
    const currentInput = async (): Promise<string | undefined> =>
      (await server.request(planInputRequest, { uri: address })) ?? undefined;
    /** Marks the answers on the page as outdated, and ignores those that are on their way. */
    const begin = (): number => {
      clearTimeout(timer);
      end = undefined;
      awaited = undefined;
      for (const [part, answer] of answers) outdatedAnswers.set(part, answer);
      answers.clear();
      channel.post({ type: 'working', values });
      return (newest += 1);
    };
    const update = async (): Promise<void> => {
      const own = begin();
      isCurrent = true;
      try {
        await vscode.workspace.openTextDocument(uri);
        await server.notify(stopPlanNotification, { uri: address, parts });
        input = await currentInput();
        for (const part of parts) {
          if (own !== newest) return;
          awaited = part;
          const answer = await server.request(planRequest, { uri: address, part, values });
          if (own !== newest) return;
          if (answer === null) continue;
          if ('refused' in answer) return finish({ type: 'refused', message: answer.refused });
          show(answer);
        }
        finish({ type: 'done' });
      } catch (error) {
        if (own !== newest) return;
        log.error(`The plan for ${address}:`, error instanceof Error ? error : String(error));
        isCurrent = false;
        finish({ type: 'refused', message: errorMessageOf(error) });
      }
    };
    const followEdit = async (): Promise<void> => {
      const edited = await currentInput();
      if (channel.isClosed || edited === undefined || edited === input) return;
      input = edited;
      isCurrent = false;
      begin();
      if (isShown()) timer = setTimeout(() => void update(), editDelay_ms);
      await server.notify(stopPlanNotification, { uri: address, parts });
    };
    const noteEdit = latestOnly(() =>
      followEdit().catch((error: unknown) => log.warn(`The plan for ${address}: ${errorMessageOf(error)}`)),
    );
    const stop = async (): Promise<void> => {
      clearTimeout(timer);
      newest += 1;
      finish({ type: 'stopped' });
      await server.notify(stopPlanNotification, { uri: address, parts });
    };
    const setValues = (changed: PlanValues): void => {
      values = { ...values, ...changed };
      channel.keep({ values });
      channel.post({ type: 'values', values });
    };
    const perform = async (result: PlanActionResult): Promise<void> => {
      if (!('kind' in result) || (result.kind !== 'values' && result.kind !== 'refusedText'))
        return performAction(services, uri, result);
      if (result.kind === 'values') {
        setValues(result.values);
        void update();
      } else {
        refusedTexts += 1;
        channel.post({ type: 'refusedText', text: result.text, message: result.message });
      }
    };

    channel.replay(() => [
      ...outdatedAnswers.values(),
      { type: 'working', values },
      ...answers.values(),
      ...(end ? [end] : []),
    ]);
    channel.handle(fromPlanPage(options.action, options.values), {
      change: {
        task: 'calculate the plan',
        run: (message) => {
          ({ values } = message);
          channel.keep({ values });
          return update();
        },
      },
      again: { task: 'calculate the plan', run: update },
      stop: { task: 'stop the calculation', run: stop },
      act: {
        task: 'use the plan',
        run: async ({ action, host, typed, texts }) => {
          const refusedBefore = refusedTexts;
          const planned = lastEdit.then(() => {
            if (refusedTexts !== refusedBefore) return undefined;
            const own = host === undefined ? values : { ...values, order: [host] };
            const origin = originOf(services.version);
            return server.request(planActionRequest, { uri: address, action, typed, texts, origin, values: own });
          });
          const performed = planned.then((result) => result && perform(result));
          lastEdit = planned.then((result) => (changesInput(result) ? performed : undefined)).catch(() => undefined);
          await performed;
        },
      },
    });
    // A new server counts the revisions from the start.
    channel.add(server.onStopped(() => (input = undefined)));
    channel.add({ dispose: () => guard(log, 'stop the calculation', stop) });
    channel.add(onDidEditDesign(server, uri, noteEdit));
    channel.add(
      server.on(planProgressNotification, ({ uri: design, part, done, total, answer }) => {
        if (!sameUri(design, uri) || part !== awaited) return;
        channel.post({ type: 'progress', done, total });
        if (answer) show(answer, true);
      }),
    );
    return { update, isCurrent: () => isCurrent, values: () => values, setValues };
  };
}
