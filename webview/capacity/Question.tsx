/** A folded question on the capacity page, and what all parts of the page share. */
import type { ComponentChildren, VNode } from 'preact';
import type { PlanAction, PlanValues } from '../../src/protocol/planning';
import { Fold } from '../shared/parts';

/** In GB: sizes of virtual machines and servers on the sliders, and the largest size that can be typed. */
export const sizes = {
  machine: [0.5, 1, 2, 4, 6, 8, 12, 16, 24, 32, 48, 64, 96, 128, 192, 256, 384, 512, 768, 1024],
  server: [32, 64, 96, 128, 192, 256, 384, 512, 768, 1024, 1536, 2048, 3072, 4096],
  max: 24 * 1024,
} as const;

/** The values of the page, and how a part changes them or presses a button. */
export interface PartProps {
  readonly values: PlanValues;
  readonly change: (values: PlanValues) => void;
  readonly act: (action: PlanAction) => void;
}

interface QuestionProps {
  readonly title: string;
  /** The answer in a word, beside the title. */
  readonly count?: string;
  readonly fields: ComponentChildren;
  readonly chart: ComponentChildren;
  readonly children: ComponentChildren;
}

/** A question with the values it depends on, its answer and a chart. */
export function Question({ fields, chart, children, ...fold }: QuestionProps): VNode {
  return (
    <Fold {...fold}>
      <section class="question" aria-label={fold.title}>
        <div class="fields">{fields}</div>
        <div class="reply">{children}</div>
        {chart}
      </section>
    </Fold>
  );
}
