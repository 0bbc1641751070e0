/** The state of most planning pages: the values of the user, and the answers that follow. */
import type {
  FromPlanPage,
  PlanAction,
  PlanPart,
  PlanResult,
  PlanValues,
  ToPlanPage,
} from '../../src/protocol/planning';
import { focusRefusedField, useDelay } from './Field';
import { usePageState, type PageHost } from './host';

/** The connection of a page to the extension. */
export type PlanHost = PageHost<ToPlanPage, FromPlanPage>;

/** The newest answer to each part of a page. */
type PlanAnswers = { readonly [P in PlanPart]?: Extract<PlanResult, { readonly part: P }> };

/** The answers of a page, and the state of their calculation. */
export interface PlanState {
  readonly answers: PlanAnswers;
  /** How far the newest calculation is with each part. The answer to a part that is not listed is outdated. */
  readonly stages: Readonly<Partial<Record<PlanPart, 'early' | 'complete'>>>;
  /** Counts the calculations that have begun. */
  readonly calculation: number;
  /** Newer answers are being calculated. */
  readonly isWorking: boolean;
  /** The progress of a long calculation. */
  readonly progress: { readonly done: number; readonly total: number } | undefined;
  /** Whether the user has stopped it. */
  readonly isStopped: boolean;
  readonly refused: string | undefined;
  /** The last text of a field that the server could not read. */
  readonly refusedText?: { readonly text: string; readonly message: string };
  /** The values of the user; undefined before the first message from the extension. */
  readonly values: PlanValues | undefined;
}

const nothingPlanned: PlanState = {
  answers: {},
  stages: {},
  calculation: 0,
  isWorking: true,
  progress: undefined,
  isStopped: false,
  refused: undefined,
  values: undefined,
};

function reducePlan(shown: PlanState, message: ToPlanPage | Extract<FromPlanPage, { type: 'change' }>): PlanState {
  switch (message.type) {
    case 'change':
    case 'values':
      return { ...shown, values: message.values };
    case 'working':
      // The values on the page are newer than those that the extension sends back.
      return {
        ...shown,
        calculation: shown.calculation + 1,
        stages: {},
        isWorking: true,
        progress: undefined,
        isStopped: false,
        values: shown.values ?? message.values,
      };
    case 'refusedText':
      return { ...shown, refusedText: message };
    case 'progress':
      return { ...shown, progress: message };
    case 'stopped':
      return { ...shown, isWorking: false, isStopped: true };
    case 'answer': {
      const { answer } = message;
      const answers = { ...shown.answers, [answer.part]: answer };
      const stages = { ...shown.stages, [answer.part]: message.isEarly ? 'early' : 'complete' };
      return { ...shown, refused: undefined, answers, stages };
    }
    case 'done':
      return { ...shown, isWorking: false, refused: undefined };
    case 'refused':
      return { ...shown, isWorking: false, refused: message.message };
    case 'reply':
    case 'ratesRefused':
      return shown;
  }
}

/** How long to wait after a change before it is sent, ms. */
const sendDelay_ms = 150;

/** Whether an action depends on the other fields of its page. It is not performed while one of them is refused. */
const needsValidFields: Readonly<Record<PlanAction, boolean>> = {
  useNodes: true,
  showNodes: true,
  usePriority: true,
  showPriority: true,
  addMachines: true,
  stepThroughMore: true,
  stepThroughPlan: true,
  raisePriority: true,
  addScenario: true,
  saveChecklist: true,
  saveScript: true,
  copyAnnouncement: true,
  showNetwork: true,
  addTiers: true,
  stepThroughCell: true,
  addCellScenario: true,
  setTolerance: false,
  setGrowth: false,
  setFreeSpace: false,
  setPerCore: false,
  setDrives: false,
  setDriveSize: false,
  setDriveType: false,
  setStart: false,
  setDuration: false,
  setOrder: false,
  setMoveFirst: false,
  setTier: false,
  setFact: false,
};

type PlanAct = Omit<Extract<FromPlanPage, { type: 'act' }>, 'type'>;

/** Returns the state of a page, a function that changes its values, and one that performs an action with them. */
export function usePlan(host: PlanHost): readonly [PlanState, (values: PlanValues) => void, (act: PlanAct) => void] {
  const [shown, dispatch] = usePageState(host, reducePlan, nothingPlanned);
  const sending = useDelay(sendDelay_ms);
  const change = (changed: PlanValues): void => {
    const values = { ...shown.values, ...changed };
    dispatch({ type: 'change', values });
    sending.schedule(() => host.send({ type: 'change', values }));
  };
  const perform = (act: PlanAct): void => {
    if (needsValidFields[act.action] && focusRefusedField()) return;
    sending.flush();
    host.send({ type: 'act', ...act });
  };
  return [shown, change, perform];
}
