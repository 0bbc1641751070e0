/** The page *Side by Side*: a simulation and its branch at the same time, and how they differ. */
import type { VNode } from 'preact';
import type { ComparedRun, RunDifference, FromBranchPage, ToBranchPage } from '../../src/protocol/branch';
import { formatDuration } from '../../src/diagram/labels';
import { formatCount } from '../../src/util/text';
import { usePageState, type PageHost } from '../shared/host';
import { StateGlyph } from '../shared/drawing';
import { LinkButton } from '../shared/controls';
import { Icon } from '../shared/icons';
import { VerdictLine, type PageVerdict } from '../shared/parts';
import { Outages } from './Outages';

type Side = 'own' | 'other';
type Names = Readonly<Record<Side, string>>;
type Send = (message: FromBranchPage) => void;

/** The titles of the runs are too long and too alike for the heads of columns. */
const labels: Names = { own: 'Original', other: 'Branch' };

interface Shown {
  readonly names: Names;
  readonly difference: RunDifference | undefined;
  /** Name of the simulation that has ended. */
  readonly ended: string | undefined;
  readonly failed: string | undefined;
}

const nothing: Shown = { names: { own: '', other: '' }, difference: undefined, ended: undefined, failed: undefined };

function reduce(shown: Shown, message: ToBranchPage): Shown {
  switch (message.type) {
    case 'difference':
      return { ...shown, names: message.names, difference: message.difference, failed: undefined };
    case 'ended':
      return { ...shown, ended: message.name };
    case 'failed':
      return { ...shown, failed: message.message };
  }
}

interface HeadProps {
  readonly side: Side;
  readonly name: string;
  readonly run: ComparedRun;
  readonly isOver: boolean;
  readonly send: Send;
}

/** One of the two runs: the compared event, and links to go there or inject a fault. */
function RunHead({ side, name, run, isOver, send }: HeadProps): VNode {
  const { comparedStep, pausedAt } = run;
  const isThere = pausedAt === comparedStep.step;
  return (
    <section class="run" aria-label={name}>
      <h2 title={name}>
        <Icon name={side === 'own' ? 'step' : 'branch'} />
        <span>{labels[side]}</span>
      </h2>
      <p class="quiet">{`${formatDuration(comparedStep.time_ms)}, event ${comparedStep.step} of ${comparedStep.steps}`}</p>
      <p class="text">{comparedStep.text}</p>
      {!isOver && (
        <div class="run-links">
          {isThere ? (
            <span class="quiet">Current event</span>
          ) : (
            <LinkButton onClick={() => send({ type: 'goToStep', run: side, step: comparedStep.step })}>
              Go to Event
            </LinkButton>
          )}
          <LinkButton onClick={() => send({ type: 'injectFault', run: side })}>Inject Failure…</LinkButton>
        </div>
      )}
    </section>
  );
}

/** The columns of all tables have the same widths. */
function Columns(): VNode {
  return (
    <colgroup>
      <col class="what" />
      <col />
      <col />
    </colgroup>
  );
}

function Head({ what }: { readonly what: string }): VNode {
  return (
    <thead>
      <tr>
        <th scope="col">{what}</th>
        <th scope="col">{labels.own}</th>
        <th scope="col">{labels.other}</th>
      </tr>
    </thead>
  );
}

/** The result of the branch, and what it has that the original has not. */
function branchVerdict({ fork, other, actions: [action, ...others] }: RunDifference): PageVerdict {
  if (!fork) return { state: 'information', title: 'Both runs are identical', detail: '' };
  const more = others.length > 0 ? `; ${formatCount(others.length, 'more action differs', 'more actions differ')}` : '';
  const difference = action
    ? `${action.run === 'other' ? 'with' : 'without'} “${action.text}” at ${formatDuration(action.time_ms)}${more}`
    : `which differs from ${formatDuration(fork.time_ms)} on`;
  return { ...other.result, detail: `That is the result of the branch, ${difference}.` };
}

function States({ difference }: { readonly difference: RunDifference }): VNode {
  const { rows, unlisted, same } = difference;
  const count = rows.length + unlisted;
  if (count === 0) {
    return <p class="quiet">{`All ${same.toLocaleString('en')} nodes and roles are the same in both.`}</p>;
  }
  const rest = `${same.toLocaleString('en')} ${same === 1 ? 'other is' : 'others are'} the same in both${unlisted > 0 ? `; ${unlisted.toLocaleString('en')} more differ` : ''}.`;
  return (
    <>
      <table class="sides">
        <Columns />
        <Head what="Node or role" />
        <tbody>
          {rows.map(({ kind, name, own, other }) => (
            <tr key={`${kind} ${name}`}>
              <th scope="row" title={name}>
                {name} <span class="quiet">{kind === 'group' ? 'role' : kind}</span>
              </th>
              {[own, other].map(({ state, text }, index) => (
                <td key={index}>
                  <span class="state">
                    <StateGlyph state={state ?? 'offline'} />
                    {text}
                  </span>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p class="quiet">{rest}</p>
    </>
  );
}

function Metrics({ difference }: { readonly difference: RunDifference }): VNode {
  return (
    <table class="sides">
      <Columns />
      <Head what="Whole run" />
      <tbody>
        {difference.metrics.map(({ label, own, other }) => (
          <tr key={label} class={own === other ? 'same' : 'differs'}>
            <th scope="row">{label}</th>
            <td>{own}</td>
            <td>
              {other}
              {own !== other && <span class="unseen"> (differs)</span>}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Comparison({ shown, send }: { readonly shown: Shown; readonly send: Send }): VNode | null {
  const { difference, names, ended } = shown;
  if (!difference) return null;
  const isOver = ended !== undefined;
  const { fork, outages, time_ms } = difference;
  return (
    <main class="pair" tabIndex={0} aria-label="Two runs side by side">
      <VerdictLine verdict={branchVerdict(difference)} />
      {!fork ? (
        <div>
          <p>Inject a failure or move a role in one run to compare the results.</p>
          {!isOver && (
            <LinkButton onClick={() => send({ type: 'injectFault', run: 'other' })}>
              Inject Failure into the Branch…
            </LinkButton>
          )}
        </div>
      ) : (
        <>
          <Metrics difference={difference} />
          <section>
            <h2>Different outages</h2>
            {outages.length > 0 ? (
              <Outages difference={difference} names={labels} />
            ) : (
              <p class="quiet">The outages end alike in both.</p>
            )}
          </section>
        </>
      )}
      <section>
        <h2>{`At ${formatDuration(time_ms)}`}</h2>
        <div class="sides heads">
          <RunHead side="own" name={names.own} run={difference.own} isOver={isOver} send={send} />
          <RunHead side="other" name={names.other} run={difference.other} isOver={isOver} send={send} />
        </div>
        <States difference={difference} />
      </section>
    </main>
  );
}

/** The page of *Branch Here*: two runs at the same time, and their differences. */
export function BranchPage({ host }: { readonly host: PageHost<ToBranchPage, FromBranchPage> }): VNode {
  const [shown] = usePageState(host, reduce, nothing);
  const { send } = host;
  const { difference, ended, failed } = shown;
  return (
    <div class="panel">
      <div class="toolbar" role="toolbar" aria-label="Side by side">
        <h1>Side by Side</h1>
        <span class="subtitle">{difference && `${difference.cluster} at ${formatDuration(difference.time_ms)}`}</span>
      </div>
      {(ended ?? failed) !== undefined && (
        <div class="message" role="status">
          <Icon name="warning" />
          <span>
            {ended === undefined
              ? `Could not compare the runs: ${failed ?? ''}`
              : `“${ended}” has ended. The last comparison is shown.`}
          </span>
        </div>
      )}
      <Comparison shown={shown} send={send} />
    </div>
  );
}
