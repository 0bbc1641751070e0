/** The page *Import*: the verdict, the totals, the choices and the report, and on request the text of the design. */
import type { VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { ImportChoices, ImportReview } from '../../src/protocol/interchange';
import { formatCount } from '../../src/util/text';
import { Button, LinkButton } from '../shared/controls';
import { focusRefusedField, useDelay } from '../shared/Field';
import { Fold } from '../shared/Fold';
import { Icon } from '../shared/icons';
import { Notice, VerdictLine } from '../shared/parts';
import { CommaChoice, CommaQuestion } from './Commas';
import { useContent, type PageProps, type SendFromPage } from './content';
import { Preview, type ShownLine } from './Preview';
import { RadioCard, ExcludeField, NewClusterFields, NodeFields, TargetFields } from './choices';

/** How long to wait after a keystroke before the fields are sent. */
const typingPause_ms = 400;

const headings = [
  ['failed', 'At the moment'],
  ['missing', 'Not in the files'],
  ['left_out', 'Left out'],
] as const;

interface RemarksProps extends Pick<ImportReview, 'remarks'> {
  readonly show: (line: number) => void;
}

/** What the answer does not count is open, and what it assumes is folded. */
function Remarks({ remarks, show }: RemarksProps): VNode {
  const ofKind = (kind: string): typeof remarks => remarks.filter((one) => one.kind === kind);
  const list = (kind: string): VNode => (
    <ul class={`remarks ${kind}`}>
      {ofKind(kind).map(({ text, line }) => (
        <li key={text}>
          <Icon name={kind === 'missing' || kind === 'failed' ? 'warning' : 'information'} />
          <span>{text}</span>
          {line !== null && <LinkButton onClick={() => show(line)}>{`line ${line + 1}`}</LinkButton>}
        </li>
      ))}
    </ul>
  );
  const assumed = ofKind('assumed').length;
  return (
    <>
      {headings
        .filter(([kind]) => ofKind(kind).length > 0)
        .map(([kind, heading]) => (
          <section key={kind}>
            <h3>{heading}</h3>
            {list(kind)}
          </section>
        ))}
      {assumed > 0 && (
        <Fold title="What this assumes" count={formatCount(assumed, 'assumption')}>
          {list('assumed')}
        </Fold>
      )}
    </>
  );
}

interface NotesProps {
  readonly texts: readonly string[];
  readonly icon: 'information' | 'warning';
}

/** Remarks that belong to the verdict or field above them. */
function Notes({ texts, icon }: NotesProps): VNode | null {
  if (texts.length === 0) return null;
  return (
    <ul class={icon === 'warning' ? 'remarks missing' : 'remarks'}>
      {texts.map((text) => (
        <li key={text}>
          <Icon name={icon} />
          <span>{text}</span>
        </li>
      ))}
    </ul>
  );
}

interface StorageProps {
  readonly chosen: boolean | undefined;
  readonly choose: (hasPool: boolean) => void;
}

/** Whether the new cluster has a SAN or a pool. */
function StorageChoice({ chosen = false, choose }: StorageProps): VNode {
  const [hasPool, setPool] = useState(chosen);
  const card = (isPool: boolean, title: string, detail: string): VNode => (
    <RadioCard
      name="storage"
      isChosen={isPool === hasPool}
      title={title}
      detail={detail}
      onChoose={() => {
        setPool(isPool);
        choose(isPool);
      }}
    />
  );
  return (
    <section>
      <h3>Storage</h3>
      <div class="choices">
        {card(false, 'SAN', 'an array that all nodes share')}
        {card(true, 'Storage Spaces Direct', 'a pool of drives in the nodes')}
      </div>
    </section>
  );
}

interface ReviewProps {
  readonly review: ImportReview;
  readonly choices: ImportChoices;
  readonly send: SendFromPage;
  readonly sendAfterPause: SendFromPage;
  readonly show: (line: number) => void;
}

function Review({ review, choices, send, sendAfterPause, show }: ReviewProps): VNode {
  const { cluster, clusters, current, verdict, notes, unmatched, totals, remarks } = review;
  // The newest choices, which the page may not show yet.
  const newest = useRef(choices);
  const chooseWith =
    (sendChoices: SendFromPage) =>
    (changes: Partial<ImportChoices>): void => {
      newest.current = { ...newest.current, ...changes };
      sendChoices({ type: 'choose', choices: newest.current });
    };
  const choose = chooseWith(send);
  const chooseTyped = chooseWith(sendAfterPause);
  return (
    <div class="sheet">
      {current && (
        <>
          <VerdictLine verdict={current} />
          <h3>Capacity of the new design</h3>
        </>
      )}
      <VerdictLine verdict={verdict} />
      <Notes texts={notes} icon="information" />
      {clusters.length > 1 && (
        <section>
          <h3>Cluster</h3>
          <div class="choices">
            {clusters.map((name) => (
              <RadioCard
                key={name}
                name="cluster"
                isChosen={name === cluster}
                title={name}
                detail={name === cluster ? 'shown here' : 'not imported'}
                onChoose={() => choose({ cluster: name, name: null })}
              />
            ))}
          </div>
        </section>
      )}
      <section>
        <h3>
          Totals <span>Check them against the source.</span>
        </h3>
        <ul class="totals">
          {totals.map(({ amount, what, detail }) => (
            <li key={what}>
              <b>{amount}</b> {what} <small>{detail}</small>
            </li>
          ))}
        </ul>
        <ExcludeField chosen={choices.exclude} choose={(exclude) => chooseTyped({ exclude })} />
        <Notes texts={unmatched === null ? [] : [unmatched]} icon="warning" />
        <TargetFields key={review.columns.join()} review={review} choose={choose} />
      </section>
      {choices.diskCommas && (
        <CommaChoice chosen={choices.diskCommas} choose={(diskCommas) => choose({ diskCommas })} />
      )}
      {review.canChooseStorage && <StorageChoice chosen={choices.hasPool} choose={(hasPool) => choose({ hasPool })} />}
      <NodeFields
        key={`nodes of ${cluster}`}
        review={review}
        chosen={choices.hosts}
        choose={(hosts) => chooseTyped({ hosts })}
      />
      <NewClusterFields key={`name of ${cluster}`} review={review} choose={choose} chooseTyped={chooseTyped} />
      <Remarks remarks={remarks} show={show} />
      {!review.canChooseStorage && (
        <p class="quiet">Importing a real cluster is a preview: it has not run on Windows yet.</p>
      )}
    </div>
  );
}

/** Shows what the files contain and what is missing, before a design is made from them. */
export function ImportPage(props: PageProps): VNode {
  const { content, isWorking, refused, asksForCommas } = useContent(props, 'review');
  const typing = useDelay(typingPause_ms);
  const sendAfterPause: SendFromPage = (message) => typing.schedule(() => props.host.send(message));
  const send: SendFromPage = (message) => {
    typing.flush();
    props.host.send(message);
  };
  const [shown, setShown] = useState<ShownLine>();
  return (
    <div class="panel" aria-busy={isWorking}>
      <div class="toolbar" role="toolbar" aria-label="Import">
        <h1>Import</h1>
        <span class="subtitle">{content?.files}</span>
        <LinkButton onClick={() => send({ type: 'files' })}>Other Files…</LinkButton>
        <span class="space" />
        {isWorking && <span class="subtitle">Reading…</span>}
        <LinkButton onClick={() => setShown(shown ? undefined : { line: 0 })}>
          {shown ? 'Hide Text' : 'Show Text'}
        </LinkButton>
        <Button
          primary
          disabled={!content || refused !== undefined}
          onClick={() => focusRefusedField() || send({ type: 'create' })}
        >
          Create Design
        </Button>
      </div>
      <main class={shown ? 'split' : 'split single'}>
        {refused !== undefined && !asksForCommas && <Notice>{refused}</Notice>}
        {refused !== undefined && asksForCommas && (
          <CommaQuestion doubt={refused} choose={(diskCommas) => send({ type: 'commas', diskCommas })} />
        )}
        {refused === undefined && content && (
          <>
            <Review
              key={content.files}
              review={content.review}
              choices={content.choices}
              send={send}
              sendAfterPause={sendAfterPause}
              show={(line) => setShown({ line })}
            />
            {shown && <Preview text={content.review.text} shown={shown} />}
          </>
        )}
        {refused === undefined && !content && <Notice>Reading the files…</Notice>}
      </main>
    </div>
  );
}
