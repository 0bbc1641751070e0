import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { possibleProviders, setDependencies } from '../../../src/checks/edits/depends-on';
import { waitsForItself } from '../../../src/checks/queries/dependencies';
import { hasSyntaxErrors } from '../../../src/checks/queries/syntax';
import { createDocument } from '../../../src/language/document';
import { readDesign, type Design } from '../../../src/model/design';
import { dependencyKeys } from '../../../src/model/values';
import { planChange, providersFor } from '../../../src/server/features/side-bar/changes';
import { findDependent, setProviders } from '../../../src/server/features/side-bar/depends-on';
import { clusterOf, designOf, editedDesign } from '../../support/design';

const role = (body: string): string =>
  `group G {\n  ip_address A\n  ip_address B\n  ip_address C\n  ip_address "or"\n  ip_address "D ""1"""\n  network_name N ${body} # end\n}\n`;

function textAfter(text: string, names: readonly string[]): string | undefined {
  const design = designOf(text);
  const resource = design.cluster.resources.get('n');
  const edit = resource && setDependencies(design.cluster, resource, names);
  if (!edit || 'refused' in edit) return edit?.refused;
  return editedDesign(design, edit.edits)
    .documents[0]?.declarations.map((one) => one.text)
    .join('');
}

describe('Depends On', () => {
  it.each([
    ['', 'A,B', 'A and B'],
    ['A', '', ''],
    ['(A)', '', ''],
    ['"a"', 'A,or,D "1"', '"a" and "or" and "D ""1"""'],
    ['A or B', 'A,B,C', '(A or B) and C'],
    ['( A or B )', 'A,B,C', '( A or B ) and C'],
    ['(A) or (B)', 'A,B,C', '((A) or (B)) and C'],
    ['A or B', 'A,C', 'A and C'],
    ['A or B or C', 'A,C', 'A or C'],
    ['(A or B) and C', 'B,C', 'B and C'],
    ['(A or B) and C', 'A,B', '(A or B)'],
    ['(A and B) or (A and C)', 'B,C', 'B or C'],
    ['A and\n    B and\n    C', 'A,C', 'A and\n    C'],
    ['A and # why\n    B', 'A,B,C', 'A and # why\n    B and C'],
    ['A and # why\n    B', 'B', 'B # why\n  '],
    ['A and (B # why\n)', 'A', 'A # why\n  '],
    ['( # why\n A) and B', 'B', 'B # why\n  '],
    ['Gone and A', 'Gone,B', 'Gone and B'],
  ])('turns “%s” with the ticks “%s” into “%s”', (before, ticks, after) => {
    const text = (value: string): string => role(value === '' ? '{ }' : `{ depends_on = ${value} }`);
    expect(textAfter(text(before), ticks.split(',').filter(Boolean))).toBe(text(after));
  });

  const defaults = 'defaults { network_name { depends_on = A or B } }\n';
  it.each([
    [defaults + role('{ }'), ['A', 'B', 'C'], 'N { depends_on = (A or B) and C }'],
    [defaults + role('{ }'), [], 'from defaults'],
    [role('{ }'), ['N'], 'can no longer depend'],
    ['group G { virtual_machine N { vhd "F:\\a.vhdx" } }', [], 'cannot start without N Configuration'],
  ])('handles what the block does not state: %#', (text, ticks, expected) => {
    expect(textAfter(text, ticks)).toContain(expected);
  });

  it('offers the resources of the role that make no cycle, and what is named already', () => {
    const text = `group G { ip_address A  ip_address B  network_name N { depends_on = A or Gone }
      file_server F { depends_on = N }  file_share S { depends_on = F } }\ngroup H { ip_address X }`;
    expect(providersFor(clusterOf(text), 'resource:N')).toMatchObject({
      choices: [
        { name: 'A', picked: true },
        { name: 'Gone', picked: true },
        { name: 'B', picked: false },
      ],
    });
  });

  it('edits the file that declares the resource', () => {
    const design = readDesign([
      createDocument('main', 'cluster C\ninclude "part"\n'),
      createDocument('part', role('{ }')),
    ]);
    const change = planChange(design, 'resource:N', { kind: 'dependsOn', providers: ['A'] }, () => null);
    expect(change).toMatchObject({ files: [{ uri: 'part' }] });
  });

  const dependenciesIn = ({ cluster }: Design) =>
    Object.fromEntries(
      cluster.resources.all.map(({ key, values }) => [key, new Set(dependencyKeys(values.depends_on))]),
    );
  const shortForm = `disk L1 { volume "F:" }\ndisk L2 { volume "G:" }
group G { owner = A  virtual_machine V { vhd "F:\\V\\a.vhdx"  vhd "G:\\b.vhdx" }  generic_script S }`;
  const examples = readdirSync('examples').filter((file) => file.endsWith('.hacluster'));
  it.each([['a short form', shortForm], ...examples.map((file) => [file, readFileSync(`examples/${file}`, 'utf8')])])(
    'changes one dependency and nothing else for each tick in %s',
    (_, text) => {
      const design = designOf(text);
      const before = dependenciesIn(design);
      for (const resource of design.cluster.resources.all) {
        for (const { key } of possibleProviders(design.cluster, resource)) {
          if (resource.kind === 'virtual_machine' && resource.values.configuration?.key === key) continue;
          const ticks = new Set(before[resource.key]);
          if (!ticks.delete(key)) ticks.add(key);
          const edit = setDependencies(design.cluster, resource, [...ticks]);
          const after = editedDesign(design, 'edits' in edit ? edit.edits : []);
          expect(dependenciesIn(after), `${resource.name}: ${key}`).toEqual({ ...before, [resource.key]: ticks });
          expect(after.cluster.resources.all.some((one) => waitsForItself(after.cluster, one))).toBe(false);
          expect(after.documents[0]?.declarations.some(hasSyntaxErrors)).toBe(false);
        }
      }
    },
  );
});

describe('Depends On for roles, virtual machines and applications', () => {
  const text = `cluster C { version = "2022" }
group DC { virtual_machine DC }
group SQL { starts_after = [DC]  virtual_machine SQL }
group Web { virtual_machine W1  virtual_machine W2 }
server Mail
application Shop { needs = W1 or W2 }
application Portal { needs = Shop }
`;

  it.each([
    ['resource:SQL', '2022', 'SQL Starts After: +DC, Web'],
    ['resource:DC', '2022', 'DC Starts After: Web'],
    ['group:Web', '2022', 'Web Starts After: DC, SQL'],
    ['application:Shop', '2022', 'Shop Needs: +W1, +W2, DC, SQL, Web, Mail'],
    ['resource:W1', '2022', expect.stringContaining('W1 Depends On')],
    ['resource:DC', '2012R2', expect.stringContaining('DC Depends On')],
    ['group:Web', '2012R2', expect.stringContaining('from Windows Server 2016 on')],
  ])('lists the choices of %s in %s', (id, version, expected) => {
    const list = providersFor(clusterOf(text.replace('2022', version)), id);
    const names = 'choices' in list ? list.choices.map(({ name, picked }) => (picked ? `+${name}` : name)) : [];
    expect('refused' in list ? list.refused : `${list.title}: ${names.join(', ')}`).toEqual(expected);
  });

  it.each([
    ['resource:SQL', ['Web', 'DC'], '', 'group SQL { starts_after = [DC, Web]  virtual'],
    ['resource:SQL', [], '', 'group SQL {  virtual'],
    ['resource:SQL', [], 'defaults { group { starts_after = [Web] } }', 'group SQL { starts_after = []'],
    ['group:Web', ['SQL'], '', 'group Web { starts_after = [SQL]'],
    ['resource:DC', ['SQL'], '', 'can no longer start after'],
    ['application:Shop', ['W1', 'W2', 'Mail'], '', '{ needs = (W1 or W2) and Mail }'],
    ['application:Shop', ['W2'], '', '{ needs = W2 }'],
    ['application:Shop', ['Portal'], '', 'can no longer need'],
    ['application:Shop', [], '', 'must need something'],
  ])('edits %s with the ticks %j %s', (id, ticks, more, expected) => {
    const design = designOf(text + more);
    const dependent = findDependent(design.cluster, id);
    const edit = dependent ? setProviders(design.cluster, dependent, ticks) : { refused: '' };
    const declarations = 'edits' in edit ? editedDesign(design, edit.edits).documents[0]?.declarations : [];
    expect('refused' in edit ? edit.refused : declarations?.map((declaration) => declaration.text).join('')).toContain(
      expected,
    );
  });
});
