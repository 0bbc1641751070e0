/** The frame of the planning pages whose answers follow the design. */
import type { ComponentChildren, VNode } from 'preact';
import type { PageVerdictView } from '../../src/protocol/pages';
import type { PlanPart } from '../../src/protocol/planning';
import type { RemedyQuestion } from '../../src/protocol/remedies';
import { PageRemedies } from './PageRemedies';
import { Icon } from './icons';
import type { PlanHost, PlanState } from './plan-state';
import { uncheckedState, VerdictLine, WorkStatus, type LaterParts } from './parts';
import { countQuestions, Questions, type QuestionsProps } from './Questions';
import { Calculated, useLastComplete } from './waiting';
import './planning.css';

interface PlanPageProps {
  readonly host: PlanHost;
  readonly shown: PlanState;
  /** The sentence that opens the page; undefined until it has been calculated. */
  readonly verdict: PageVerdictView | undefined;
  /** The text that is shown until then. */
  readonly waiting: string;
  /** Set if a red verdict of the page has remedies. */
  readonly question?: RemedyQuestion;
  /** The part that has the verdict. */
  readonly part: PlanPart;
  readonly questions: QuestionsProps;
  readonly children: ComponentChildren;
  /** The parts that are calculated after the open questions. */
  readonly following?: ComponentChildren;
}

interface PlanFrameProps extends Pick<PlanPageProps, 'host' | 'shown' | 'children'> {
  readonly hasAnswer: boolean;
}

/** Shows the progress above a page, and says below it if its calculation was stopped. */
export function PlanFrame({ host, shown, hasAnswer, children }: PlanFrameProps): VNode {
  const { isWorking, isStopped, progress } = shown;
  return (
    <>
      <WorkStatus
        work="calculation"
        isWorking={isWorking}
        progress={progress}
        onStop={() => host.send({ type: 'stop' })}
        onAgain={() => host.send({ type: 'again' })}
      />
      <main aria-busy={isWorking}>
        <div class="sheet">{children}</div>
      </main>
      {hasAnswer && isStopped && (
        <div class="message" role="status">
          <Icon name="warning" />
          <span>The calculation was stopped, so these answers may be outdated.</span>
        </div>
      )}
    </>
  );
}

/** Returns what a page says in place of its verdict. */
export function placeholderOf({ refused, isStopped }: PlanState, waiting: string): PageVerdictView {
  if (refused !== undefined) return { state: 'pending', title: 'The design cannot be planned yet', detail: refused };
  return { state: isStopped ? 'paused' : 'queued', title: isStopped ? 'Stopped before the end' : waiting, detail: '' };
}

/** Shows the progress, the verdict, and below it the content of a page in the order in which it arrives. */
export function PlanPage(props: PlanPageProps): VNode {
  const { host, shown, verdict, waiting, question, part, questions, children, following } = props;
  const { isWorking, isStopped, refused, calculation, stages } = shown;
  const isReady = refused === undefined && verdict !== undefined;
  const isRed = isReady && verdict.state === 'failed';
  // An answer that is outdated keeps the stage that it had.
  const isChecked = useLastComplete(stages[part], stages[part] !== undefined) === 'complete';
  const checked = useLastComplete(questions, isChecked);
  // The first questions would push down what follows them.
  const hasFollowing = checked !== undefined || !isWorking;
  const later: LaterParts = {
    questions: isChecked ? countQuestions(questions) : uncheckedState(isWorking),
    hasRemedies: isRed && question !== undefined,
  };
  return (
    <PlanFrame host={host} shown={shown} hasAnswer={isReady}>
      <Calculated isOutdated={isReady && stages[part] === undefined} isUnchecked={!isChecked}>
        <VerdictLine verdict={isReady ? verdict : placeholderOf(shown, waiting)} later={isReady ? later : undefined} />
        {isReady && children}
        <Calculated isOutdated={!isChecked && checked !== undefined}>
          {isReady && <Questions {...(checked ?? (isWorking ? {} : questions))} />}
        </Calculated>
        {isReady && hasFollowing && following}
      </Calculated>
      {question && isRed && hasFollowing && (
        <PageRemedies question={question} calculation={calculation} isOutdated={isWorking || isStopped} />
      )}
    </PlanFrame>
  );
}
