import { describe, expect, it } from 'vitest';
import type { CheckSlices } from '../../../src/checks/check';
import type { Finding } from '../../../src/language/declaration';
import { createDocument } from '../../../src/language/document';
import { collectDesignFiles } from '../../../src/model/includes';
import { createAnalyses, createCheck } from '../../../src/server/workspace/analyses';

/** A check with `count` slices. Each slice is recorded in `done`. */
function* slices(name: string, count: number, done: string[], fails = false): CheckSlices {
  for (let slice = 0; slice < count; slice += 1) {
    done.push(`${name} ${slice}`);
    yield;
  }
  if (fails) throw new Error(`${name} fails`);
  return none;
}

const none: readonly Finding[] = [];
const nothingToPrepare = (): boolean => false;

describe('the check of a version', () => {
  it('is started by the first request, and runs once', async () => {
    const done: string[] = [];
    const check = createCheck(slices('a', 2, done), undefined, nothingToPrepare);
    expect(done).toEqual([]);
    await check.finished();
    expect(check.finished()).toBeUndefined();
    expect(check.findings()).toBe(none);
    expect(done).toEqual(['a 0', 'a 1']);
  });

  it('is finished at once for a caller that cannot wait', () => {
    const done: string[] = [];
    const check = createCheck(slices('a', 3, done), undefined, nothingToPrepare);
    check.runSlice();
    expect(done).toEqual(['a 0']);
    expect(check.findings()).toBe(none);
    expect(done).toEqual(['a 0', 'a 1', 'a 2']);
  });

  it('waits for the check of the previous version, in any order of requests', () => {
    const done: string[] = [];
    const first = createCheck(slices('a', 2, done), undefined, nothingToPrepare);
    first.runSlice();
    const second = createCheck(slices('b', 1, done), first, nothingToPrepare);
    second.findings();
    expect(done).toEqual(['a 0', 'a 1', 'b 0']);
    expect(first.finished()).toBeUndefined();
  });

  it('does not prevent the next check if it fails', async () => {
    const done: string[] = [];
    const first = createCheck(slices('a', 1, done, true), undefined, nothingToPrepare);
    const second = createCheck(slices('b', 1, done), first, nothingToPrepare);
    await second.finished();
    expect(() => first.findings()).toThrow('a fails');
    expect(() => first.findings()).toThrow('a fails');
    expect(second.findings()).toBe(none);
  });

  it('prepares the next check when it has ended', async () => {
    const done: string[] = [];
    let left = 3;
    const check = createCheck(slices('a', 1, done), undefined, () => {
      done.push('prepared');
      left -= 1;
      return left > 0;
    });
    await check.finished();
    await expect.poll(() => done).toEqual(['a 0', 'prepared', 'prepared', 'prepared']);
  });
});

describe('an analysis', () => {
  const machines = Array.from({ length: 200 }, (_, index) => `group G${index} { owner = Nobody${index} }`).join('\n');
  const text = `cluster C { }\nnode A { }\n${machines}\n`;

  it('has its design before its findings, and an edit in between gets its own findings', async () => {
    const analyses = createAnalyses();
    const document = createDocument('a', text);
    const gathered = collectDesignFiles(document, () => ({ missing: 'there is none.' }));
    const before = analyses.of(gathered);
    const waiting = analyses.checked(gathered);
    expect(before.design.cluster.groups.all).toHaveLength(200);
    const start = document.positionAt(text.indexOf('Nobody7 '));
    const end = { ...start, character: start.character + 'Nobody7'.length };
    const edited = collectDesignFiles(document.change({ start, end }, 'A'), () => ({ missing: 'there is none.' }));
    const after = analyses.of(edited);
    await analyses.checked(edited);
    await waiting;
    const unresolved = (findings: readonly Finding[]): number =>
      findings.filter(({ code }) => code === 'language/unresolved-reference').length;
    expect(unresolved(before.findings)).toBe(200);
    expect(unresolved(after.findings)).toBe(199);
  });
});
