import type { VNode } from 'preact';
import type { ResultView, SavingRow } from '../../src/protocol/result';
import { StateGlyph } from '../simulation/StateGlyph';
import { Truth } from '../Truth';
import { IconButton, ToolButton } from '../ui/controls';
import { Icon } from '../ui/icons';
import { Assumptions, Expectations, Wait, type ToPlace } from './Expectations';
import { OutageLegend, Outages } from './Outages';
import { Savings } from './Savings';

interface ResultPageProps {
  readonly result: ResultView;
  /** Undefined while they are calculated. Not requested if there was no outage. */
  readonly savings: readonly SavingRow[] | undefined;
  /** Whether the text has changed since the run began. */
  readonly isOutdated: boolean;
  readonly onBack: () => void;
  readonly onAgain: () => void;
  readonly onExport: () => void;
  readonly onShowSaving: (saving: number, title: string) => void;
  readonly onPlace: ToPlace;
  readonly onManual: (page: string) => void;
}

function Head({ result, onBack, onAgain, onExport }: ResultPageProps): VNode {
  return (
    <div class="toolbar" role="toolbar" aria-label={`Result: ${result.scenario}`}>
      <IconButton title="Back to the simulation" onClick={onBack}>
        <Icon name="back" />
      </IconButton>
      <span class="separator" />
      <h1 title={result.scenario}>{result.scenario}</h1>
      <span class="subtitle">{result.subtitle}</span>
      <span class="space" />
      <ToolButton title="Step through the run" icon={<Icon name="step" />} onClick={onBack}>
        Step through
      </ToolButton>
      <ToolButton title="Run it again" icon={<Icon name="again" />} onClick={onAgain}>
        Run again
      </ToolButton>
      <ToolButton title="Save the result as a report" icon={<Icon name="export" />} onClick={onExport}>
        Export report
      </ToolButton>
    </div>
  );
}

/** The result of a run as a page: verdict, figures, outages, expectations, and what would have helped. */
export function ResultPage(props: ResultPageProps): VNode {
  const { result, savings, isOutdated, onPlace, onShowSaving, onManual } = props;
  const { verdict, figures, expectations, wait, outages, assumptions } = result;
  const hasSavings = savings !== undefined && savings.length > 0;
  const hasAside = expectations.length > 0 || wait !== null;
  return (
    <>
      <Head {...props} />
      <main class="result" tabIndex={0} aria-label="Result of the run">
        <header class="verdict">
          <StateGlyph state={verdict.good ? 'online' : 'failed'} size={32} />
          <div>
            <h1>{verdict.title}</h1>
            <p class="quiet">{verdict.sentence}</p>
          </div>
        </header>
        <div class="figures">
          {figures.map(({ value, label, why }) => (
            <details key={label}>
              <summary title={`Why ${value}?`}>
                <b>{value}</b> <span>{label}</span>
              </summary>
              <p>{why}</p>
            </details>
          ))}
        </div>
        <div class={hasAside ? 'halves' : 'whole'}>
          <section>
            <header>
              <h2>Outages</h2>
              <span class="quiet">from the failure until the guest is available again</span>
              <span class="space" />
              <OutageLegend outages={outages} />
            </header>
            <Outages result={result} />
          </section>
          {hasAside && (
            <div>
              {expectations.length > 0 && <Expectations rows={expectations} onPlace={onPlace} />}
              {wait && <Wait wait={wait} />}
            </div>
          )}
        </div>
        {(!verdict.good || hasSavings) && <Savings savings={savings} onShow={onShowSaving} />}
        {assumptions.length > 0 && (
          <section class="assumptions">
            <h2>Assumptions</h2>
            <Assumptions assumptions={assumptions} onManual={onManual} />
          </section>
        )}
      </main>
      <div class="foot">
        <span class="space" />
        <Truth isOld={isOutdated}>{isOutdated ? 'The result is outdated' : 'The result is up to date'}</Truth>
      </div>
    </>
  );
}
