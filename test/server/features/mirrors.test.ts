/** Mirrored arrays in the editor: the text, the form, the list of failures, the side bar and the debugger. */
import { describe, expect, it } from 'vitest';
import { MarkupContent } from 'vscode-languageserver';
import { interventionsAt } from '../../../src/analysis/recovery/steps';
import { deleteElements } from '../../../src/checks/edits/delete-element';
import { declarationIndexOf } from '../../../src/debug/declarations';
import { completionsOf } from '../../../src/debug/repl';
import { sourceInRun } from '../../../src/presentation/diagram-source';
import { findElement } from '../../../src/presentation/side-bar/elements';
import { sideBarSections } from '../../../src/presentation/side-bar/sections';
import { rowsAt } from '../../../src/presentation/side-bar/tree';
import { endState } from '../../../src/run/state';
import { actionText } from '../../../src/server/features/side-bar/actions';
import { faultChoices } from '../../../src/server/features/simulation/faults';
import { forcedAction } from '../../../src/server/features/simulation/interventions';
import { completionAt } from '../../../src/server/lsp/completion/completion';
import { hoverAt } from '../../../src/server/lsp/hover';
import { renameAt } from '../../../src/server/lsp/rename';
import { present } from '../../../src/util/arrays';
import { runToEnd } from '../../../src/util/slices';
import { runOf } from '../../simulation/support';
import { clusterOf, designOf, editedDesign } from '../../support/design';
import { subjectOf, textAfter } from '../lsp/subject';
import { FormUser } from './properties/form-user';

const rooms = 'mirrored = [A, B]  arbiter = C';
const onNodes = 'mirrored = [A1, B1]';
const inOnePlace = 'site = A  mirrored = true  arbiter = none';

function design(mirror: string, action?: string): string {
  return String.raw`cluster Metro { version = "2022"  quorum { witness = Q } }
site A
site B
site C
server Judge
network LAN { subnet = "10.0.0.0/24" }
node A1 { site = A  memory = 64GB }
node B1 { site = B  memory = 64GB }
node A2 { site = A  memory = 64GB }
storage SAN { ${mirror} }
storage Other
disk Q { storage = SAN }
${action === undefined ? '' : `scenario S {\n  at 0s ${action}\n}\n`}`;
}

/** Returns the attributes of the storage, as they are written. */
function mirrorIn(text: string): string | undefined {
  return /storage SAN \{ ?(.*?) ?\}/.exec(text)?.[1];
}

/** Returns a design at the end of some actions. */
function stepAfter(mirror: string, actions: readonly string[]) {
  const cluster = clusterOf(design(mirror));
  const run = runOf(cluster, actions);
  const interventions = runToEnd(interventionsAt(cluster, run.input, run.events.at(-1)?.time_ms ?? 0));
  const performed = run.input.actions.map(({ phrase }) => phrase);
  return { cluster, run, state: endState(run), performed, interventions };
}

describe('the text', () => {
  it.each([
    [design('mirrored = ¦'), ['A', 'B', 'C', 'A1', 'B1', 'A2', 'true', 'false']],
    [design('mirrored = [A, ¦]'), ['B', 'C', 'A1', 'B1', 'A2']],
    [design('mirrored = true  arbiter = ¦'), ['Judge', 'A', 'B', 'C', 'none']],
    [design(rooms, 'fail array ¦'), ['SAN']],
    [design(rooms, 'repair array SAN in ¦'), ['A', 'B']],
    [design(onNodes, 'force failover of SAN to ¦'), ['A1', 'B1']],
  ])('is completed (%#)', (source, labels) => {
    const subject = subjectOf(source);
    expect(completionAt(subject, subject.cursor).items.map(({ label }) => label)).toEqual(labels);
  });

  it.each([
    ['mirrored = true', 'mirrored arrays in A and in B\n- arbiter not stated'],
    [`${onNodes}  arbiter = Judge`, 'mirrored arrays on A1 and on B1\n- arbiter on Judge'],
    [inOnePlace, 'mirrored arrays in one place\n- no arbiter'],
  ])('has a hover for %s', (mirror, facts) => {
    const subject = subjectOf(design(mirror).replace('storage SAN', 'storage S¦AN'));
    const contents = hoverAt(subject, subject.cursor)?.contents;
    expect(MarkupContent.is(contents) && contents.value).toContain(facts);
  });

  it.each([
    ['mirrored = ¦A, B', 'On', 'mirrored = [On, B]'],
    ['mirrored = true  arbiter = ¦Judge', 'Gate', 'mirrored = true  arbiter = Gate'],
    ['mirrored = true  arbiter = ¦Judge', 'None', 'None has a meaning of its own in arbiter. Use another name.'],
  ])('%s is renamed to %s', (mirror, name, expected) => {
    const subject = subjectOf(design(mirror));
    const renaming = renameAt(subject, subject.cursor, name);
    expect('refused' in renaming ? renaming.refused : mirrorIn(textAfter(subject, renaming.edits))).toBe(expected);
  });

  it('has the new name of a place in its actions', () => {
    const subject = subjectOf(design('mirrored = [A, ¦B]', 'fail array SAN in B\n  at 1m force failover of SAN to B'));
    const renaming = renameAt(subject, subject.cursor, 'West');
    expect('edits' in renaming && textAfter(subject, renaming.edits)).toMatch(/SAN in West\n.* SAN to West\n/);
  });
});

it.each([
  [rooms, 'site:B', 'B cannot be deleted: it is needed by SAN.'],
  [rooms, 'site:C', 'C cannot be deleted: it is needed by SAN.'],
  [onNodes, 'node:B1', 'B1 cannot be deleted: it is needed by SAN.'],
  ['mirrored = true', 'site:B', 'B cannot be deleted: it is needed by SAN.'],
  ['mirrored = true  arbiter = Judge', 'server:Judge', 'Judge cannot be deleted: it is needed by SAN.'],
  ['mirrored = true', 'node:B1', 'mirrored = [A, B]'],
  ['mirrored = true', 'node:A1', 'mirrored = [A, B]'],
  ['mirrored = true', 'node:A2', 'mirrored = true'],
  ['mirrored = true  arbiter = none', 'node:A2', 'mirrored = true  arbiter = none'],
  [
    'mirrored = true  arbiter = none',
    'node:B1',
    "B1 cannot be deleted: the nodes say where the arrays of SAN are. Name their places in 'mirrored', the preferred one first.",
  ],
])('with %s, deleting %s: %s', (mirror, element, expected) => {
  const before = designOf(design(mirror));
  const deletion = deleteElements(before, present(findElement(before.cluster, element)));
  const after = 'edits' in deletion ? editedDesign(before, deletion.edits).documents[0]?.text() : undefined;
  expect('refused' in deletion ? deletion.refused : mirrorIn(after ?? '')).toBe(expected);
});

describe('the form', () => {
  it.each([
    ['mirrored = true', ['Yes']],
    ['mirrored = yes', ['Yes']],
    ['mirrored = false', ['No']],
    ['mirrored = a, B', ['A', 'B']],
  ])('shows %s', async (mirror, labels) => {
    const user = (await FormUser.open(design(mirror))).select(['storage:SAN']);
    expect((await user.field('storage.mirrored'))?.items.map(({ label }) => label)).toEqual(labels);
  });

  it.each([
    ['mirrored = [A, B]', 'mirrored', 'A, B, true', 'mirrored = true'],
    ['mirrored = true', 'mirrored', 'true, B', 'mirrored = [B]'],
    ['mirrored = true', 'mirrored', 'no', 'mirrored = false'],
    ['mirrored = [B]', 'mirrored', 'B, A', 'mirrored = [B, A]'],
    ['mirrored = true  arbiter = "C"', 'arbiter', 'none', 'mirrored = true  arbiter = none'],
    ['mirrored = true  arbiter = none', 'arbiter', 'judge', 'mirrored = true  arbiter = Judge'],
  ])('with %s sets %s to %s', async (mirror, attribute, text, expected) => {
    const user = (await FormUser.open(design(mirror))).select(['storage:SAN']);
    expect((await user.set(`storage.${attribute}`, text)) ?? mirrorIn(user.text)).toBe(expected);
  });

  it.each([
    [rooms, 'array:SAN in B', 'Mirror'],
    ['kind = storage_spaces_direct', 'storage:SAN', 'Storage Spaces Direct'],
  ])('with %s opens the section with the repair time for %s', async (mirror, element, title) => {
    const { sections } = await (await FormUser.open(design(mirror))).select([element]).form();
    const section = sections.find(({ fields }) => fields.some(({ key }) => key === 'storage.repair_time'));
    expect(section).toMatchObject({ title, isOpen: true });
  });
});

describe('a simulation', () => {
  it.each([
    [rooms, [], ['fail array SAN in A', 'fail array SAN in B', 'fail site C']],
    [
      rooms,
      ['0s fail site C', '1m fail array SAN in A'],
      ['force failover of SAN to B', 'repair array SAN in A', 'fail array SAN in B', 'repair site C'],
    ],
    [onNodes, ['0s fail node B1'], ['fail array SAN in A1']],
    [onNodes, ['0s fail storage SAN'], ['repair array SAN in A1', 'repair array SAN in B1']],
    [inOnePlace, ['0s fail array SAN'], ['force array SAN second', 'repair array SAN', 'fail array SAN second']],
  ])('with %s offers after %j', (mirror, actions, expected) => {
    const step = stepAfter(mirror, actions);
    const offered = faultChoices(step.cluster, step).flatMap(({ action, group }) =>
      group === 'maintenance' ? [] : action,
    );
    expect(offered.filter((action) => /array|failover|^\w+ site C$/.test(action))).toEqual(expected);
  });

  it.each([
    [rooms, [], 'SAN in B', 'fail', 'fail array SAN in B'],
    [inOnePlace, [], 'SAN (second)', 'fail', 'fail array SAN second'],
    [rooms, ['0s fail site B'], 'SAN in B', 'repair', 'repair array SAN in B'],
    [onNodes, ['0s fail array SAN in B1'], 'SAN in B1', 'repair', 'repair array SAN in B1'],
    [onNodes, ['0s shutdown node B1'], 'SAN in B1', 'repair', 'start node B1'],
    [inOnePlace, ['0s fail array SAN'], 'SAN (second)', 'forceFailover', 'force array SAN second'],
    [inOnePlace, ['0s fail array SAN'], 'SAN (first)', 'forceFailover', undefined],
  ] as const)('with %s after %j, the menu of %s has %s', (mirror, actions, name, action, expected) => {
    const { cluster, performed, interventions } = stepAfter(mirror, actions);
    const element = `array:${name}`;
    const text =
      action === 'forceFailover'
        ? forcedAction(interventions, element, action)
        : actionText(cluster, { element, action }, performed);
    expect(text).toBe(expected);
  });

  it.each([
    [rooms, [], ['Array in A: ', 'Array in B: ']],
    [onNodes, ['0s fail node B1'], ['Array on A1: serves alone', 'Array on B1: down']],
    [inOnePlace, ['0s fail array SAN'], ['First array: down', 'Second array: may not serve alone']],
  ])('with %s after %j has arrays in the side bar', (mirror, actions, expected) => {
    const { cluster, run, state } = stepAfter(mirror, actions);
    const source = sourceInRun(cluster, [], run, { step: run.events.length, state });
    const rows = rowsAt(sideBarSections(source, new Map()), ['Storage', 'storage:SAN']);
    expect(rows.slice(0, 2).map(({ label, description }) => `${label}: ${description}`)).toEqual(expected);
  });

  it.each([
    ['fail array SAN in ', ['A', 'B']],
    ['force failover of ', ['SAN']],
    ['force failover of SAN to ', ['A', 'B']],
  ])('completes “%s” in the console', (line, expected) => {
    const cluster = clusterOf(design(rooms));
    const { items } = completionsOf(cluster, declarationIndexOf(cluster), line);
    expect(items.map(({ text }) => text)).toEqual(expected);
  });
});
