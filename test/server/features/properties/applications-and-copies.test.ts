import { readTyped } from '../../../../src/checks/edits/properties/typed-values';
import { blocks } from '../../../../src/language/schema/schema';
import { describe, expect, it } from 'vitest';
import { deleteElements } from '../../../../src/checks/edits/delete-element';
import { findElement } from '../../../../src/presentation/side-bar/elements';
import { present } from '../../../../src/util/arrays';
import { allProtected, shop } from '../../../checks/shop';
import { errorsOf } from '../../../checks/support';
import { clusterOf, designOf, editedDesign } from '../../../support/design';
import { fieldsOf, FormUser } from './form-user';

const copy = 'backup Copy { destination = NAS }\n';
const withCopy = shop(allProtected + copy);

// prettier-ignore
it.each<[kind: string, selected: string[], texts: Record<string, string>, design: string, expected: string[]]>([
  ['application', ['resource:WEB1', 'resource:DB'], { name: 'DB' }, shop(''), ['application DB {\n  needs = WEB1 and DB\n}']],
  ['application', ['group:Jobs'], {}, shop('group Jobs { generic_service Queue }'), ['needs = Queue']],
  ['application', ['group:Jobs'], {}, shop('group Jobs { generic_service Queue  generic_service Mailer }'), ['needs = Jobs']],
  ['application', ['resource:Mailer'], {}, shop('group Jobs { generic_service Queue  generic_service Mailer }'), ['needs = Mailer']],
  ['tier', [], { 'new.holders': 'DB' }, shop(''), ['group DB { tier = Tier1']],
  ['replication', [], { 'new.site': 'Branch', 'new.memory': '96' }, shop(''), ['\nsite Branch', 'server Standby {\n  site   = Branch\n  memory = 96GB\n}', 'group { protected_by = [Replication1] }']],
  ['backup', [], { 'new.destination': 'NAS', 'new.restore_speed': '200 MB/s' }, withCopy, ['restore_speed = 1600Mbps', 'group { protected_by = [Copy, Backup1] }']],
  ['backup', ['application:A'], {}, `${withCopy}application A { needs = DB }`, ['group DB { protected_by = [Copy, Backup1]', allProtected]],
])('adds a new %s for %j', async (kind, selected, texts, design, expected) => {
  const user = (await FormUser.open(design)).select(selected).startNew(kind);
  for (const [field, text] of Object.entries(texts)) expect(await user.set(field, text)).toBeUndefined();
  expect(await user.change({ type: 'submit' })).toBeUndefined();
  for (const part of expected) expect(user.text).toContain(part);
  expect(errorsOf(user.text)).toEqual([]);
});

describe('the form', () => {
  it.each([
    ['(WEB1 or WEB2) and DB', ['WEB1,WEB2', 'DB']],
    ['WEB1 or WEB2', ['WEB1,WEB2']],
    ['(WEB1 and DB) or WEB2', undefined],
  ])('shows the needs %s in the rows %j', async (needs, rows) => {
    const user = (await FormUser.open(shop(`application A { needs = ${needs} }`))).select(['application:A']);
    const field = await user.field('application.needs');
    expect(field?.alternatives?.map((row) => row.map(({ label }) => label).join())).toEqual(rows);
    expect(field?.value).toBe(needs);
  });

  it.each([
    ['', ['group.tier', 'group.protected_by']],
    ['protected_by = []', ['virtual_machine.protected_by', 'group.tier']],
  ])('of a role whose virtual machine states "%s" has %j', async (machine, keys) => {
    const form = await (await FormUser.open(shop('', '', machine))).select(['resource:DB']).form();
    expect(fieldsOf(form).flatMap(({ key }) => (/tier|protected_by/.test(key) ? key : []))).toEqual(keys);
  });

  it.each([
    ['resource:DB', 'group.protected_by', '', 'group DB { protected_by = []'],
    ['resource:DB', 'name', 'SQL', 'application DB { needs = SQL }'],
    ['application:DB', 'name', 'ERP', 'application ERP { needs = DB }'],
    ['backup:Copy', 'name', 'Nightly', 'protected_by = [Nightly]'],
    ['server:NAS', 'name', 'Vault', 'destination = Vault'],
  ])('of %s sets %s to "%s"', async (id, field, text, expected) => {
    const user = (await FormUser.open(`${withCopy}application DB { needs = DB }`)).select([id]);
    expect(await user.set(field, text)).toBeUndefined();
    expect(user.text).toContain(expected);
  });
});

it.each([
  ['group:WEB2', '{ needs = WEB1 and DB }', shop('application A { needs = (WEB1 or WEB2) and DB }')],
  ['group:DB', 'it is needed by A', shop('application A { needs = DB }')],
  ['server:NAS', 'it is needed by Copy', withCopy],
  ['tier:Gold', '{ needs = DB }', shop('application A { needs = DB  tier = Gold }\ntier Gold { rto = 1h }')],
  ['backup:Copy', 'defaults { group { } }', withCopy],
  [
    'backup:Own',
    'DB { protected_by = []',
    shop(`${allProtected}${copy}backup Own { destination = NAS }`, 'protected_by = [Own]'),
  ],
])('deleting %s gives %s', (id, expected, text) => {
  const design = designOf(text);
  const edit = deleteElements(design, present(findElement(design.cluster, id)));
  expect('refused' in edit ? edit.refused : editedDesign(design, edit.edits).documents[0]?.text()).toContain(expected);
});

it.each([
  ['backup', blocks.backup.attributes.interval, '1M', undefined],
  ['backup', blocks.backup.attributes.restore_speed, '1 GBps', '8Gbps'],
  ['network', blocks.network.attributes.speed, '1 GBps', '1Gbps'],
])('a field of a %s reads an ambiguous unit (%#)', (keyword, schema, text, written) => {
  const value = readTyped(text, schema, { cluster: clusterOf('cluster C'), keyword, candidates: [] });
  expect('written' in value ? value.written : undefined).toBe(written);
});
