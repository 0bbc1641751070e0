/** The page *Update from Inventory*: the new, changed and missing virtual machines, each with a check box. */
import type { ComponentChildren, VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { FromUpdatePage, ToUpdatePage, UpdateChange, UpdateSection } from '../../src/protocol/update';
import type { DiskCommas } from '../../src/util/disk-commas';
import { formatCount, formatNumber } from '../../src/util/text';
import { Button, LinkButton } from '../shared/controls';
import { Fold } from '../shared/Fold';
import { usePageState, type PageHost } from '../shared/host';
import { Notice, VerdictLine } from '../shared/parts';
import { TargetFields } from './choices';
import { CommaChoice, CommaQuestion } from './Commas';
import './update.css';

type Message<T> = Extract<ToUpdatePage | FromUpdatePage, { readonly type: T }>;

interface UpdateState {
  readonly content?: Message<'preview'>;
  readonly verdict?: Message<'verdict'>['verdict'];
  readonly refused?: string;
  readonly asksForCommas?: boolean | undefined;
}

function reduce(state: UpdateState, message: ToUpdatePage | Message<'select'>): UpdateState {
  if (message.type === 'preview') return { content: message };
  if (message.type === 'refused') return { refused: message.message, asksForCommas: message.asksForCommas };
  if (message.type === 'verdict') return { ...state, verdict: message.verdict };
  return state.content ? { content: { ...state.content, selected: message.selected } } : state;
}

interface Section {
  readonly heading: string;
  readonly titles: readonly string[];
  readonly cellsOf: (change: UpdateChange) => readonly ComponentChildren[];
}

const warning = (note: string): VNode => <span class="caution">{note}</span>;

const sections: Readonly<Record<UpdateSection, Section>> = {
  new: {
    heading: 'New',
    titles: ['Size', 'Goes to'],
    cellsOf: ({ inList, note, isPreselected }) => [inList, isPreselected ? note : warning(note)],
  },
  changed: {
    heading: 'Changed',
    titles: ['Setting', 'In the design', 'In the inventory'],
    cellsOf: ({ setting, inDesign, inList, action, note, isPreselected }) =>
      action
        ? [setting, '', isPreselected ? action : warning(action)]
        : [setting, inDesign || '–', [`${inList || '–'} `, warning(note)]],
  },
  missing: {
    heading: 'Not in the inventory: select to remove',
    titles: ['Applications'],
    cellsOf: ({ note }) => [warning(note)],
  },
  own: {
    heading: 'Your edits: select to undo',
    titles: ['Setting', 'In the design', 'In the inventory'],
    cellsOf: ({ setting, inDesign, inList, note }) => [setting || note, inDesign || '–', inList || '–'],
  },
  problem: {
    heading: 'Cannot be applied',
    titles: ['In the inventory', 'Why'],
    cellsOf: ({ setting, inList, action, problem }) => [
      action ?? (`${setting} ${inList}`.trim() || 'missing'),
      problem,
    ],
  },
};

/** More rows are shown on request, because thousands make the page slow. */
const firstRows = 100;

interface TableProps {
  readonly section: Section;
  readonly changes: readonly UpdateChange[];
  readonly selected: ReadonlySet<string>;
  readonly select: (changes: readonly UpdateChange[], isSelected: boolean) => void;
}

function ChangeTable({ section: { heading, titles, cellsOf }, changes, selected, select }: TableProps): VNode {
  const [showsAll, setShowsAll] = useState(false);
  const box = (own: readonly UpdateChange[], label: string): VNode | false => {
    const count = own.filter(({ id }) => selected.has(id)).length;
    return (
      own[0]?.problem === undefined && (
        <td class="box">
          <input
            type="checkbox"
            aria-label={label}
            checked={count === own.length}
            indeterminate={count > 0 && count < own.length}
            onChange={() => select(own, count < own.length)}
          />
        </td>
      )
    );
  };
  return (
    <section>
      <h3>{heading}</h3>
      <table>
        <thead>
          <tr>
            {box(changes, `All: ${heading}`)}
            {['Name', ...titles].map((title) => (
              <th key={title}>{title}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {(showsAll ? changes : changes.slice(0, firstRows)).map((change, index) => (
            <tr key={change.id}>
              {box([change], [change.name, change.setting, change.action ?? change.inList].join(' ').trim())}
              <th scope="row">
                <span class={changes[index - 1]?.name === change.name ? 'unseen' : undefined}>{change.name}</span>
              </th>
              {cellsOf(change).map((cell, column) => (
                <td key={column}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {!showsAll && changes.length > firstRows && (
        <LinkButton onClick={() => setShowsAll(true)}>{`Show All ${formatNumber(changes.length)}`}</LinkButton>
      )}
    </section>
  );
}

function Afterwards({ verdict }: Pick<UpdateState, 'verdict'>): VNode {
  if (!verdict) return <p class="quiet">Simulating failures…</p>;
  return (
    <VerdictLine
      verdict={
        'refused' in verdict
          ? { state: 'failed', title: 'This selection cannot be applied', detail: verdict.refused }
          : verdict
      }
    />
  );
}

export function UpdatePage({ host }: { readonly host: PageHost<ToUpdatePage, FromUpdatePage> }): VNode {
  const [{ content, verdict, refused, asksForCommas }, dispatch] = usePageState<
    UpdateState,
    ToUpdatePage | Message<'select'>
  >(host, reduce, {});
  const otherFiles = <LinkButton onClick={() => host.send({ type: 'files' })}>Other Files…</LinkButton>;
  const chooseCommas = (diskCommas: DiskCommas): void => host.send({ type: 'columns', columns: { diskCommas } });
  if (refused !== undefined && asksForCommas)
    return (
      <div class="panel update">
        <main>
          <CommaQuestion doubt={refused} choose={chooseCommas} />
        </main>
      </div>
    );
  if (!content)
    return (
      <Notice>
        {refused === undefined ? (
          'Comparing…'
        ) : (
          <p>
            Nothing was changed. {refused} {otherFiles}
          </p>
        )}
      </Notice>
    );
  const { preview, cluster, clusters, columns, earlier, applied } = content;
  const selected = new Set(content.selected);
  const select: TableProps['select'] = (changes, isSelected) => {
    for (const { id } of changes) selected[isSelected ? 'add' : 'delete'](id);
    const message = { type: 'select', selected: [...selected] } as const;
    dispatch(message);
    host.send(message);
  };
  return (
    <div class="panel update">
      <main tabIndex={0}>
        <div class="sheet">
          <h1>{preview.headline}</h1>
          <p class="quiet">
            {preview.sentence} {otherFiles}
          </p>
          {earlier !== undefined && (earlier !== '' || preview.mayUndoEdits) && (
            <p>
              {earlier === ''
                ? 'If you have edited VMs in the design, the selected changes can undo that. To keep your edits: '
                : `Your edits since ${earlier} are kept. `}
              <LinkButton onClick={() => host.send({ type: 'earlier' })}>Choose the Earlier Inventory…</LinkButton>
            </p>
          )}
          {clusters.length > 1 && (
            <label class="number">
              <span>Cluster in the files</span>
              <select
                value={cluster}
                onChange={({ currentTarget }) => host.send({ type: 'cluster', name: currentTarget.value })}
              >
                {clusters.map((name) => (
                  <option key={name}>{name}</option>
                ))}
              </select>
            </label>
          )}
          {columns && (
            <TargetFields
              key={JSON.stringify(columns)}
              review={columns}
              choose={(chosen) => host.send({ type: 'columns', columns: chosen })}
            />
          )}
          {content.diskCommas && <CommaChoice chosen={content.diskCommas} choose={chooseCommas} />}
          {preview.gaps.length > 0 && (
            <section>
              <h3>Not compared</h3>
              {preview.gaps.map((gap) => (
                <p key={gap}>{gap}</p>
              ))}
            </section>
          )}
          {preview.notes.map((note) => (
            <p key={note}>{note}</p>
          ))}
          {Object.entries(sections).map(([key, section]) => {
            const changes = preview.changes.filter((change) => change.section === key);
            return changes.length > 0 && <ChangeTable key={key} {...{ section, changes, selected, select }} />;
          })}
          {preview.assumptions.length > 0 && (
            <Fold title="Assumed" count={formatNumber(preview.assumptions.length)}>
              {preview.assumptions.map((text) => (
                <p key={text} class="quiet">
                  {text}
                </p>
              ))}
            </Fold>
          )}
        </div>
      </main>
      <footer>
        {applied > 0 && (
          <p role="status">
            {`Applied ${formatCount(applied, 'change')}. `}
            <LinkButton onClick={() => host.send({ type: 'undo' })}>Undo</LinkButton>
          </p>
        )}
        {selected.size > 0 && <Afterwards {...(verdict && { verdict })} />}
        <Button
          primary
          disabled={selected.size === 0 || (verdict !== undefined && 'refused' in verdict)}
          onClick={() => host.send({ type: 'apply' })}
        >
          {selected.size > 0 ? `Apply ${formatCount(selected.size, 'Change')}` : 'Apply'}
        </Button>
      </footer>
    </div>
  );
}
