import { describe, expect, it } from 'vitest';
import { FormUser } from './form-user';

const design = `cluster C
node N { memory = 8GB }
group A { file_share S { path = "S:\\A" } }
group B { file_share S { path = "S:\\B" }  resource X  resource R { depends_on = S } }
`;

describe('the form of a share whose name another role has', () => {
  it('shows the share of its own role, under the name that clients use', async () => {
    const user = (await FormUser.open(design)).select(['resource:B\\S']);
    expect(await user.field('name')).toMatchObject({ value: 'S' });
    expect(await user.field('file_share.path')).toMatchObject({ value: 'S:\\B' });
  });

  it('stays open when the share gets a name of its own, and the old one again', async () => {
    const user = (await FormUser.open(design)).select(['resource:B\\S']);
    await user.set('name', 'T');
    expect(user.text).toBe(design.replace('S { path = "S:\\B"', 'T { path = "S:\\B"').replace('on = S', 'on = T'));
    await user.set('name', 'S');
    expect(user.text).toBe(design);
    expect(await user.field('file_share.path')).toMatchObject({ value: 'S:\\B' });
  });

  it('lets a resource of the role depend on it by its short name', async () => {
    const user = (await FormUser.open(design)).select(['resource:R']);
    expect(await user.set('resource.depends_on', 'S and X')).toBeUndefined();
    expect(user.text).toBe(design.replace('on = S', 'on = S and X'));
  });
});
