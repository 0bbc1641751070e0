/** The part of the page *Compare* for two designs: their verdicts side by side, and the failures that end differently. */
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { ComparedCell, ComparisonView, DesignsView } from '../../src/protocol/interchange';
import { formatCount, formatNumber } from '../../src/util/text';
import { IconButton, LinkButton } from '../shared/controls';
import { KindIcon, StateGlyph } from '../shared/drawing';
import { Icon } from '../shared/icons';
import type { SendFromPage } from './content';

interface DesignsProps {
  readonly comparison: ComparisonView;
  readonly designs: DesignsView;
  readonly send: SendFromPage;
}

function Cell({ state, text }: ComparedCell): VNode {
  return (
    <td>
      <span class="outcome">
        {state === 'pending' ? <Icon name="warning" size={14} /> : state !== null && <StateGlyph state={state} />}
        {text}
      </span>
    </td>
  );
}

/** Failures that are listed until the user asks for all. */
const firstFailures = 6;

function DifferentFailures({ comparison, designs: { failures }, send }: DesignsProps): VNode | null {
  const [showsAll, setShowsAll] = useState(false);
  if (failures.length === 0) return null;
  const shown = showsAll || failures.length <= firstFailures + 1 ? failures : failures.slice(0, firstFailures);
  return (
    <section class="different-failures">
      <h3>
        Failures that end differently <span>{formatNumber(failures.length)}</span>
      </h3>
      <table>
        <tbody>
          {shown.map(({ kind, name, state, text, side, actions }) => (
            <tr key={`${kind} ${name} ${text}`}>
              <th scope="row">
                <span class="outcome">
                  <KindIcon kind={kind} />
                  {name}
                </span>
              </th>
              <Cell state={state} text={text} />
              <td class="end">
                <IconButton
                  title={`Simulate the failure of ${name} in ${comparison[side]}`}
                  onClick={() => send({ type: 'simulate', side, name: `Failure of ${name}`, actions })}
                >
                  <Icon name="play" />
                </IconButton>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {shown.length < failures.length && (
        <LinkButton onClick={() => setShowsAll(true)}>
          {`Show ${formatCount(failures.length - shown.length, 'More Failure')}`}
        </LinkButton>
      )}
    </section>
  );
}

/** Shows the same questions for both designs. */
export function Designs(props: DesignsProps): VNode {
  const { comparison, designs } = props;
  return (
    <>
      <table class="verdicts">
        <thead>
          <tr>
            <td />
            <th scope="col">{comparison.a}</th>
            <th scope="col">{comparison.b}</th>
          </tr>
        </thead>
        <tbody>
          {designs.rows.map(({ label, a, b }) => (
            <tr key={label}>
              <th scope="row">{label}</th>
              <Cell {...a} />
              <Cell {...b} />
            </tr>
          ))}
        </tbody>
      </table>
      <DifferentFailures {...props} />
    </>
  );
}
