/** What an administrator does about a result in which services stay down. */

import type { VNode } from 'preact';
import type { InstructionRow, RecoveryView } from '../../src/protocol/result';
import { countOf } from '../../src/util/text';
import type { SendFromPanel } from '../diagram/host';
import { Button } from '../shared/controls';
import { Disclosure } from './parts';

function Instructions({
  steps,
  first = 1,
}: {
  readonly steps: readonly InstructionRow[];
  readonly first?: number;
}): VNode {
  return (
    <ol class="instructions" start={first}>
      {steps.map(({ title, precondition, loss, mayLoseData, where, commands, note, page }, index) => (
        <li key={index}>
          <span class="number" aria-hidden="true">
            {first + index}
          </span>
          <b>{title}</b>
          {precondition !== '' && <p class="quiet">{precondition}</p>}
          {loss !== '' && <p class={mayLoseData ? 'loss' : 'quiet'}>{loss}</p>}
          {commands.length > 0 && (
            <figure>
              <figcaption class="quiet">{where}</figcaption>
              <pre>{commands.join('\n')}</pre>
            </figure>
          )}
          {note !== '' && <p class="quiet">{note}</p>}
          {page && commands.length === 0 && (
            <p>
              <a href={page.url}>{page.title}</a>
            </p>
          )}
        </li>
      ))}
    </ol>
  );
}

/** Steps that are shown before the user asks for all. */
const maxSteps = 6;

interface RecoveryProps {
  readonly recovery: RecoveryView;
  readonly send: SendFromPanel;
}

export function Recovery({ recovery: { plan, repairs, isInRunbook, wayBack }, send }: RecoveryProps): VNode {
  const later = plan?.steps.slice(maxSteps) ?? [];
  return (
    <section class="recovery">
      {(plan !== null || repairs !== '') && (
        <h2>
          {'To recover '}
          <span>{plan?.outcome}</span>
        </h2>
      )}
      {plan && (
        <div class="actions">
          <Button primary title="Add these steps to the simulation" onClick={() => send({ type: 'recover' })}>
            Step Through Recovery
          </Button>
          {isInRunbook ? (
            <SaveRunbook send={send} />
          ) : (
            <Button
              title="Save a report with these steps. The runbook only covers single failures"
              onClick={() => send({ type: 'report' })}
            >
              Save These Steps…
            </Button>
          )}
        </div>
      )}
      {plan && <Instructions steps={plan.steps.slice(0, maxSteps)} />}
      {later.length > 0 && (
        <Disclosure title="Further steps" note={countOf(later.length, 'step')} isOpen={false}>
          <Instructions steps={later} first={maxSteps + 1} />
        </Disclosure>
      )}
      {repairs !== '' && <p class="repairs">{repairs}</p>}
      {wayBack.steps.length > 0 && (
        <Disclosure title={wayBack.title} note={countOf(wayBack.steps.length, 'step')} isOpen={false}>
          <Instructions steps={wayBack.steps} />
        </Disclosure>
      )}
    </section>
  );
}

export function SaveRunbook({ send }: Pick<RecoveryProps, 'send'>): VNode {
  return (
    <Button
      title="Save the steps for every single failure of the design that needs an administrator"
      onClick={() => send({ type: 'command', command: 'saveRunbook' })}
    >
      Save Runbook…
    </Button>
  );
}
