/** The changes that were tried for an answer: a title, the gain, what becomes worse, and the price. */
import type { ComponentChildren, VNode } from 'preact';
import { useState } from 'preact/hooks';
import { withUnbrokenFigures } from '../../src/diagram/paint/text';
import type { RemedyView } from '../../src/protocol/remedies';
import { paragraph } from '../../src/util/text';
import { Button, LinkButton } from './controls';
import { Icon } from './icons';
import type { ShownRemedy } from './shown-remedies';
import './remedies.css';

const marks = {
  green: { icon: 'present', label: 'Success' },
  amber: { icon: 'warning', label: 'Warning' },
  red: { icon: 'error', label: 'Failure' },
} as const;

function Sign({ icon, label }: (typeof marks)[keyof typeof marks]): VNode {
  return (
    <span class="remedy-mark" role="img" aria-label={label}>
      <Icon name={icon} size={14} />
    </span>
  );
}

function Mark({ mark }: Pick<RemedyView, 'mark'>): VNode | null {
  return mark === 'none' ? null : <Sign {...marks[mark]} />;
}

export type RemedyAction = 'showRemedy' | 'applyRemedy' | 'pointAtRemedy';

interface ListProps {
  readonly onAction: (type: RemedyAction, title: string) => void;
  /** Set if the checks were stopped. */
  readonly isStopped?: boolean;
  /** Follows the title of a harmful remedy. */
  readonly alternative?: ComponentChildren;
}

interface RowProps extends ListProps {
  readonly remedy: ShownRemedy;
}

interface OutcomeProps extends RowProps {
  readonly isOpen: boolean;
  readonly onToggle: () => void;
}

/** What the check has found. A side effect takes the place of the headline, which then opens with it. */
function Outcome({ remedy, isStopped, isOpen, onToggle }: OutcomeProps): VNode {
  const { state, then, gain, cellGain, mark, sideEffects } = remedy;
  if (state === 'unchecked')
    return <p>{isStopped ? 'Not checked for side effects.' : 'Still being checked for side effects…'}</p>;
  const showsHeadline = !cellGain || !sideEffects || isOpen || mark === 'red';
  return (
    <>
      <p>
        {cellGain && <span class="remedy-gain">{withUnbrokenFigures(cellGain)} </span>}
        {showsHeadline && <Mark mark={sideEffects && mark !== 'red' ? 'none' : mark} />}
        {showsHeadline && withUnbrokenFigures(paragraph('Then:', gain ?? then))}
      </p>
      {sideEffects && (
        <p>
          <Sign {...marks.amber} />
          {withUnbrokenFigures(isOpen ? sideEffects.text : sideEffects.headline)}{' '}
          <LinkButton onClick={onToggle}>{isOpen ? 'Less' : 'More'}</LinkButton>
        </p>
      )}
    </>
  );
}

function RemedyRow(props: RowProps): VNode {
  const { remedy, onAction, alternative } = props;
  const { title, state, isFact, remark, isOutdated = false } = remedy;
  const [isOpen, setOpen] = useState(false);
  const point = (): void => {
    if (state === 'unchecked' && !isOutdated) onAction('pointAtRemedy', title);
  };
  const verb = isFact ? 'Add' : 'Apply';
  const canApply = state !== 'unchecked' && !isOutdated;
  return (
    <li
      class={isOutdated ? 'outdated' : undefined}
      inert={isOutdated}
      data-check={state}
      onPointerEnter={point}
      onFocusIn={point}
    >
      <div class="remedy-head">
        <b>{title}</b>
        {state === 'harmful' && alternative}
        <Button
          title={`${verb}: ${title}`}
          disabled={!canApply}
          onClick={() => canApply && onAction('applyRemedy', title)}
        >
          {verb}
        </Button>
      </div>
      <div class="remedy-outcome quiet">
        <Outcome {...props} isOpen={isOpen} onToggle={() => setOpen(!isOpen)} />
      </div>
      <p class="remedy-price quiet">
        {remark !== '' && <span>{withUnbrokenFigures(remark)}</span>}
        <LinkButton onClick={() => onAction('showRemedy', title)}>Show Change</LinkButton>
      </p>
    </li>
  );
}

export function RemedyRows({ remedies, ...props }: ListProps & { readonly remedies: readonly ShownRemedy[] }): VNode {
  return (
    <ul class="remedy-rows">
      {remedies.map((remedy) => (
        <RemedyRow key={remedy.title} remedy={remedy} {...props} />
      ))}
    </ul>
  );
}
