import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { checkDesign } from '../../../src/checks/check';
import { createDocument } from '../../../src/language/document';
import { readDesign } from '../../../src/model/design';
import { renameAt, renameRangeAt } from '../../../src/server/lsp/rename';
import { base, subjectOf, textAfter, textIn, uri, type MarkedSubject } from './subject';

/** Returns the text after renaming, or the reason why renaming is not possible. */
function renamed(subject: MarkedSubject, name: string): string {
  const result = renameAt(subject, subject.cursor, name);
  return 'refused' in result ? result.refused : textAfter(subject, result.edits);
}

describe('rename', () => {
  it.each([
    [
      'every use',
      'node A¦ { }\ngroup G { owner = A  preferred_owners = [a] }',
      'B',
      'node B { }\ngroup G { owner = B  preferred_owners = [B] }',
    ],
    [
      'with quotes where they are needed',
      'node A { }\ngroup G { owner = ¦A }',
      'A 1',
      'node "A 1" { }\ngroup G { owner = "A 1" }',
    ],
    ['with quotes where they were', 'node "A" { }\ngroup G { owner = ¦A }', 'B', 'node "B" { }\ngroup G { owner = B }'],
    [
      'in a list without brackets',
      'node A¦ { }\ngroup G { PreferredOwners = A }',
      'none',
      'node none { }\ngroup G { preferred_owners = [none] }',
    ],
    ['a name given in quotes', 'node A¦ { }', '"B 1"', 'node "B 1" { }'],
    ['a quote mark doubled', 'node A¦ { }', 'B"1', 'node "B""1" { }'],
    [
      'a disk, its resources and what needs them',
      'disk L { }\ngroup G {\n physical_disk L\n resource R { depends_on = L¦ }\n}',
      'M',
      'disk M { }\ngroup G {\n physical_disk M\n resource R { depends_on = M }\n}',
    ],
    [
      'a word of the expression in quotes',
      'group G {\n resource R¦ { }\n resource Q { depends_on = R }\n}',
      'and',
      'group G {\n resource "and" { }\n resource Q { depends_on = "and" }\n}',
    ],
    [
      'a word of a statement in quotes',
      'node N¦ { }\nscenario S {\n expect N owned by N\n}',
      'owned',
      'node owned { }\nscenario S {\n expect "owned" owned by "owned"\n}',
    ],
    [
      'a virtual machine, and the configuration that is implied and called after it',
      'group G { virtual_machine V¦ { } }\nscenario S { at 0s fail resource "V Configuration" }',
      'W',
      'group G { virtual_machine W { } }\nscenario S { at 0s fail resource "W Configuration" }',
    ],
    [
      'not what is called after a virtual machine by itself',
      'group G { virtual_machine V { } }\nscenario S { at 0s fail resource "V¦ Configuration" }',
      'W',
      'V Configuration is not declared: it gets its name from a virtual machine. Rename the virtual machine.',
    ],
    [
      'a site in expectations',
      'site E¦\nscenario S { expect G online on E; expect G online on site E }',
      'always',
      'site always\nscenario S { expect G online on "always"; expect G online on site "always" }',
    ],
    [
      'a site, but not the node with its name',
      'site E\nnode E\nscenario S { expect G online on E; expect G online on site E¦ }',
      'W',
      'site W\nnode E\nscenario S { expect G online on E; expect G online on site W }',
    ],
    [
      'not a node that would hide an expected site',
      'site E\nnode N¦\nscenario S { expect G online on E }',
      'E',
      'E in line 3 would then refer to another element. Write its kind before the name, or use another name.',
    ],
    ['the case alone', 'node host¦ { }\ngroup G { owner = host }', 'HOST', 'node HOST { }\ngroup G { owner = HOST }'],
    [
      'the second of a name alone',
      'node A { }\nnode A¦ { }\ngroup G { owner = A }',
      'B',
      'node A { }\nnode B { }\ngroup G { owner = A }',
    ],
    [
      'a role and its virtual machine of the same name, but no folder',
      'group V¦ { virtual_machine v { vhd "F:\\V\\V.vhd" } }\nscenario S { expect V online; expect group V online; at 0s fail resource "V Configuration" }',
      'W',
      'group W { virtual_machine W { vhd "F:\\V\\V.vhd" } }\nscenario S { expect W online; expect group W online; at 0s fail resource "W Configuration" }',
    ],
    [
      'both from a reference to the virtual machine',
      'group V { virtual_machine V }\napplication A { needs = V¦ }',
      'W',
      'group W { virtual_machine W }\napplication A { needs = W }',
    ],
    [
      'a role, but not a virtual machine of that name in another role',
      'group V¦ { virtual_machine U }\ngroup G { virtual_machine V }',
      'W',
      'group W { virtual_machine U }\ngroup G { virtual_machine V }',
    ],
    [
      'a pasted role and its virtual machine, but nothing of the original',
      'group V { virtual_machine V }\ngroup V¦ { virtual_machine V }\nscenario S { at 0s fail resource "V Configuration" }',
      'W',
      'group V { virtual_machine V }\ngroup W { virtual_machine W }\nscenario S { at 0s fail resource "V Configuration" }',
    ],
  ])('changes %s', (_, source, name, expected) => {
    expect(renamed(subjectOf(source), name)).toBe(expected);
  });

  it.each([
    [
      'a name of the same kind',
      'node A¦ { }\nnode B { }',
      'b',
      'A node named B already exists in line 2. Use another name.',
    ],
    [
      'a resource, for a disk that has one',
      'disk L¦ { }\ngroup G {\n physical_disk L\n resource R { }\n}',
      'R',
      'A resource named R already exists in line 4. Use another name.',
    ],
    [
      'a name that hides another in a scenario',
      'node N { }\ngroup G¦ { }\nscenario S {\n expect N up\n}',
      'N',
      'N in line 4 would then refer to another element. Write its kind before the name, or use another name.',
    ],
    [
      'a name that another hides in a scenario',
      'node N¦ { }\ngroup G { }\nscenario S {\n expect N up\n}',
      'G',
      'G in line 4 would then refer to another element. Write its kind before the name, or use another name.',
    ],
    [
      'a name for a role that its virtual machine cannot have',
      'group V¦ { virtual_machine V }\ngroup G { virtual_machine W }',
      'W',
      'A virtual machine named W already exists in line 2. Use another name.',
    ],
    ['an empty name', 'node A¦ { }', ' ', 'A name cannot be empty.'],
    ['a name over two lines', 'node A¦ { }', 'a\nb', 'A name cannot contain a line break.'],
    ['what is no name', 'no¦de A { }', 'b', 'Select the name of an element to rename it.'],
  ])('refuses %s', (_, source, name, expected) => {
    expect(renamed(subjectOf(source), name)).toBe(expected);
  });

  const shares = (a: string, b: string, inScenario: string, role = 'B'): string =>
    `group A { file_share ${a} }\ngroup ${role} { file_share ${b}  resource R { depends_on = ${b.replace('¦', '')} } }\nscenario T { at 0s fail resource ${inScenario} }`;

  it.each([
    ['a share to the name of another', shares('S', 'U¦', 'U'), 'S', shares('S', 'S', '"B\\S"')],
    ['another share to its name', shares('U¦', 'S', 'S'), 'S', shares('S', 'S', '"B\\S"')],
    ['one of two shares', shares('S', 'S¦', '"B\\S"'), 'U', shares('S', 'U', '"U"')],
    ['the other of two shares', shares('S¦', 'S', '"B\\S"'), 'U', shares('U', 'S', '"S"')],
    ['its role', shares('S', 'S', '"B\\S"', 'B¦'), 'C', shares('S', 'S', '"C\\S"', 'C')],
    [
      'a disk to its name',
      'disk D¦\ngroup G { physical_disk D  file_share S { depends_on = D }  resource R { depends_on = S } }',
      'S',
      'disk S\ngroup G { physical_disk S  file_share S { depends_on = S }  resource R { depends_on = "G\\S" } }',
    ],
    [
      'no share to the name of another in its role',
      'group G { file_share S  file_share U¦ }',
      's',
      'The role already has a share named s. Use another name.',
    ],
  ])('keeps the references to a share when it renames %s', (_, source, name, expected) => {
    expect(renamed(subjectOf(source), name)).toBe(expected);
  });

  it.each([
    ['a share that two roles have', 'group A { file_share S }\ngroup B { file_share ‹S¦› }', 'S'],
    ['a reference', 'node A { }\ngroup G { owner = ‹¦A› }', 'A'],
    ['a name in quotes', 'node ‹"A ¦1"› { }', 'A 1'],
  ])('offers the range of %s', (_, source, placeholder) => {
    const subject = subjectOf(source);
    expect(renameRangeAt(subject, subject.cursor)).toEqual({ range: subject.ranges[0], placeholder });
  });

  it('is not offered for an undeclared name', () => {
    const subject = subjectOf('group G { owner = A¦ }');
    expect(renameRangeAt(subject, subject.cursor)).toBeUndefined();
  });

  const places = [
    'node Host¦A',
    'disk LUN¦1',
    '"VM1¦ Configuration" {',
    'workload Ord¦ers',
    'storage SAN¦1',
    'network L¦AN',
  ];

  it('keeps every finding of the design, whatever the name', { tags: 'slow' }, () => {
    const codes = (text: string): readonly string[] =>
      checkDesign(readDesign([createDocument(uri, text)]))
        .map(({ code }) => code)
        // The name of a node is also checked as a computer name.
        .filter((code) => code !== 'value/malformed');
    fc.assert(
      fc.property(fc.constantFrom(...places), fc.string({ minLength: 1 }), (place, name) => {
        const subject = subjectOf(base.replace(place.replace('¦', ''), place));
        const result = renameAt(subject, subject.cursor, name);
        if ('refused' in result) return;
        // A node with the name of its cluster rightly gets a finding.
        if (place.startsWith('node') && /^[\s"]*c[\s"]*$/i.test(name)) return;
        expect(codes(renamed(subject, name))).toEqual(codes(subject.text));
      }),
    );
  });

  it('touches nothing but names', () => {
    const subject = subjectOf(base.replace('disk LUN1', 'disk LUN¦1'));
    const result = renameAt(subject, subject.cursor, 'X');
    const edits = 'edits' in result ? result.edits : [];
    expect(edits.map(({ range }) => textIn(subject, range))).toEqual(['LUN1', 'LUN1', 'LUN1', 'LUN1']);
  });
});
