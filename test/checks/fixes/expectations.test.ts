/** No fix makes an expectation pass where the written one would fail. */
// @module-tag slow

import { expect, it } from 'vitest';
import { errorsOf, findingsOf, fixText } from '../support';
import { accept, design, expectMeant } from './typed-design';

const inScenario = (lines: string): string => design({ more: `scenario S {\n  ${lines.replaceAll('; ', '\n  ')}\n}` });

it.each(['back', 'available', 'up', 'is running', 'up and running', 'reachable', 'back online', 'recovers'])(
  '%j means that clients can use a role',
  (words) => {
    expectMeant(inScenario(`expect SQL ${words} within 5m`), inScenario('expect SQL serving within 5m'));
  },
);

const failure = 'at 0s fail storage SAN; at 5m repair storage SAN';

it.each([
  'SQL always online',
  'SQL up always',
  'SQL stays up',
  'SQL keeps running',
  'SQL is never down',
  'SQL never goes down',
  'SQL downtime = 0s',
  'zero downtime for SQL',
])('%j allows no outage in the whole scenario', (words) => {
  expectMeant(inScenario(`${failure}; expect ${words}`), inScenario(`${failure}; expect no outage of SQL`));
});

it.each([
  ['cluster always running', 'cluster running always'],
  ['cluster never down', 'cluster running always'],
  ['HV1 stays up', 'HV1 up always'],
  ['quorum always', 'cluster running always'],
  ['no outage', 'all services serving always'],
  ['no downtime', 'all services serving always'],
  ['zero downtime', 'all services serving always'],
  ['HV1 online always', 'HV1 up always'],
])('%j becomes %j above the first action', (typed, meant) => {
  expectMeant(inScenario(`${failure}; expect ${typed}`), inScenario(`expect ${meant}; ${failure}`));
});

it.each([
  ['quorum', 'cluster running'],
  ['quorum at 2m', 'cluster running at 2m'],
  ['no quorum', 'cluster stopped'],
  ['quorum lost', 'cluster stopped'],
])('%j becomes %j', (typed, meant) => {
  expectMeant(inScenario(`${failure}; expect ${typed}`), inScenario(`${failure}; expect ${meant}`));
});

it.each([
  ['quorum', "Write 'expect cluster running'"],
  ['no outage', "'expect all services serving always'"],
  ['no downtime', "'expect no outage of NAME'"],
])('%j is told %j', (typed, advice) => {
  expect(errorsOf(inScenario(`${failure}; expect ${typed}`))).toEqual([expect.stringContaining(advice)]);
});

it.each([
  'SQL online always',
  'SQL stays offline',
  'SQL stays on HV1',
  'SQL never online',
  'HV1 never down',
  'SQL is dead',
])('%j is not changed unasked', (words) => {
  const text = inScenario(`${failure}; expect ${words}`);
  expectMeant(text, text);
});

// prettier-ignore
it.each([
  ['expect SQL stopped at 1m', 'expect SQL offline at 1m'],
  ['expect HV1 stopped', 'expect HV1 down'],
  ['at 0s pause node HV1 -Drain', 'at 0s drain node HV1'],
  ['expect CSV1 available', 'expect CSV1 online'],
  ['expect SQL online in 5 min', 'expect SQL online within 5m'],
  ['expect SQL fails over to HV1 in 5 min', 'expect SQL serving on HV1 within 5m'],
  ['at 4m fail node HV2; expect SQL back by 10 min', 'at 4m fail node HV2; expect SQL serving within 6m'],
  ['fail HV2; wait 2m; expect SQL running', 'at 0s fail node HV2; expect SQL serving at 2m'],
  ['fail HV2; wait 2m; expect SQL online; wait 3m; expect SQL back', 'at 0s fail node HV2; expect SQL online at 2m; expect SQL serving at 5m'],
  ['fail HV2; wait 2m; expect SQL running; repair HV2', 'at 0s fail node HV2; expect SQL serving at 119s; at 2m repair node HV2'],
  ['fail HV2; expect SQL online; wait 2m; repair HV2', 'at 0s fail node HV2; expect SQL online at 119s; at 2m repair node HV2'],
  ['fail HV2; expect SQL online; after 2m repair HV2', 'at 0s fail node HV2; expect SQL online at 119s; at 2m repair node HV2'],
  ['fail HV2; expect SQL back within 5m; repair HV2', 'at 0s fail node HV2; expect SQL serving within 5m; at 6m repair node HV2'],
  ['fail HV2; wait 1m; expect SQL back at 5m; repair HV2', 'at 0s fail node HV2; expect SQL serving at 5m; at 6m repair node HV2'],
  ['fail HV2; expect SQL back within 5m; wait 1m; repair HV2', 'at 0s fail node HV2; expect SQL serving within 5m; at 1m repair node HV2'],
  ['fail HV2; wait 2m; expect outage of SQL below 5m; repair HV2', 'at 0s fail node HV2; expect outage of SQL below 5m; at 2m repair node HV2'],
  ['fail HV2; wait 2m; expect no outage of SQL', 'at 0s fail node HV2; expect no outage of SQL'],
])('%j becomes %j', (typed, meant) => {
  expectMeant(inScenario(typed), inScenario(meant));
});

// prettier-ignore
it.each([
  ['at 0s drain node HV2; reboot HV2; after 5m resume HV2', 'at 0s drain node HV2; at 10m restart node HV2; at 15m resume node HV2'],
  ['at 0s fail node HV2; expect SQL online; repair HV2', 'at 0s fail node HV2; expect SQL online at 599s; at 10m repair node HV2'],
  ['at 0s fail node HV2; expect SQL back; at 1m repair node HV2', 'at 0s fail node HV2; expect SQL serving at 59s; at 1m repair node HV2'],
  ['at 1m fail storage SAN for 3m; expect SQL serving within 5m', 'at 1m fail storage SAN; expect SQL serving within 5m; at 4m repair storage SAN'],
  ['drain HV1 for 3m; at 9m fail node HV2', 'at 0s drain node HV1; at 3m resume node HV1; at 9m fail node HV2'],
  ['at 1m fail node HV2; expect all roles always online', 'expect all services serving always; at 1m fail node HV2'],
  ['at 1m fail node HV2; expect SQL back after 5 min', 'at 1m fail node HV2; expect SQL serving at 6m'],
])('%j is left to the user, whose first choice is %j', (typed, chosen) => {
  expect(fixText(inScenario(typed)).text).toBe(inScenario(typed));
  const isAboutScenario = (title: string): boolean => /^Change to (?:at|expect) /.test(title);
  expect(accept(inScenario(typed), (fixes) => fixes.find(({ title }) => isAboutScenario(title)))).toBe(inScenario(chosen));
});

it('keeps a wait that the time of an expectation would not include', () => {
  const { findings } = findingsOf(inScenario('at 0s fail node HV2; wait 5m; expect SQL online within 1m'));
  expect(findings.filter(({ code }) => code === 'language/syntax').map(({ fixes }) => fixes)).toEqual([[]]);
});
