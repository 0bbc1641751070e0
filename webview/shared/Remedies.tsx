/** The changes that were tried for an answer, each with its result and its buttons. */
import type { VNode } from 'preact';
import { withUnbrokenFigures } from '../../src/diagram/paint/text';
import type { RemedyView } from '../../src/protocol/remedies';
import { paragraph } from '../../src/util/text';
import { Button, LinkButton } from './controls';
import { Icon } from './icons';
import './remedies.css';

const marks = {
  green: { icon: 'present', label: 'Success' },
  amber: { icon: 'warning', label: 'Warning' },
  red: { icon: 'error', label: 'Failure' },
} as const;

function Mark({ mark }: Pick<RemedyView, 'mark'>): VNode | null {
  if (mark === 'none') return null;
  const { icon, label } = marks[mark];
  return (
    <span class="remedy-mark" role="img" aria-label={label}>
      <Icon name={icon} size={14} />
    </span>
  );
}

interface RemedyRowsProps {
  readonly remedies: readonly RemedyView[];
  readonly onShow: (remedy: RemedyView) => void;
  readonly onApply: (remedy: RemedyView) => void;
}

export function RemedyRows({ remedies, onShow, onApply }: RemedyRowsProps): VNode {
  return (
    <ul class="remedy-rows">
      {remedies.map((remedy) => {
        const { title, then, gain, mark, remark, isFact } = remedy;
        const verb = isFact ? 'Add' : 'Apply';
        return (
          <li key={title}>
            <div>
              <b>{title}</b>
              <p class="quiet">
                <Mark mark={mark} />
                {withUnbrokenFigures(paragraph('Then:', gain ?? then, remark))}{' '}
                <LinkButton onClick={() => onShow(remedy)}>Show Change</LinkButton>
              </p>
            </div>
            <Button title={`${verb}: ${title}`} onClick={() => onApply(remedy)}>
              {verb}
            </Button>
          </li>
        );
      })}
    </ul>
  );
}
