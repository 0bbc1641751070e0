import { expect, it } from 'vitest';
import { runOf } from '../support/result';

it.each([
  ['group V { owner = A  virtual_machine V { memory = 1GB } }', 180],
  ['virtual_machine V { host = A  memory = 1GB }', 180],
  ['group V { owner = A  generic_service Service { } }', 5],
])('clients cannot reach “%s” during an isolation of %i s', (service, seconds) => {
  for (const network of ['network LAN', '']) {
    const text = `cluster C { version = "2022" }  defaults { node { memory = 64GB } }
    ${network}  node A  node B  node D  storage Files { kind = smb }  ${service}`;
    const [, { outages }] = runOf(text, `at 0s isolate node A; at ${seconds}s rejoin node A`);
    const own = outages.filter(({ subject }) => subject.name === 'V');
    expect(own.map(({ from_ms, to_ms }) => [from_ms, to_ms])).toEqual([[0, seconds * 1000]]);
  }
});
