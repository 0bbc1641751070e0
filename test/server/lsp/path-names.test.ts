import { describe, expect, it } from 'vitest';
import { deleteElements } from '../../../src/checks/edits/delete-element';
import { definitionAt, referencesAt } from '../../../src/server/lsp/navigation';
import { renameAt } from '../../../src/server/lsp/rename';
import { blocksIn } from '../../../src/model/bind/element';
import { FormUser } from '../features/properties/form-user';
import { subjectOf, textAfter } from './subject';

const witness = (path: string): string => `cluster C { quorum { witness = "${path}" } }`;
const user = (path: string): string => `group U { virtual_machine U { vhd "${path}" } }`;

function renamed(source: string, name: string): string {
  const subject = subjectOf(source);
  const renaming = renameAt(subject, subject.cursor, name);
  return 'refused' in renaming ? renaming.refused : textAfter(subject, renaming.edits);
}

describe('renaming', () => {
  // FS becomes NEW wherever it is written in capitals.
  it.each([
    ['a server', `server FS¦\n${witness('\\\\FS\\W')}`],
    ['a node', `node FS¦\n${user('\\\\FS\\VMs\\fs\\u.vhdx')}`],
    ['a role with its virtual machine', `group FS¦ { virtual_machine FS }\n${witness('\\\\FS\\W')}`],
    ['a network name', `group G { network_name FS¦ }\n${user('\\\\FS\\VMs\\u.vhdx')}`],
    ['its computer name', `group G { network_name FS¦ { computer_name = "FS" } }\n${witness('\\\\FS\\W')}`],
    ['a scale-out role', `group FS¦ { file_server S { scale_out = true } }\n${witness('\\\\FS\\W')}`],
    ['a share', `group G { network_name N  file_share FS¦ }\n${user('\\\\N\\FS\\fs\\u.vhdx')}`],
    ['a storage and its server', `storage FS¦ { kind = smb }\nserver FS\n${witness('\\\\FS\\W')}`],
    ['a declared share', `server FS¦\ndisk D { volume "\\\\FS\\VMs" }\n${user('\\\\FS\\VMs\\u.vhdx')}`],
    ['a path with a domain', `server FS¦\n${witness('\\\\FS.example.com\\W')}`],
    ['a path with slashes', `server FS¦\n${user('//FS/VMs/u.vhdx')}`],
    ['a path in the defaults', 'server FS¦\ndefaults { virtual_machine { iso = "\\\\FS\\ISO\\a.iso" } }'],
    ['a command line', 'server FS¦\ngroup G { generic_application A { command_line = """\\\\FS\\B\\a.exe"" /x" } }'],
    ['the witness of a guest cluster', 'server FS¦\nguest_cluster G { quorum { witness = "\\\\FS\\W" } }'],
    ['a name in a path', `server FS\n${witness('\\\\F¦S\\W')}`],
  ])('changes the paths for %s', (_, source) => {
    expect(renamed(source, 'NEW')).toBe(source.replace('¦', '').replaceAll('FS', 'NEW'));
  });

  it.each([
    ['a role that does not serve the name', `group FS¦\nserver FS\n${witness('\\\\FS\\W')}`],
    ['a SAN', `storage FS¦\n${witness('\\\\FS\\W')}`],
    ['a server with a longer name', `server FS¦\n${witness('\\\\FS2\\FS')}`],
    [
      'a name with another computer name',
      `group G { network_name FS¦ { computer_name = "X" } }\n${witness('\\\\X\\W')}`,
    ],
  ])('changes no path for %s', (_, source) => {
    expect(renamed(source, 'NEW')).toBe(source.replace('FS¦', 'NEW'));
  });

  it.each([
    ['a/b', `server FS¦\n${witness('\\\\FS\\W')}`, 'This name is used in a path, so it cannot contain /.'],
    ['V', `server FS¦\nvirtual_machine V\n${witness('\\\\FS\\W')}`, 'A virtual machine is also named V, so'],
    ['FS', `server FS\nvirtual_machine V¦\n${witness('\\\\FS\\W')}`, 'A server is also named FS, so'],
    ['X', `group G { network_name N { computer_name = "FS" } }\n${witness('\\\\F¦S\\W')}`, 'FS is a setting of N.'],
  ])('refuses the name %s', (name, source, expected) => {
    expect(renamed(source, name)).toContain(expected);
  });

  it('lets a server take the name of a computer that is only in a path', () => {
    expect(renamed(`server S¦\n${witness('\\\\FS\\W')}`, 'FS')).toBe(`server FS\n${witness('\\\\FS\\W')}`);
  });

  it.each([
    ['X', 'computer_name = "X"', 'X'],
    ['', '', 'N'],
  ])("follows the computer name '%s' in a form", async (typed, attribute, server) => {
    const design = `group G { network_name N { computer_name = "FS" } }\n${witness('\\\\FS\\W')}`;
    const form = (await FormUser.open(design)).select(['resource:N']);
    await form.set('network_name.computer_name', typed);
    expect(form.text).toContain(attribute);
    expect(form.text).toContain(witness(`\\\\${server}\\W`));
  });

  it.each([
    ['N', 'network_name.computer_name', 'FS', 'A server is also named FS'],
    ['A', 'ip_address.address', '', 'A path contains this address'],
  ])('refuses in the form of %s', async (name, field, typed, expected) => {
    const role = 'group G { network_name N  ip_address A { address = "10.0.0.5" } }';
    const design = `server FS\n${role}\n${witness('\\\\FS\\W')}\n${user('\\\\10.0.0.5\\VMs\\u.vhdx')}`;
    const form = (await FormUser.open(design)).select([`resource:${name}`]);
    expect(await form.set(field, typed)).toContain(expected);
  });
});

describe('navigation', () => {
  it.each([
    `server ‹FS¦›\n${witness('\\\\‹fs.example.com›\\W')}\n${user('\\\\‹FS›\\FS\\u.vhdx')}`,
    `group G { network_name ‹N¦› { computer_name = "FS" } }\n${witness('\\\\‹FS›\\W')}`,
    `node ‹FS›\n${user('\\\\‹F¦S›\\VMs\\u.vhdx')}`,
  ])('finds the references in %s', (source) => {
    const subject = subjectOf(source);
    expect(referencesAt(subject, subject.cursor, true).map(({ range }) => range)).toEqual(subject.ranges);
  });

  it('goes from a path to its computer', () => {
    const subject = subjectOf(`server ‹FS›\n${witness('\\\\F¦S\\W')}`);
    expect(definitionAt(subject, subject.cursor).map((link) => link.targetSelectionRange)).toEqual(subject.ranges);
  });
});

describe('deleting', () => {
  // The innermost block of the first line is deleted.
  it.each([
    [`server FS\n${witness('\\\\FS\\W')}`, 'FS', 'the witness'],
    ['server FS\ndisk D { volume "\\\\FS\\VMs" }', 'FS', 'D'],
    ['server FS\ndefaults { virtual_machine { iso = "\\\\FS\\ISO\\a.iso" } }', 'FS', 'the defaults'],
    [`group G { network_name N { computer_name = "FS" } }\n${user('\\\\FS\\VMs\\u.vhdx')}`, 'N', 'U'],
    [`group G { network_name N  file_share VMs }\n${user('\\\\N\\VMs\\u.vhdx')}`, 'VMs', 'U'],
  ])('refuses in %s', (source, name, neededBy) => {
    const { design } = subjectOf(source);
    const elements = design.bound
      .slice(0, 1)
      .flatMap(({ declaration }) =>
        declaration.blocks.map((block) => ({ declaration, block: blocksIn(block).at(-1) ?? block })),
      );
    expect(deleteElements(design, elements)).toEqual({
      refused: `${name} cannot be deleted: it is needed by ${neededBy}.`,
    });
  });
});
