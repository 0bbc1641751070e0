import { describe, expect, it } from 'vitest';
import { checkDesign } from '../../../../src/checks/check';
import { fourMachines, TableUser } from './table-user';

/** The rows are DB, WEB10, WEB9 and LAB. The two in the middle are the role Web. */
function typed(applications: string, rows: readonly number[], text: string): TableUser {
  const user = new TableUser([`${fourMachines}${applications}\n`], { application: true });
  for (const [index, row] of rows.entries()) user.select(row, 'application', index > 0 ? 'toggle' : undefined);
  return user.type(text).settle();
}

const shop = (needs: string): string => `application Shop { needs = ${needs} }`;

describe('the column Application', () => {
  it.each([
    [shop('WEB9 or WEB10'), [0], 'shop', shop('(WEB9 or WEB10) and DB')],
    [shop('(WEB9) or (WEB10)'), [0], 'Shop', shop('((WEB9) or (WEB10)) and DB')],
    [shop('DB and (WEB9 or WEB10)'), [3], 'Shop', shop('DB and (WEB9 or WEB10) and LAB')],
    [shop('DB and (WEB9 or WEB10 or LAB)'), [1], '', shop('DB and (WEB9 or LAB)')],
    [shop('DB and (WEB9 or WEB10)'), [0, 1, 2], 'SHOP', shop('DB and (WEB9 or WEB10)')],
    [shop('DB and Web'), [1, 2], 'n/a', shop('DB')],
    [shop('Web'), [1], 'Shop; Wiki', `${shop('Web')}\napplication Wiki { needs = WEB10 }`],
    [shop('DB'), [0], 'Store', 'application Store { needs = DB }'],
    ['application "A, B" { needs = DB }', [3], 'a, b', 'application "A, B" { needs = DB and LAB }'],
    [
      `${shop('DB')}\napplication All { needs = Shop }`,
      [3],
      'All, Shop',
      `${shop('DB and LAB')}\napplication All { needs = Shop and LAB }`,
    ],
    [
      `${shop('DB and LAB')}\napplication All { needs = Shop }`,
      [3],
      'All',
      `${shop('DB')}\napplication All { needs = Shop and LAB }`,
    ],
    [
      `${shop('DB and LAB')}\napplication All { needs = Shop }`,
      [3],
      '',
      `${shop('DB')}\napplication All { needs = Shop }`,
    ],
  ])('%s: rows %j get %j', (before, rows, text, after) => {
    const user = typed(before, rows, text);
    expect([user.state.notice, user.texts[0]?.slice(fourMachines.length).trim()]).toEqual([undefined, after]);
    expect(checkDesign(user.design).filter(({ severity }) => severity === 'error')).toEqual([]);
  });

  it('declares the first application', () => {
    expect(typed('', [0, 2], 'Web Shop').column('application')).toEqual(['Web Shop', '', 'Web Shop', '']);
  });

  it.each([
    [shop('DB and Web'), 1, '', 'Shop needs WEB10 through Web'],
    [`${shop('DB')}\napplication All { needs = Shop }`, 0, 'Shop', 'All needs DB through Shop'],
    [`tier Gold { rto = 1h }\n${shop('DB  tier = Gold')}`, 0, 'Store', 'Shop would need nothing'],
    [`${shop('DB')}\napplication All { needs = Shop and LAB }`, 0, '', 'Shop would need nothing'],
    [shop('DB and'), 3, 'Shop', 'syntax error'],
  ])('%s: row %i does not get %j', (before, row, text, message) => {
    const user = typed(before, [row], text);
    expect(user.state.notice).toContain(message);
    expect(user.texts).toEqual([`${fourMachines}${before}\n`]);
  });
});
