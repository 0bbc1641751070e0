/** What an administrator does about a result in which services stay down. */

import type { VNode } from 'preact';
import type { Instruction, RecoveryView, StepView } from '../../src/protocol/result';
import { countOf } from '../../src/util/text';
import type { SendFromPanel } from '../diagram/host';
import { Button } from '../shared/controls';
import { Icon } from '../shared/icons';
import { Disclosure } from './parts';

function Instructions({ steps }: { readonly steps: readonly Instruction[] }): VNode {
  return (
    <ol class="instructions">
      {steps.map(({ title, warning, text, where, commands, expect, page }, index) => (
        <li key={index}>
          <b>{title}</b>
          {warning !== '' && <p class="loss">{warning}</p>}
          {text !== '' && <p>{text}</p>}
          {where !== '' && <p class="quiet">{where}</p>}
          {commands.length > 0 && <pre>{commands.join('\n')}</pre>}
          {expect !== '' && <p>{expect}</p>}
          {page && (
            <p>
              <a href={page.url}>{page.title}</a>
            </p>
          )}
        </li>
      ))}
    </ol>
  );
}

function Step({ number, title, caution, mayLoseData, instructions }: StepView): VNode {
  return (
    <details class="recovery-step">
      <summary>
        <span class="number">{number}</span>
        <span>
          <b>{title}</b>
          <span class={mayLoseData ? 'loss' : 'quiet'}>{caution}</span>
        </span>
        <Icon name="right" />
      </summary>
      <Instructions steps={instructions} />
    </details>
  );
}

/** Steps that are shown before the user asks for all. */
const maxSteps = 6;

interface RecoveryProps {
  readonly recovery: RecoveryView;
  readonly send: SendFromPanel;
}

export function Recovery({ recovery: { plan, repairs, copies, isInRunbook, followUps }, send }: RecoveryProps): VNode {
  const steps = plan?.steps.map((step) => <Step key={step.number + step.title} {...step} />) ?? [];
  return (
    <section class="recovery">
      {(plan !== null || repairs !== '') && (
        <h2>
          {'To recover '}
          {plan && <span>select a step for its checks and commands</span>}
        </h2>
      )}
      {plan && plan.instead !== '' && <p class="repairs">{plan.instead}</p>}
      {steps.slice(0, maxSteps)}
      {steps.length > maxSteps && (
        <Disclosure title="Further steps" isOpen={false}>
          {steps.slice(maxSteps)}
        </Disclosure>
      )}
      {repairs !== '' && <p class="repairs">{repairs}</p>}
      {copies.map(({ title, lines, assumed }) => (
        <div key={title} class="copy-estimate">
          <b>{title}</b>
          {lines.map((line) => (
            <p key={line}>{line}</p>
          ))}
          <p class="quiet">{assumed}</p>
        </div>
      ))}
      {!plan && copies.length > 0 && (
        <div class="actions">
          <SaveRunbook send={send} />
        </div>
      )}
      {followUps.map((one) => (
        <Disclosure key={one.title} title={one.title} note={countOf(one.steps.length, 'step')} isOpen={false}>
          {one.lead !== '' && <p class="lead">{one.lead}</p>}
          <Instructions steps={one.steps} />
        </Disclosure>
      ))}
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
