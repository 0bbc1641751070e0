/** The parts that all pages share: the verdict, the state of the calculation, and messages in place of a result. */
import type { ComponentChildren, VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { withUnbrokenFigures } from '../../src/diagram/paint/text';
import type { Refusal } from '../../src/protocol/jobs';
import type { PageVerdictView } from '../../src/protocol/pages';
import { formatCount } from '../../src/util/text';
import { SettingLinks } from './SettingLinks';
import { IconButton, LinkButton } from './controls';
import { Icon } from './icons';
import { StateGlyph } from './drawing';
import { useKeptHeight } from './waiting';
import './parts.css';

/** What follows a verdict later, and therefore further down on the page. */
export interface LaterParts {
  /** The number of open questions, or why it is not known. */
  readonly questions: number | 'checking' | 'stopped';
  readonly hasRemedies: boolean;
  /** Further links of the page. They come first, because they do not change. */
  readonly links?: ComponentChildren;
  /** Shows the questions, if scrolling to them is not enough. */
  readonly onQuestions?: () => void;
}

export function uncheckedState(isWorking: boolean): LaterParts['questions'] {
  return isWorking ? 'checking' : 'stopped';
}

/** The line below a verdict. It is always there, so that the page does not move when it gets its links. */
function LaterLine({ questions, hasRemedies, links, onQuestions }: LaterParts): VNode {
  const line = useRef<HTMLParagraphElement>(null);
  const scrollTo = (selector: string) => (): void =>
    line.current?.closest('main')?.querySelector(selector)?.scrollIntoView({ block: 'start' });
  return (
    <p ref={line} class="later">
      {links}
      {hasRemedies && <LinkButton onClick={scrollTo('.page-remedies')}>Show What Would Help</LinkButton>}
      {questions === 'checking' && <span>Still checking for open questions…</span>}
      {questions === 'stopped' && <span>Not checked for open questions.</span>}
      {typeof questions === 'number' && questions > 0 && (
        <LinkButton
          onClick={onQuestions ?? scrollTo('.open-questions')}
        >{`Show ${formatCount(questions, 'Open Question')}`}</LinkButton>
      )}
    </p>
  );
}

interface VerdictLineProps {
  readonly verdict: PageVerdictView;
  readonly later?: LaterParts | undefined;
}

/** The answer in one sentence, with its reason below. Every page begins with it. */
export function VerdictLine({ verdict, later }: VerdictLineProps): VNode {
  const { title, detail, links } = verdict;
  const isUnchecked = typeof later?.questions === 'string';
  const state = isUnchecked && verdict.state === 'online' ? 'queued' : verdict.state;
  return (
    <div ref={useKeptHeight()} class="answer" role="status">
      {state === 'pending' ? <Icon name="warning" size={20} /> : <StateGlyph state={state} size={20} />}
      <div key={title}>
        <h2 data-room={isUnchecked && state !== 'failed' ? '. 2 questions are open' : undefined}>
          {withUnbrokenFigures(title)}
        </h2>
        {detail !== '' && (
          <p>
            {withUnbrokenFigures(detail)}
            <SettingLinks links={links} />
          </p>
        )}
        {later && <LaterLine {...later} />}
      </div>
    </div>
  );
}

interface WorkStatusProps {
  readonly isWorking: boolean;
  readonly progress: { readonly done: number; readonly total: number } | undefined;
  /** Names the work on the buttons: `verification`. */
  readonly work: string;
  readonly onStop: () => void;
  readonly onAgain: () => void;
}

/** The progress of a calculation, and the button that stops or repeats it. Both appear in the head of the page. */
export function WorkStatus({ isWorking, progress, work, onStop, onAgain }: WorkStatusProps): VNode {
  return (
    <div class="work">
      {isWorking && (
        <progress
          aria-label={`Progress of the ${work}`}
          value={progress?.done ?? 0}
          max={Math.max(1, progress?.total ?? 1)}
        />
      )}
      <IconButton title={`${isWorking ? 'Stop' : 'Repeat'} the ${work}`} onClick={isWorking ? onStop : onAgain}>
        <Icon name={isWorking ? 'stop' : 'again'} />
      </IconButton>
    </div>
  );
}

/** A message in place of the content. */
export function Notice({ children }: { readonly children: ComponentChildren }): VNode {
  return (
    <div class="notice" role="status">
      {children}
    </div>
  );
}

/** Says that the results belong to an earlier version of the design. It comes last on a page, so that nothing moves. */
export function Outdated({ onAgain }: { readonly onAgain: () => void }): VNode {
  return (
    <div class="message" role="status">
      <Icon name="warning" />
      <span>The design has changed since this verification.</span>
      <span class="space" />
      <LinkButton onClick={onAgain}>Verify Again</LinkButton>
    </div>
  );
}

/** A line of a design, from 0. */
type DesignPlace = NonNullable<Refusal['place']>;

type GoTo = (place: DesignPlace) => void;

interface LinksProps {
  readonly links: readonly (DesignPlace & { readonly label: string })[];
  readonly goTo: GoTo;
}

/** Links to declarations. */
export function DeclarationLinks({ links, goTo }: LinksProps): VNode {
  return (
    <ul class="links">
      {links.map(({ label, uri, line }) => (
        <li key={label}>
          <LinkButton onClick={() => goTo({ uri, line })}>{`${label}, line ${line + 1}`}</LinkButton>
        </li>
      ))}
    </ul>
  );
}

interface NotVerifiedProps {
  /** Errors in the design that prevent a simulation. */
  readonly refused: readonly Refusal[];
  /** The message of an internal error. */
  readonly failed: string | undefined;
  readonly goTo: GoTo;
}

/** Says why a design could not be verified. */
export function NotVerified({ refused, failed, goTo }: NotVerifiedProps): VNode {
  const verdict =
    failed === undefined
      ? { title: 'The design cannot be verified yet', detail: 'Fix these errors first, then verify again.' }
      : { title: 'Could not verify the design', detail: failed };
  return (
    <main class="refused sheet">
      <VerdictLine verdict={{ state: 'pending', ...verdict }} />
      <ul>
        {refused.map(({ message, place }, index) => (
          <li key={index}>
            <Icon name="error" />
            <span>{message}</span>
            {place && <LinkButton onClick={() => goTo(place)}>{`line ${place.line + 1}`}</LinkButton>}
          </li>
        ))}
      </ul>
    </main>
  );
}
