import { useEffect, useRef, useState } from 'preact/hooks';
import type { FromPlanPage, PlanPart, PlanResult, PlanValues, ToPlanPage } from '../../src/protocol/planning';
import type { WebviewHost } from './host';

export type PlanHost = WebviewHost<ToPlanPage, FromPlanPage>;

/** The newest answer to each part of a page. */
export type Answers = { readonly [P in PlanPart]?: Extract<PlanResult, { readonly part: P }> };

/** What a planning page shows. */
export interface PlanShown {
  readonly answers: Answers;
  /** Newer answers are on their way. */
  readonly isWorking: boolean;
  /** How far a long calculation has come. */
  readonly progress: { readonly done: number; readonly total: number } | undefined;
  /** Whether the user has stopped it. */
  readonly isStopped: boolean;
  readonly refused: string | undefined;
  /** What the user has chosen; undefined before the first message from the extension. */
  readonly values: PlanValues | undefined;
}

export const nothingPlanned: PlanShown = {
  answers: {},
  isWorking: true,
  progress: undefined,
  isStopped: false,
  refused: undefined,
  values: undefined,
};

/** What the page shows after a message. */
export function reducePlan(shown: PlanShown, message: ToPlanPage): PlanShown {
  switch (message.type) {
    case 'working':
      // Values on the page are newer than those that come back.
      return {
        ...shown,
        isWorking: true,
        progress: undefined,
        isStopped: false,
        values: shown.values ?? message.values,
      };
    case 'progress':
      return { ...shown, progress: message };
    case 'stopped':
      return { ...shown, isWorking: false, isStopped: true };
    case 'answer': {
      const { answer } = message;
      return { ...shown, refused: undefined, answers: { ...shown.answers, [answer.part]: answer } };
    }
    case 'done':
      return { ...shown, isWorking: false, refused: undefined };
    case 'refused':
      return { ...shown, isWorking: false, refused: message.message };
  }
}

/** How long to wait after a change before it is sent, ms. */
const pause = 150;

/** The state of a planning page, and a function that changes its values. */
export function usePlan(host: PlanHost): readonly [PlanShown, (values: PlanValues) => void] {
  const [shown, setShown] = useState(nothingPlanned);
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined);
  useEffect(() => {
    host.listen((message) => {
      setShown((before) => reducePlan(before, message));
    });
    host.send({ type: 'ready' });
  }, [host]);
  const change = (changed: PlanValues): void => {
    const values = { ...shown.values, ...changed };
    setShown((before) => ({ ...before, values }));
    host.keep({ uri: document.body.dataset['uri'] ?? '', values });
    clearTimeout(timer.current);
    timer.current = setTimeout(() => host.send({ type: 'change', values }), pause);
  };
  return [shown, change];
}
