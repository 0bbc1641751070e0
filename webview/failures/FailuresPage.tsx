/** The page *Failures*: the verdict, the grid, the card of the selected cell, the remedies, and the rest, folded. */
import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { FailuresAnswer } from '../../src/protocol/failures';
import { Assumptions } from '../shared/Assumptions';
import { CellCard, isSameAddress, useCellSelection } from '../shared/CellCard';
import { FilterField, LinkButton } from '../shared/controls';
import { FailureGrid } from '../shared/FailureGrid';
import { Fold } from '../shared/Fold';
import { Icon } from '../shared/icons';
import { PageRemedies } from '../shared/PageRemedies';
import { type LaterParts, uncheckedState, VerdictLine } from '../shared/parts';
import { usePlan } from '../shared/plan-state';
import { placeholderOf, PlanFrame } from '../shared/planning';
import { countQuestions, Questions } from '../shared/Questions';
import { Calculated, useLastComplete } from '../shared/waiting';
import { Combinations } from './Combinations';
import { type FailuresHost, useQuery } from './queries';
import { type Act, FirstTiers, Tiers } from './TierForms';
import './failures.css';

interface PartProps {
  readonly host: FailuresHost;
  readonly answer: FailuresAnswer;
  readonly words: string;
  /** Identifies the answer; undefined while it is outdated. */
  readonly calculation: number | undefined;
  readonly act: Act;
}

function GridWithCard({ host, answer, words, calculation, act }: PartProps): VNode {
  const isCurrent = calculation !== undefined;
  const isSearching = words.trim() !== '';
  const search = isCurrent && isSearching ? ({ topic: 'search', words } as const) : undefined;
  const found = useQuery(host, 'search', search, calculation ?? 0);
  const grid = (isSearching ? found.reply?.grid : undefined) ?? answer.grid;

  const { place, face, select } = useCellSelection(grid);
  const address = face?.address;
  const ofAnswer = isSameAddress(answer.card?.address, address) ? answer.card : undefined;
  const query = isCurrent && address && !ofAnswer ? ({ topic: 'card', address } as const) : undefined;
  const asked = useQuery(host, 'card', query, calculation ?? 0);
  const isAskedShown = (asked.isCurrent || !isCurrent) && isSameAddress(asked.reply?.card.address, address);
  const card = ofAnswer ?? (isAskedShown ? asked.reply?.card : undefined);
  const texts = address ? [address.service, address.column] : [];

  if (grid.rows.length === 0)
    return <p class="quiet">{isSearching && (grid.harmless?.names ?? 'No service or failure has this name.')}</p>;
  return (
    <Calculated isOutdated={isSearching && !found.isCurrent}>
      <FailureGrid
        grid={grid}
        selected={place}
        onSelect={select}
        onEnter={() => isCurrent && address && act('stepThroughCell', ...texts)}
      />
      <CellCard face={face} card={card}>
        {card && card.actions.length > 0 && (
          <LinkButton onClick={() => act('stepThroughCell', ...texts)}>Step Through</LinkButton>
        )}
        {card && card.scenario !== '' && (
          <LinkButton onClick={() => act('addCellScenario', ...texts)}>Add Scenario</LinkButton>
        )}
      </CellCard>
    </Calculated>
  );
}

/** The parts that links below the verdict lead to, by their class. */
type RestPart = 'open-questions' | 'tiers' | 'remarks' | 'failures-rest';

function Rest(props: PartProps & { readonly checked: FailuresAnswer | undefined }): VNode {
  const { host, answer, checked, words, calculation, act } = props;
  const { remarks, kinds, tiers, firstTiers, requires, assumptions } = answer;
  return (
    <div class="failures-rest">
      <Questions {...checked} onFact={(question, text) => act('setFact', question, text)} />
      {remarks !== '' && (
        <Fold class="remarks" title="About this verdict">
          <p>{remarks}</p>
        </Fold>
      )}
      {firstTiers && (
        <Fold class="tiers" title="How soon must each role be back?">
          <p class="quiet">RTO is the longest downtime, RPO the most data that may be lost.</p>
          <FirstTiers key={JSON.stringify(firstTiers.tiers)} {...firstTiers} act={act} />
        </Fold>
      )}
      {tiers.length > 0 && (
        <Fold
          class="tiers"
          title="Targets of the tiers"
          count={tiers.some(({ isAssumed }) => isAssumed) ? 'assumed' : ''}
        >
          <Tiers tiers={tiers} act={act} />
        </Fold>
      )}
      {requires.length > 0 && (
        <Fold class="requirements" title="What these times require" count={String(requires.length)}>
          <ul>
            {requires.map((text) => (
              <li key={text}>{text}</li>
            ))}
          </ul>
        </Fold>
      )}
      <Combinations host={host} kinds={kinds} words={words} calculation={calculation} act={act} />
      <Assumptions assumptions={assumptions} />
    </div>
  );
}

function tierLinkOf({ firstTiers, tiers }: FailuresAnswer): string | undefined {
  if (firstTiers) return 'Set Targets';
  return tiers.some(({ isAssumed }) => isAssumed) ? 'Confirm Targets' : undefined;
}

export function FailuresPage({ host }: { readonly host: FailuresHost }): VNode {
  const [shown, change, perform] = usePlan(host);
  const { isWorking, isStopped, refused, stages } = shown;
  const answer = refused === undefined ? shown.answers.failures : undefined;
  const calculation = stages.failures === undefined || isStopped ? undefined : shown.calculation;
  // An answer that is outdated keeps the stage that it had.
  const isChecked = useLastComplete(stages.failures, stages.failures !== undefined) === 'complete';
  const checked = useLastComplete(answer, isChecked);
  const act: Act = (action, ...texts) => perform({ action, texts });

  /** Undefined while the field for the search is hidden. */
  const [words, setWords] = useState<string>();
  const [hasSearched, setHasSearched] = useState(false);
  const [wanted, setWanted] = useState<{ readonly part: RestPart }>();
  const page = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const part = wanted && page.current?.querySelector(`.${wanted.part}`);
    if (part instanceof HTMLDetailsElement) part.open = true;
    part?.scrollIntoView({ block: 'nearest' });
  }, [wanted]);
  useEffect(() => page.current?.querySelector<HTMLElement>('.filter-field')?.focus(), [words === undefined]);

  // Remedies and questions would push the rest down, so it waits for them, unless the user asks for it.
  const hasQuestions = checked !== undefined || !isWorking;
  const isSettled = hasQuestions && (hasSearched || !answer?.remedies || isStopped);
  const showsRest = useLastComplete(true, answer !== undefined && (isSettled || wanted !== undefined)) === true;

  const tierLink = answer && tierLinkOf(answer);
  const later: LaterParts | undefined = answer && {
    questions: isChecked ? countQuestions(answer) : uncheckedState(isWorking),
    hasRemedies: false,
    onQuestions: () => setWanted({ part: 'open-questions' }),
    links: (
      <>
        <LinkButton onClick={() => setWanted({ part: answer.remarks === '' ? 'failures-rest' : 'remarks' })}>
          Details
        </LinkButton>
        <LinkButton onClick={() => setWords(words === undefined ? '' : undefined)}>Search</LinkButton>
        {tierLink && <LinkButton onClick={() => setWanted({ part: 'tiers' })}>{tierLink}</LinkButton>}
      </>
    ),
  };
  const parts = answer && { host, answer, words: words ?? '', calculation, act };
  const isOutdated = answer !== undefined && stages.failures === undefined;
  return (
    <PlanFrame host={host} shown={shown} hasAnswer={answer !== undefined}>
      <div ref={page} class="failures-page">
        <Calculated isOutdated={isOutdated} isUnchecked={!isChecked}>
          <VerdictLine verdict={answer?.verdict ?? placeholderOf(shown, 'Simulating each failure…')} later={later} />
          {parts && words !== undefined && (
            <FilterField
              value={words}
              placeholder="Find a service or failure"
              onInput={setWords}
              icon={<Icon name="find" size={14} />}
            />
          )}
          {parts && <GridWithCard {...parts} />}
          {answer?.lacksPatchNight && (
            <p class="quiet">
              The patch night of a large design is only calculated on request.{' '}
              <LinkButton onClick={() => change({ includesPatchNight: true })}>Calculate</LinkButton>
            </p>
          )}
        </Calculated>
        {answer?.remedies && hasQuestions && (
          <PageRemedies
            key={answer.remedies.page}
            question={answer.remedies}
            calculation={shown.calculation}
            isOutdated={isWorking || isStopped}
            onEnd={() => setHasSearched(true)}
          />
        )}
        <Calculated isOutdated={isOutdated}>{parts && showsRest && <Rest {...parts} checked={checked} />}</Calculated>
      </div>
    </PlanFrame>
  );
}
