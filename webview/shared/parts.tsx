/** The parts that all pages share: the verdict, the state of the calculation, and messages in place of a result. */
import type { ComponentChildren, VNode } from 'preact';
import type { Refusal } from '../../src/protocol/jobs';
import type { SettingLink } from '../../src/protocol/pages';
import { SettingLinks } from './SettingLinks';
import { IconButton, LinkButton } from './controls';
import { Icon } from './icons';
import { StateGlyph } from './drawing';
import './parts.css';

/** The answer of a page. `state` is that of a glyph; `pending` stands for a warning. */
export interface PageVerdict {
  readonly state: string;
  readonly title: string;
  readonly detail: string;
  readonly links?: readonly SettingLink[];
}

/** The answer in one sentence, with its reason below. Every page begins with it. */
export function VerdictLine({ verdict: { state, title, detail, links } }: { readonly verdict: PageVerdict }): VNode {
  return (
    <div class="answer" role="status">
      {state === 'pending' ? <Icon name="warning" size={20} /> : <StateGlyph state={state} size={20} />}
      <div>
        <h2>{title}</h2>
        {detail !== '' && (
          <p>
            {detail}
            <SettingLinks links={links} />
          </p>
        )}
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

/** Says that the results belong to an earlier version of the design. */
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
