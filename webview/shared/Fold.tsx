/** A folded part of a page. */
import type { ComponentChildren, VNode } from 'preact';
import { Icon } from './icons';
import './fold.css';

interface FoldProps {
  readonly title: string;
  /** Says how much is inside: `3`, or `2 assumptions`. */
  readonly count?: string;
  readonly class?: string;
  readonly children: ComponentChildren;
}

/** A part of a page that is closed until its title is selected. */
export function Fold({ title, count, class: name = '', children }: FoldProps): VNode {
  return (
    <details class={`page-fold ${name}`}>
      <summary>
        <Icon name="right" />
        {title} <span class="quiet">{count}</span>
      </summary>
      {children}
    </details>
  );
}
