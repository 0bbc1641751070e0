import { describe, expect, it } from 'vitest';
import { testReport, toJunit, type FileResult } from '../../src/interchange/junit';
import { readXml } from '../support/xml';

const range = { start: { line: 6, character: 2 }, end: { line: 6, character: 20 } };
const expectation = (text: string, passed: boolean): FileResult['scenarios'][number]['expectations'][number] => ({
  text,
  file: 'a.hacluster',
  range,
  passed,
  detail: 'offline at 3 min',
});

const result = { mark: 'red', headline: 'V stays down', stays_down: ['V'] } as const;

const ran: FileResult = {
  file: 'a.hacluster',
  scenarios: [
    { name: 'Holds', passed: true, expectations: [expectation('V online', true)], duration_ms: 1500, result },
    {
      name: 'Falls short\u0000',
      passed: false,
      expectations: [expectation('V online', false), expectation('W online', false), expectation('X online', true)],
      duration_ms: 500,
      result,
    },
  ],
  refused: [{ name: 'Not run', message: "There is no node 'Z'.", file: 'a.hacluster', range }],
};

const unreadable: FileResult = {
  file: 'b.hacluster',
  scenarios: [],
  errors: ['one', 'two'].map((message) => ({
    code: 'language/syntax',
    severity: 'error',
    message,
    range,
    related: [],
    fixes: [],
  })),
};

const times = new Map(ran.scenarios.map((scenario, index) => [scenario, 15 * (index + 1)]));
const xml = toJunit(testReport([ran, unreadable]), times);
const cases = readXml(xml).filter(({ name }) => name === 'testcase');

describe('the JUnit report', () => {
  it('is XML that counts cases as a CI server does', () => {
    expect(xml).toMatch(/<testsuites name="hacluster" tests="4" failures="1" errors="2" time="0.045">/);
    expect(cases.map(({ attributes }) => attributes['name'])).toEqual([
      'Holds',
      'Falls short\uFFFD',
      'Not run',
      'the design can be simulated',
    ]);
  });

  it.each([
    ['Holds', []],
    [
      'Falls short\uFFFD',
      [
        {
          name: 'failure',
          attributes: {
            message: 'expect V online: offline at 3 min (and 1 more). V stays down. Simulated time: 0.5 s',
            type: 'expectation',
          },
          text: 'a.hacluster:7:3: expect V online: offline at 3 min\na.hacluster:7:3: expect W online: offline at 3 min',
        },
      ],
    ],
    [
      'Not run',
      [
        {
          name: 'error',
          attributes: { message: "line 7: There is no node 'Z'.", type: 'refused' },
          text: "a.hacluster:7:3: There is no node 'Z'.",
        },
      ],
    ],
    [
      'the design can be simulated',
      [
        {
          name: 'error',
          attributes: { message: 'line 7: one (and 1 more)', type: 'language/syntax' },
          text: 'b.hacluster:7:3: one [language/syntax]\nb.hacluster:7:3: two [language/syntax]',
        },
      ],
    ],
  ])('has one problem at most for a case, with every line of it: %s', (name, problems) => {
    const { children = [] } = cases.find(({ attributes }) => attributes['name'] === name) ?? {};
    expect(children.filter((child) => child.name !== 'system-out')).toMatchObject(problems);
  });

  it('shows the real time of a case, and the simulated time as its output', () => {
    expect(xml).toMatch(/name="Holds" time="0\.015">\s*<system-out>V stays down\. Simulated time: 1\.5 s</);
  });

  it.each([
    ['a.hacluster', 'a'],
    ['site.a.hacluster', 'site_a'],
    ['designs/v1.2/b.c.hacluster', 'designs/v1_2/b_c'],
    ['../b.HACLUSTER', '__/b'],
    ['./lab.v1.hacluster', 'lab_v1'],
    ['.\\designs\\.\\a.hacluster', 'designs\\a'],
    ['../.hidden/b.hacluster', '__/_hidden/b'],
    ['no-ending', 'no-ending'],
  ])('names the class of %s so that a CI server shows all of it', (file, shown) => {
    const report = toJunit(testReport([{ ...ran, file }]));
    expect(report).toContain(`<testcase classname="${shown}"`);
    expect(report).toContain(`<testsuite name="${file}"`);
  });
});
