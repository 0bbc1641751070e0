/** The changes that were tried for a red answer, each with its result and its buttons. */
import type { VNode } from 'preact';
import { withUnbrokenFigures } from '../../src/diagram/paint/text';
import type { RemedyView } from '../../src/protocol/remedies';
import { paragraph } from '../../src/util/text';
import { Button, LinkButton } from './controls';
import './remedies.css';

interface RemedyRowsProps {
  readonly remedies: readonly RemedyView[];
  readonly onShow: (remedy: RemedyView) => void;
  readonly onApply: (remedy: RemedyView) => void;
}

export function RemedyRows({ remedies, onShow, onApply }: RemedyRowsProps): VNode {
  return (
    <ul class="remedy-rows">
      {remedies.map((remedy) => {
        const { title, then, remark, isFact } = remedy;
        const verb = isFact ? 'Add' : 'Apply';
        return (
          <li key={title}>
            <div>
              <b>{title}</b>
              <p class="quiet">
                {withUnbrokenFigures(paragraph('Then:', then, remark))}{' '}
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
