import { describe, expect, it } from 'vitest';
import { parseAction, parseDeclaration } from '../../src/language/parser/parse';
import { outlineOf } from '../support/outline';
import { marked } from '../support/markers';

const outlines: readonly (readonly [string, string, unknown])[] = [
  ['an attribute', 'node A { memory = 32GB }', [{ node: 'A', items: [['memory', { number: 32, unit: 'GB' }]] }]],
  [
    'attributes on one line, separated by space',
    'node A { memory = 32GB  processors = 8 }',
    [
      {
        node: 'A',
        items: [
          ['memory', { number: 32, unit: 'GB' }],
          ['processors', { number: 8, unit: null }],
        ],
      },
    ],
  ],
  [
    'attributes separated by semicolons',
    'node A { memory = 32GB; processors = 8; }',
    [
      {
        node: 'A',
        items: [
          ['memory', { number: 32, unit: 'GB' }],
          ['processors', { number: 8, unit: null }],
        ],
      },
    ],
  ],
  [
    'a block without a body',
    'group G { physical_disk LUN2 }',
    [{ group: 'G', items: [{ physical_disk: 'LUN2', items: [] }] }],
  ],
  [
    'two blocks without a body',
    'group G { physical_disk A physical_disk B }',
    [
      {
        group: 'G',
        items: [
          { physical_disk: 'A', items: [] },
          { physical_disk: 'B', items: [] },
        ],
      },
    ],
  ],
  [
    'a block without a body at the end of the line of its parent',
    'group G { owner = A  physical_disk D\n  physical_disk E\n}',
    [{ group: 'G', items: [['owner', 'A'], { physical_disk: 'D', items: [] }, { physical_disk: 'E', items: [] }] }],
  ],
  ['a brace on the next line', 'node A\n{\n}', [{ node: 'A', items: [] }]],
  [
    'two declarations on one line',
    'node A { } node B { }',
    [
      { node: 'A', items: [] },
      { node: 'B', items: [] },
    ],
  ],
  ['a quoted name', 'node "HV-01.contoso.com" { }', [{ node: 'HV-01.contoso.com', items: [] }]],
  ['a doubled quote mark', 'node "a""b" { }', [{ node: 'a"b', items: [] }]],
  [
    'a backslash before a quote mark',
    'disk D { volume "G:\\" { } }',
    [{ disk: 'D', items: [{ volume: 'G:\\', items: [] }] }],
  ],
  [
    'a keyed attribute',
    'disk D { volume { guid_on HV-01 = "{a}" } }',
    [{ disk: 'D', items: [{ volume: null, items: [['guid_on', 'HV-01', { text: '{a}' }]] }] }],
  ],
  [
    'a list over lines with a trailing comma',
    'node A { networks = [\n LAN,\n "B 2",\n] }',
    [{ node: 'A', items: [['networks', ['LAN', { text: 'B 2' }]]] }],
  ],
  [
    'and binds tighter than or',
    'group G { virtual_machine V { depends_on = A and B or C } }',
    [{ group: 'G', items: [{ virtual_machine: 'V', items: [['depends_on', { or: [{ and: ['A', 'B'] }, 'C'] }]] }] }],
  ],
  [
    'parentheses',
    'group G { virtual_machine V { depends_on = A and (B or C) } }',
    [
      {
        group: 'G',
        items: [
          { virtual_machine: 'V', items: [['depends_on', { and: ['A', { or: ['B', 'C'], parenthesized: true }] }]] },
        ],
      },
    ],
  ],
  [
    'a line that begins with and',
    'group G { virtual_machine V {\n depends_on = A\n   and B\n memory = 1GB } }',
    [
      {
        group: 'G',
        items: [
          {
            virtual_machine: 'V',
            items: [
              ['depends_on', { and: ['A', 'B'] }],
              ['memory', { number: 1, unit: 'GB' }],
            ],
          },
        ],
      },
    ],
  ],
  [
    'comments of all kinds',
    '# one\nnode A { // two\n /* three\n */ memory = 1GB }',
    [{ node: 'A', items: [['memory', { number: 1, unit: 'GB' }]] }],
  ],
  [
    'an attribute whose name is a keyword',
    'disk D {\n  storage = SAN\n}',
    [{ disk: 'D', items: [['storage', 'SAN']] }],
  ],
  [
    'blocks without a body, whatever stands further in below them',
    'group G {\n  physical_disk D1\n    physical_disk D2\n      owner = A\n}',
    [{ group: 'G', items: [{ physical_disk: 'D1', items: [] }, { physical_disk: 'D2', items: [] }, ['owner', 'A']] }],
  ],
  ['a size in lower case', 'node A { memory = 4gb }', [{ node: 'A', items: [['memory', { number: 4, unit: 'gb' }]] }]],
];

describe('parser: correct files', () => {
  it.each(outlines)('%s', (_, text, expected) => {
    const declaration = parseDeclaration('a', text);
    expect(declaration.problems).toEqual([]);
    expect(declaration.blocks.map(outlineOf)).toEqual(expected);
  });
});

/** Text in which `‹›` marks the range of each problem, and a pattern for the message of each problem. */
const mistakes: readonly (readonly [string, readonly RegExp[]])[] = [
  ['‹node A› {\n  memory = 32GB\n', [/not closed/]],
  ['node A { memory =‹› }', [/Expected a value after 'memory ='/]],
  ['node A {\n  memory =‹›\n  processors = 8\n}', [/Expected a value/]],
  ['node A { ‹memory =› processors = 8 }', [/Expected a value/]],
  ['node A { ‹memory› 32GB }', [/Expected '=' after 'memory'/]],
  ['group G { ‹owner› HostA }', [/Expected '=' after 'owner'/]],
  ['node A { networks = ‹[›LAN\n  memory = 1GB }', [/list is not closed/]],
  ['node A { networks = [LAN,‹,› WAN] }', [/Expected a value before ','/]],
  ['node A { networks = [LAN ‹WAN›] }', [/Expected ',' before 'WAN'/]],
  ['node A { networks = [LAN]‹,› memory = 1GB }', [/Unexpected ','/]],
  ['node A { ‹]› memory = 1GB }', [/Unexpected ']'/]],
  ['node A { }\n‹}›', [/no block is open here/]],
  ['‹node A›\n  memory = 1GB\n}', [/Expected '{' after 'node A'/]],
  ['node A { subnet = ‹"10.0.0.0/24› }', [/string is not closed/]],
  ['disk D {\n  volume { guid = ‹"{6f1e1d0c}› }\n}', [/string is not closed/]],
  ['disk D { volume ‹"G:› { } }', [/string is not closed/]],
  ['‹=› node A {\n  memory = 1GB\n}', [/Expected 'node A {', found '= node A {'/]],
  ['node A { ‹]› 3 4 memory = 1GB }', [/Unexpected ']'/]],
  ['node A { ‹memory› }', [/Expected '=' and a value, or a block, after 'memory'/]],
  ["node A { site = ‹'x'› }", [/double quotation marks/]],
  ["group ‹'G'› { owner = A }", [/double quotation marks/]],
  ["group ‹'G 1'› { owner = A }", [/double quotation marks/]],
  ['group ‹“G (1)”› { owner = A }', [/double quotation marks/]],
  ['group ‹„G 1“› { owner = ‹«A»› }', [/double quotation marks/, /double quotation marks/]],
  ['node A { memory = ‹1,5TB› }', [/Use '\.' for decimals, not ','/]],
  ['node A { memory = ‹1,5› }', [/Use '\.' for decimals, not ','/]],
  ['node A { memory = ‹1,024MB› }', [/Write 1024MB, or 1\.024MB/]],
  ['node A { numa = [1,5GB,16] }', []],
  ['node A { path = "‹\u202AC:\\x.vhdx›" }', [/invisible character \(U\+202A\)/]],
  [
    'node ‹HV\u200B01› { memory = ‹32\u200BGB› }',
    [/'HV01' contains an invisible character/, /'32GB' contains an invisible character/],
  ],
  ['node\u3000A\u200B {\f memory = 1GB\u2028 }', []],
  ['node A { memory = ‹32\u202FGB› }', [/without a space/]],
  ['node ‹HV-01.contoso.com› { memory = 1GB }', [/needs quotation marks/]],
  ['node ‹01-HV› { memory = 1GB }', [/needs quotation marks/]],
  ['node ‹5› { memory = 1GB }', [/needs quotation marks/]],
  ['node A { boot_time = ‹1h30m› }', [/Expected '90m', found '1h30m'/]],
  ['group G { preferred_owners = [‹A.x›, B] }', [/needs quotation marks/]],
  ['node A { memory‹:› 1GB }', [/Expected 'memory =', found 'memory:'/]],
  ['node HV-01‹:› { memory = 1GB }', [/Expected 'node HV-01 {', found 'node HV-01: {'/]],
  ['node "A"‹:›\n{ memory = 1GB }', [/^Expected '.* {', found '.*: {'/]],
  ['group G { virtual_machine V ‹:› { memory = 1GB } }', [/^Expected '.* {', found '.*: {'/]],
  ['group G { virtual_machine V { depends_on = ‹(›A and B } }', [/Expected '\)'/]],
  ['group G { virtual_machine V { depends_on = A ‹and› } }', [/Expected a name after 'and'/]],
  ['group G { virtual_machine V { depends_on = ‹and› B } }', [/Expected a name before 'and'/]],
  ['group G { virtual_machine V { depends_on = A and ‹or› B } }', [/Expected a name before 'or'/]],
  ['group G {\n  ‹virtual_machine V› {\n    memory = 1GB\n}', [/is not closed\. Expected '}'\.$/]],
  ['node A { }\n‹expect A up within 5m›', [/only allowed inside a scenario/]],
  ['node A { } ‹/* open›', [/comment is not closed/]],
  ['‹memory = 1GB›', [/only allowed inside a block/]],
];

describe('parser: syntax errors', () => {
  it.each(mistakes)('%s', (source, messages) => {
    const { text, ranges } = marked(source);
    const { problems } = parseDeclaration('a', text);
    expect(problems.map((problem) => problem.span)).toEqual(ranges);
    messages.forEach((pattern, index) => {
      expect(problems[index]?.message).toMatch(pattern);
    });
  });

  it('finds the block that is not closed by its indentation', () => {
    const { text, ranges } = marked(
      'group G {\n  ‹virtual_machine V› {\n    memory = 1GB\n\n  virtual_machine W {\n    memory = 1GB\n  }\n}\n',
    );
    const declaration = parseDeclaration('a', text);
    expect(declaration.problems.map((problem) => problem.span)).toEqual(ranges);
    expect(declaration.blocks.map(outlineOf)).toEqual([
      {
        group: 'G',
        items: ['V', 'W'].map((name) => ({ virtual_machine: name, items: [['memory', { number: 1, unit: 'GB' }]] })),
      },
    ]);
  });

  it.each([
    ['100 parentheses', 100, 0],
    ['1,000 parentheses', 1000, 0],
    ['1,001 parentheses', 1001, 1],
    ['1,200 parentheses', 1200, 1],
  ])('%s', (_, depth, problems) => {
    const text = `group G { resource R { depends_on = ${'('.repeat(depth)}A${')'.repeat(depth)} } owner = B }`;
    const declaration = parseDeclaration('a', text);
    expect(declaration.problems.map(({ message }) => message)).toEqual(
      Array.from({ length: problems }, () => 'Too many nested parentheses: at most 1000 are allowed.'),
    );
    expect(declaration.blocks[0]?.items).toHaveLength(2);
  });

  it('does not overflow on deeply nested blocks or lists', () => {
    const blocks = `node A { ${'node A { '.repeat(20_000)}`;
    const lists = `node A { networks = ${'['.repeat(20_000)}`;
    expect(parseDeclaration('a', blocks).problems.length).toBeGreaterThan(0);
    expect(parseDeclaration('a', lists).problems.length).toBeGreaterThan(0);
  });
});

const statements: readonly (readonly [string, unknown])[] = [
  ['at 0s fail node HostA', ['fail node', ['NODE HostA'], []]],
  ['at 5m move group VM2 to "HV 1" quick', ['move group', ['GROUP VM2', 'NODE HV 1'], ['quick']]],
  ['at 5m move group VM2 live', ['move group', ['GROUP VM2'], ['live']]],
  ['at 5m move group VM2', ['move group', ['GROUP VM2'], []]],
  ['at 1h fail resource R permanently', ['fail resource', ['RESOURCE R'], ['permanently']]],
  ['at 1h fail witness', ['fail witness', [], []]],
  ['at 1h partition [A, B] from [C]', ['partition', ['NODES A B', 'NODES C'], []]],
  ['at 1h heal partition', ['heal partition', [], []]],
  ['at 1h disconnect node A from storage S', ['disconnect storage', ['NODE A', 'STORAGE S'], []]],
  ['at 1h connect node A to network N', ['connect network', ['NODE A', 'NETWORK N'], []]],
  ['at 1h force quorum on node A', ['force quorum', ['NODE A'], []]],
  ['at 1h crash virtual_machine V', ['crash virtual_machine', ['VIRTUAL_MACHINE V'], []]],
];

describe('parser: scenario statements', () => {
  it.each(statements)('%s', (line, expected) => {
    const declaration = parseDeclaration('a', `scenario S {\n  ${line}\n}`);
    expect(declaration.problems).toEqual([]);
    const item = declaration.blocks[0]?.items[0];
    const action = item?.kind === 'at' ? item.action : undefined;
    const words = action?.arguments.map((one) => [one.slot, ...one.words.map((word) => word.text)].join(' '));
    expect([action?.form, words, action?.options]).toEqual(expected);
  });

  it.each([
    ['VM2 online on HostB within 3m', 'state'],
    ['group VM2 online', 'state'],
    ['LUN2 owned by HostB within 3m', 'owned'],
    ['outage of VM2 below 5m', 'outage'],
    ['no outage of VM1', 'no_outage'],
    ['cluster running', 'cluster'],
    ['cluster stopped at 5m', 'cluster'],
    ['"Order entry" serving always', 'state'],
    ['node HostA down at 5s', 'state'],
    ['group online', 'state'],
  ])('expect %s', (words, kind) => {
    const declaration = parseDeclaration('a', `scenario S { expect ${words} }`);
    expect(declaration.problems).toEqual([]);
    const item = declaration.blocks[0]?.items[0];
    expect(item?.kind === 'expect' && item.term?.kind).toBe(kind);
  });

  it.each([
    ['at ‹fail› node A', /duration such as 30s/],
    ['at‹›', /Expected a duration such as 30s after 'at'/],
    ['at ‹5› fail node A', /'5' is not a valid duration: the unit is missing/],
    ['at ‹5GB› fail node A', /units are d, h, m, s, ms/],
    ['at ‹-5s› fail node A', /must not be negative/],
    ['at ‹999999999999d› fail node A', /it is too long/],
    ['expect cluster running within ‹5›', /the unit is missing/],
    ['expect outage of VM2 below ‹5GB›', /units are d, h, m, s, ms/],
    ['‹fail› node A', /Expected 'at' and a time, or 'expect', found 'fail'/],
    ['‹expects› VM2 online within 5m', /found 'expects'/],
    ['expect‹›', /Expected the name of an element/],
    ['at 0s ‹explode› node A', /'explode' is not an action. Expected one of:/],
    ['at 0s fail ‹nod› A', /Expected one of 'node', 'disk'/],
    ['at 0s fail ‹link› A to B', /For a link, write 'disconnect site A from site B'/],
    ['at 0s fail node‹›', /Expected the name of a node/],
    ['at 0s fail node A ‹B›', /Unexpected 'B'/],
    ['at 0s resume node A failback ‹no_failback›', /Unexpected 'no_failback'/],
    ['at 0s fail network Cluster ‹Network› 1', /Put a name with spaces in quotation marks/],
    ['at 0s move group G to‹›', /Expected the name of a node/],
    ['expect VM2 ‹happy›', /Expected a state/],
    ['expect outage of VM2 ‹under› 5m', /Expected 'below'/],
    ['expect VM2 owned ‹HostB›', /Expected 'by'/],
  ])('%s', (source, message) => {
    const { text, ranges } = marked(`scenario S {\n  ${source}\n}`);
    const { problems } = parseDeclaration('a', text);
    expect(problems.map((problem) => problem.span)).toEqual(ranges);
    expect(problems[0]?.message).toMatch(message);
  });

  it.each([
    ['5minu', '5m'],
    ['5GB', undefined],
    ['5', undefined],
  ])('at %s is meant as %s', (written, meant) => {
    const { problems } = parseDeclaration('a', `scenario S { at ${written} fail node A }`);
    expect(problems.map(({ fix }) => fix?.newText)).toEqual([meant]);
  });

  it('parses an action that a user enters', () => {
    const { statement, problems } = parseAction('0s fail node HostA');
    expect(problems).toEqual([]);
    expect([statement.time?.text, statement.action?.form]).toEqual(['0s', 'fail node']);
  });
});
