import { describe, expect, it } from 'vitest';
import { MarkupContent } from 'vscode-languageserver';
import { format } from '../../../src/language/format/format';
import { completionAt } from '../../../src/server/lsp/completion/completion';
import { hoverAt } from '../../../src/server/lsp/hover';
import { renameAt } from '../../../src/server/lsp/rename';
import { documentOf } from '../../support/design';
import { cabledDesign, edited, replicatedDesign } from '../../support/infrastructure';
import { subjectOf } from './subject';

const action = (text: string): string => `scenario S {\n  at 0s ${text}\n}\n`;
const withNic5 = cabledDesign('adapter NIC5 { switch = LAN1  networks = [LAN] }');
const miscabled = cabledDesign('adapter NIC2 { switch = LAN1 }');

describe('completion proposes', () => {
  it.each([
    ['switches', cabledDesign('adapter NIC2 { switch = ¦ }'), ['LAN1', 'LAN2', 'SAN1', 'SAN2']],
    [
      'other switches as uplinks',
      edited(cabledDesign(), ['switch LAN1\n', 'switch LAN1 { uplinks = [¦] }\n']),
      ['LAN2', 'SAN1', 'SAN2'],
    ],
    ['adapters to override, each once', cabledDesign('adapter ¦'), ['NIC1', 'NIC2', 'NIC3', 'NIC4']],
    ['servers and virtual machines as domain controllers', edited(cabledDesign(), ['[DC1]', '[¦]']), ['DC1', 'APP']],
    ['the other storage for a replica', edited(replicatedDesign, ['replica SouthSAN', 'replica ¦']), ['SouthSAN']],
    ['nodes without a replica', edited(replicatedDesign, ['replica N1', 'replica N1\n    replica ¦']), ['S2']],
    ['the nodes that have an adapter', withNic5 + action('fail adapter NIC5 on node ¦'), ['H3']],
    ['what has replicas', replicatedDesign + action('force failover of ¦'), ['CSV1', 'Sales-AG']],
    [
      'the replicas of an availability group',
      replicatedDesign + action('force failover of Sales-AG to ¦'),
      ['N1', 'S1'],
    ],
    ['servers in an action', cabledDesign() + action('restart server ¦'), ['DC1']],
  ])('%s', (_, source, labels) => {
    const subject = subjectOf(source);
    expect(completionAt(subject, subject.cursor).items.map(({ label }) => label)).toEqual(labels);
  });
});

describe('a hover shows', () => {
  it.each([
    [
      'where an adapter is cabled on each node',
      edited(miscabled, ['H3 { adapter NIC2', 'H3 { adapter NI¦C2']),
      'H1 and H2: LAN and Heartbeat, to switch LAN2\n- H3: LAN and Heartbeat, to switch LAN1',
    ],
    [
      'the adapters that a node inherits',
      edited(miscabled, ['node H1', 'node H¦1']),
      'NIC2: LAN and Heartbeat, to switch LAN2',
    ],
    [
      'what a switch carries',
      edited(miscabled, ['switch LAN2\n', 'switch LA¦N2\n']),
      '2 adapters\n- carries LAN and Heartbeat',
    ],
    [
      'that a server is a domain controller',
      edited(miscabled, ['[DC1]', '[D¦C1]']),
      'domain controller\n- on switch LAN1',
    ],
    [
      'the replicas of an availability group',
      edited(replicatedDesign, ['Sales-AG', 'Sal¦es-AG']),
      'replica on S1: synchronous, automatic failover',
    ],
  ])('%s', (_, source, text) => {
    const subject = subjectOf(source);
    const contents = hoverAt(subject, subject.cursor)?.contents;
    expect(MarkupContent.is(contents) ? contents.value : '').toContain(text);
  });
});

describe('renaming changes every occurrence of', () => {
  const cabled =
    miscabled + action('fail adapter NIC2 on node H1\n  at 1s restart switch LAN1\n  at 2s fail server DC1');
  const replicated =
    replicatedDesign + action('force failover of CSV1 to SouthSAN\n  at 1s force failover of Sales-AG to S1');
  it.each([
    ['NIC2', cabled],
    ['LAN1', cabled],
    ['DC1', cabled],
    ['SouthSAN', replicated],
    ['S1', replicated],
    ['Sales-AG', replicated],
  ])('%s, from each of them', (name, text) => {
    const offsets = [...text.matchAll(new RegExp(name, 'g'))].map(({ index }) => index);
    const subject = subjectOf(text);
    for (const offset of offsets) {
      const result = renameAt(subject, subject.document.positionAt(offset + 1), 'Other');
      const changed = 'edits' in result ? result.edits.map(({ range }) => subject.document.offsetAt(range.start)) : [];
      expect(changed.sort((a, b) => a - b)).toEqual(offsets);
    }
  });
});

it('formats blocks without a body and adapters on one line without changing them', () => {
  const text = 'switch A\nswitch B\nnode N {\n  memory = 1GB\n  adapter NIC1 { switch = A  networks = [LAN] }\n}\n';
  expect(format(documentOf(text))).toBe(text);
});
