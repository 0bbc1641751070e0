import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { declarationIndexOf } from '../../src/debug/declarations';
import { evaluate, formatValue, type ObservedStep } from '../../src/debug/expression/evaluate';
import { expressionStates, parseExpression } from '../../src/debug/expression/parse';
import { readDesign } from '../../src/model/design';
import { historyOf } from '../../src/run/history';
import { inputOfScenario } from '../../src/run/input';
import { simulate } from '../../src/simulation/simulate';
import { twoNodes } from '../server/two-nodes-2008';
import { documentOf } from '../support/design';

const { cluster } = readDesign([documentOf(twoNodes)]);
const [scenario] = cluster.scenarios.all;
if (!scenario) throw new Error('The design has no scenario.');
const run = simulate(cluster, inputOfScenario(scenario));
const history = historyOf(run);
const declarations = declarationIndexOf(cluster);

/** The step at which group VM2 is online on HostB again. */
const step = run.events.findIndex(({ text }) => text === 'Role VM2 is online on HostB') + 1;
const observed: ObservedStep = {
  cluster,
  declarations: declarations,
  state: history.at(step),
  time_ms: run.events[step - 1]?.time_ms ?? 0,
  subject: { kind: 'group', name: 'VM2' },
};

function valueOf(text: string, at = observed): string {
  const parsed = parseExpression(text);
  if ('problem' in parsed) return parsed.problem;
  const result = evaluate(at, parsed.expression);
  return 'problem' in result ? result.problem : formatValue(result.value);
}

describe('an expression', () => {
  it.each([
    ['group("VM2").owner', 'HostB'],
    ['group VM2.owner', 'HostB'],
    ['VM2.owner', 'HostB'],
    [
      'vm2.Owner',
      '“Owner” is not a property of VM2. Use one of state, on, status, reason, owner, group, memory, name.',
    ],
    ['VM2.owner.state', 'up'],
    ['VM2.owner.free_memory', '21.9 GB'],
    ['HostB.memory', '30 GB'],
    ['HostB.free_memory < 22 GB', 'true'],
    ['HostB.free_memory < 21GB', 'false'],
    ['VM2.memory >= 4GB', 'true'],
    ['"VM2 Configuration".state', 'online'],
    ['resource("VM2 Configuration").group', 'VM2'],
    ['disk LUN2.owner == HostB', 'true'],
    ['host HostA.state', 'down'],
    ['cluster.votes', '3'],
    ['cluster.present < cluster.votes', 'true'],
    ['HV-CLUSTER.state', 'running'],
    ['now', '26.5 s'],
    ['now > 20s and now <= 1m', 'true'],
    ['owner', 'HostB'],
    ['owner == "HostB"', 'true'],
    ['owner == hostb', 'true'],
    ['owner = HostB', 'true'],
    ['owner != "HostB"', 'false'],
    ['state == online', 'true'],
    ['state!=failed', 'true'],
    ['status == ""', 'true'],
    ['status == none', 'true'],
    ['not state == online', 'false'],
    ['! (state == online)', 'false'],
    ['state == online and owner == HostA or HostA.state == down', 'true'],
    ['state == online && (owner == HostA || HostA.state == up)', 'false'],
    ['HostA.state == up and HostA.nothing == 1', 'false'],
    ['true', 'true'],
    ['VM2.status.owner', 'none'],
  ])('%s is %s', (text, value) => {
    expect(valueOf(text)).toBe(value);
  });

  it.each([
    ['', 'Enter an expression such as'],
    ['VM9.owner', 'The design has no element “VM9”. Did you mean “VM1”?'],
    ['group("SAN1")', 'no role “SAN1”'],
    ['node VM2', 'no node “VM2”'],
    ['VM2.colour', '“colour”'],
    ['owner == "HostB', 'the second quote mark is missing'],
    ['1 + 1', '“+” is not expected here'],
    ['owner is HostB', '“is” is not expected here'],
    ['owner ==', 'A name or a value is missing at the end.'],
    ['(owner', '“)” is missing at the end.'],
    ['VM2.', 'A property such as owner is missing at the end.'],
    ['group(', 'The name of a group is missing at the end.'],
    ['state < online', 'compares only numbers, sizes and times'],
    ['HostB.free_memory < 3s', 'cannot compare a size with a time'],
    ['now.state', '“state” cannot be read: the value before it has no properties.'],
    ['('.repeat(5000), 'nested too deeply'],
    ['not '.repeat(5000), 'nested too deeply'],
  ])('%s cannot be evaluated, and says why', (text, words) => {
    expect(valueOf(text)).toContain(words);
  });

  it('recognizes every state as a word', () => {
    for (const word of expressionStates) expect(valueOf(`state == ${word}`)).toBe(String(word === 'online'));
  });

  it('never throws for any text', () => {
    const words = fc.constantFrom(
      'VM2',
      'group',
      '"',
      '(',
      ')',
      '.',
      '==',
      '<',
      'and',
      'not',
      '4',
      'GB',
      'owner',
      ' ',
      '-',
    );
    const pieced = fc.array(words, { maxLength: 12 }).map((all) => all.join(' '));
    fc.assert(
      fc.property(fc.oneof(fc.string(), pieced), fc.boolean(), (text, hasSubject) => {
        const at = hasSubject ? observed : { ...observed, subject: undefined };
        expect(typeof valueOf(text, at)).toBe('string');
      }),
    );
  });
});
