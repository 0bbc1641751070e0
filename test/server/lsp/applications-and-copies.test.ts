import { expect, it } from 'vitest';
import { completionAt } from '../../../src/server/lsp/completion/completion';
import { hoverAt } from '../../../src/server/lsp/hover';
import { renameAt } from '../../../src/server/lsp/rename';
import { allProtected, shop } from '../../checks/shop';
import { subjectOf } from './subject';

it.each([
  ['application A { needs = DB and ¦ }', ['NAS', 'WEB1', 'WEB2']],
  [
    'group Jobs { network_name Name  generic_service Queue }\napplication A { needs = DB and ¦ }',
    ['Jobs', 'NAS', 'Queue', 'WEB1', 'WEB2'],
  ],
  ['application A { needs = DB ¦ }', ['and', 'assumed', 'description', 'or', 'tier']],
  ['tier Gold { rto = 1h }\napplication A { tier = ¦ }', ['Gold']],
  ['replication R { interval = ¦ }', ['15m', '30s', '5m']],
  ['backup B\nreplication R\ngroup G { protected_by = [¦] }', ['B', 'R']],
  ['scenario S {\n  expect no ¦\n}', ['data', 'outage']],
])('completes %s', (text, labels) => {
  const subject = subjectOf(shop(text));
  expect(
    completionAt(subject, subject.cursor)
      .items.map(({ label }) => label)
      .sort(),
  ).toEqual(labels);
});

it.each([
  ['application ¦A { needs = WEB1 and DB }', 'needs WEB1 and DB'],
  ['tier ¦Gold { rto = 15m  disaster_rto = 4h }', 'in a disaster RTO 4 h, RPO 0 s'],
  ['replication ¦R { destination = NAS }', 'to NAS every 5 min'],
  [`${allProtected}backup Copy { destination = NAS }\napplication A { needs = ¦DB }`, 'protected by Copy'],
])('explains %s', (text, words) => {
  const subject = subjectOf(shop(text));
  expect(JSON.stringify(hoverAt(subject, subject.cursor)?.contents)).toContain(words);
});

it.each([
  ['Mail Queue', { edits: [{ newText: '"Mail Queue"' }, { newText: '"Mail Queue"' }] }],
  ['Jobs', { refused: expect.stringContaining('would then refer to another element') as unknown }],
])('renames a resource that an application needs to %s', (name, expected) => {
  const subject = subjectOf(shop('group Jobs { generic_service ¦Queue }\napplication A { needs = Queue }'));
  expect(renameAt(subject, subject.cursor, name)).toMatchObject(expected);
});
