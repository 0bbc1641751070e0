/** A sound design whose parts a test replaces with mistakes, and ways to accept their fixes. */
import { expect } from 'vitest';
import type { Fix } from '../../../src/language/declaration';
import { findingsOf, fixed, fixText } from '../support';

/** Accepts one fix after the other, as a user does in the editor, until none is left. */
export function accept(text: string, choose: (fixes: readonly Fix[]) => Fix | undefined, fromEnd = false): string {
  for (let round = 0; round < 100; round += 1) {
    const { document, findings } = findingsOf(text);
    const fix = (fromEnd ? findings.toReversed() : findings).flatMap(({ fixes }) => choose(fixes) ?? [])[0];
    if (!fix) return text;
    text = fixed(document, fix);
  }
  throw new Error(`The fixes do not end:\n${text}`);
}

export const preferred = (fixes: readonly Fix[]): Fix | undefined => fixes.find((fix) => fix.preferred);

/** The fixes give what was meant in any order, and also all at once. */
export function expectMeant(typed: string, meant: string): void {
  expect(accept(typed, preferred)).toBe(meant);
  expect(accept(typed, preferred, true)).toBe(meant);
  expect(fixText(typed).text).toBe(meant);
}

export const share = String.raw`"\\FS\Witness"`;
export const file = String.raw`vhd "C:\ClusterStorage\Volume1\sql.vhdx"`;
export const volume = String.raw`volume "C:\ClusterStorage\Volume1"`;

export const parts = {
  cluster: `cluster Office { version = "2022"  quorum { witness = ${share} } }`,
  nodes: 'node HV1 { memory = 128GB }\nnode HV2 { memory = 128GB }',
  networks: 'network LAN { role = cluster_and_client }\nnetwork Heartbeat { role = cluster }',
  storage: 'storage SAN { kind = iscsi }',
  disk: `disk CSV1 { storage = SAN  size = 2TB  shared_volume = true  ${volume} }`,
  role: `group SQL { owner = HV2  virtual_machine SQL { memory = 32GB  ${file} } }`,
  more: '',
};

export function design(changed: Partial<typeof parts>): string {
  return `${Object.values({ ...parts, ...changed }).join('\n')}\n`;
}
