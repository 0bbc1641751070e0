import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { checkDesign } from '../../../src/checks/check';
import { duplicateElements } from '../../../src/checks/edits/duplicate-element';
import { withCopyFixes } from '../../../src/checks/edits/pasted-roles';
import { createDocument } from '../../../src/language/document';
import type { Design } from '../../../src/model/design';
import { designOf, editedDesign } from '../../support/design';
import { startClient } from '../client';
import { uri } from './subject';

const head = `cluster C { version = "2022" }
network LAN { subnet = "10.0.0.0/24" }
node A { memory = 32GB }
storage SAN
disk CSV1 { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V1" }
disk LUN1 { storage = SAN  volume "F:" }
`;

function machineRole(role: string, machine: string, folder: string): string {
  return `group ${role} { # web\n  owner = A\n  virtual_machine ${machine} { memory = 4GB  vhd "C:\\ClusterStorage\\V1\\${folder}\\os.vhdx" }\n}\n`;
}

function fileRole(name: string, disk: string, drive: string, address: number, share: string): string {
  return `group ${name} {
  physical_disk ${disk}
  ip_address ${name}-IP { address = "10.0.0.${address}" }
  network_name ${name}-Name { computer_name = "${name}"  depends_on = ${name}-IP }
  file_share ${share} { path = "${drive}\\Data"  depends_on = ${disk} and ${name}-Name }
  generic_service ${name}-Index { service_name = "index"  depends_on = ${share} }
}\n`;
}

/** Selects all of a text, and returns the result of each fix *Rename the copy* that the editor offers. */
async function renamedCopies(text: string): Promise<readonly string[]> {
  const client = await startClient();
  const document = createDocument(uri, text);
  client.open(uri, text);
  const all = { start: document.positionAt(0), end: document.positionAt(text.length) };
  const actions = (await client.codeActions(uri, all, ['quickfix'])).filter(({ title }) => title === 'Rename the copy');
  return actions.map((action) =>
    ('edit' in action ? (action.edit.documentChanges ?? []) : [])
      .flatMap((change) => ('edits' in change ? change.edits : []))
      .filter((edit) => 'newText' in edit)
      .sort((left, right) => document.offsetAt(right.range.start) - document.offsetAt(left.range.start))
      .reduce((changed, { range, newText }) => changed.change(range, newText), document)
      .text(),
  );
}

describe('Rename the copy', () => {
  const web = machineRole('WEB1', 'WEB1', 'WEB1');

  it.each([
    ['its names and a folder', web, machineRole('WEB2', 'WEB2', 'WEB2')],
    ['a name, and keeps what the user has changed', machineRole('WEB1', 'Shop', 'X'), machineRole('WEB2', 'Shop', 'X')],
    [
      'a folder, if only the names are the same',
      machineRole('web1', 'WEB1', 'WEB1'),
      machineRole('web2', 'web2', 'web2'),
    ],
  ])('gives a pasted role %s', async (_, pasted, expected) => {
    expect(await renamedCopies(head + web + pasted)).toEqual([head + web + expected]);
  });

  it('changes nothing in an original that is in the same declaration', async () => {
    const [original, copy] = ['FS1', 'FS2'].map(
      (name) => `group ${name} { resource ${name}-A  resource ${name}-B { depends_on = ${name}-A } }`,
    );
    expect(await renamedCopies(`${head}${original} ${original}`)).toEqual([`${head}${original} ${copy}`]);
  });

  it('gives a file server its own disk, address, computer name and share', async () => {
    const original = fileRole('FS1', 'LUN1', 'F:', 50, 'Docs');
    const disk = 'disk LUN2 { storage = SAN  volume "E:" }\n';
    expect(await renamedCopies(head + original + original)).toEqual([
      head + disk + original + fileRole('FS2', 'LUN2', 'E:', 51, 'Docs2'),
    ]);
  });

  it('is not offered for a virtual machine that has the name of one in another role', async () => {
    expect(await renamedCopies(head + web + machineRole('Shop', 'WEB1', 'Shop'))).toEqual([]);
  });

  const errorsOf = (design: Design): readonly string[] =>
    checkDesign(design)
      .filter(({ severity, code }) => severity === 'error' && !code.startsWith('capacity/'))
      .map(({ code }) => code);

  it.each(readdirSync('examples').filter((file) => file.endsWith('.hacluster')))(
    'causes no more errors than Duplicate in %s',
    { tags: 'slow' },
    (file) => {
      const text = readFileSync(`examples/${file}`, 'utf8');
      const design = designOf(text);
      for (const role of design.cluster.groups.all.slice(0, 8)) {
        const pasted = designOf(`${text}\n${role.declaration.text.slice(role.block.span.start, role.block.span.end)}`);
        const fixes = withCopyFixes(pasted, checkDesign(pasted)).flatMap((finding) => finding.fixes);
        const renamed = editedDesign(pasted, fixes.find(({ title }) => title === 'Rename the copy')?.edits ?? []);
        const duplicate = duplicateElements(design, [role]);
        const allowed = errorsOf('edits' in duplicate ? editedDesign(design, duplicate.edits) : design);
        expect([role.name, errorsOf(renamed).filter((code) => !allowed.includes(code))]).toEqual([role.name, []]);
        expect(renamed.documents[0]?.text()).toContain(role.declaration.text.trim());
      }
    },
  );
});
