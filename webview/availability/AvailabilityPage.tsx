/** The page *Availability*: the downtime in a year, and fields for the failure rates that it lacks. */
import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type {
  AvailabilityView,
  FromAvailabilityPage,
  MissingRate,
  RateRefusal,
  RateTexts,
} from '../../src/protocol/availability';
import type { FromPlanPage, ToPlanPage } from '../../src/protocol/planning';
import { Assumptions } from '../shared/Assumptions';
import { Button } from '../shared/controls';
import type { PageHost } from '../shared/host';
import { VerdictLine } from '../shared/parts';
import { usePlan } from '../shared/plan-state';
import { placeholderOf, PlanFrame } from '../shared/planning';
import { Questions } from '../shared/Questions';
import { Calculated } from '../shared/waiting';
import { Downtimes } from './Downtimes';
import './availability.css';

type AvailabilityHost = PageHost<ToPlanPage, FromAvailabilityPage | FromPlanPage>;

interface AvailabilityProps {
  readonly send: (message: FromAvailabilityPage) => void;
  readonly view: AvailabilityView;
  readonly refusals: readonly RateRefusal[];
}

function RateFields({ view: { missing }, refusals, send }: AvailabilityProps): VNode {
  const [texts, setTexts] = useState<Readonly<Record<string, string>>>({});
  const textOf = (kind: string, field: keyof RateTexts): string => texts[`${kind}-${field}`] ?? '';
  const add = (): void => {
    const rates = missing.map(({ kind, keys }) => ({
      kind,
      keys,
      mtbf: textOf(kind, 'mtbf'),
      mttr: textOf(kind, 'mttr'),
    }));
    send({ type: 'addRates', rates });
  };
  const fieldOf = ({ kind, name, examples }: MissingRate, field: keyof RateTexts): VNode => {
    const id = `${kind}-${field}`;
    const refusal = refusals.find((refused) => refused.kind === kind && refused.field === field);
    return (
      <label key={id} class={`number ${field}`}>
        <span>{field === 'mtbf' ? `${name} fails once in` : 'and is repaired in'}</span>
        <input
          type="text"
          maxLength={64}
          value={textOf(kind, field)}
          placeholder={`for example ${examples[field]}`}
          aria-invalid={refusal !== undefined}
          aria-describedby={refusal && id}
          onInput={({ currentTarget: { value } }) => setTexts((all) => ({ ...all, [id]: value }))}
          onKeyDown={({ key }) => key === 'Enter' && add()}
        />
      </label>
    );
  };
  return (
    <div class="rates">
      {missing.map((rate) => (
        <div key={rate.kind} class="rate">
          {fieldOf(rate, 'mtbf')}
          {fieldOf(rate, 'mttr')}
          {refusals
            .filter(({ kind }) => kind === rate.kind)
            .map(({ kind, field, message }) => (
              <p key={field} id={`${kind}-${field}`} class={field} role="alert">
                {message}
              </p>
            ))}
        </div>
      ))}
      <div class="actions">
        <Button onClick={add}>Add to Design</Button>
      </div>
    </div>
  );
}

function Estimate(props: AvailabilityProps): VNode {
  const { verdict, questions, missing, rows, note, assumptions } = props.view;
  return (
    <div class="availability">
      <VerdictLine verdict={verdict} />
      <Questions questions={questions} />
      {missing.length > 0 && <RateFields {...props} />}
      {rows.length > 0 && <Downtimes rows={rows} />}
      {note !== '' && <p class="quiet">{note}</p>}
      <Assumptions assumptions={assumptions} />
    </div>
  );
}

export function AvailabilityPage({ host }: { readonly host: AvailabilityHost }): VNode {
  const [refusals, setRefusals] = useState<readonly RateRefusal[]>([]);
  useEffect(() => {
    host.listen((message) => {
      if (message.type === 'ratesRefused') setRefusals(message.refusals);
    });
  }, [host]);
  const [shown] = usePlan(host);
  const view = shown.refused === undefined ? shown.answers.availability : undefined;
  return (
    <PlanFrame host={host} shown={shown} hasAnswer={view !== undefined}>
      {view ? (
        <Calculated isOutdated={shown.stages.availability === undefined}>
          <Estimate view={view} refusals={refusals} send={host.send} />
        </Calculated>
      ) : (
        <VerdictLine verdict={placeholderOf(shown, 'Estimating the availability…')} />
      )}
    </PlanFrame>
  );
}
