import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { MarkupContent } from 'vscode-languageserver';
import { completionAt } from '../../../../src/server/lsp/completion/completion';
import { hoverAt } from '../../../../src/server/lsp/hover';
import { subjectOf } from '../../lsp/subject';

const page = readFileSync(path.resolve(import.meta.dirname, '../../../../docs/assumptions.md'), 'utf8');

/** A design with a block of this kind, and text in it. */
function within(block: string, text: string): string {
  const isResource = block === 'virtual_machine';
  return isResource ? `group G { ${block} X { ${text} } }` : `${block} X { ${text} }`;
}

describe('administrative settings', () => {
  it.each([
    ['network', 'virtual_switches'],
    ['virtual_machine', 'protected_network'],
    ['cluster', 'auto_balancer_mode'],
    ['cluster', 'auto_balancer_level'],
    ['network', 'speed'],
    ['cluster', 'maximum_parallel_migrations'],
    ['virtual_machine', 'automatic_critical_error_action_timeout'],
    ['disk', 'resiliency'],
    ['storage', 'repair_time'],
    ['node', 'rack'],
    ['cluster', 'preferred_site'],
    ['group', 'starts_after'],
    ['node', 'processor_generation'],
    ['virtual_machine', 'processor_compatibility'],
  ])('%s.%s is in completion, hovers and the manual', (block, name) => {
    const empty = subjectOf(within(block, '¦'));
    expect(completionAt(empty, empty.cursor).items.map(({ label }) => label)).toContain(name);
    const written = subjectOf(within(block, `${name.slice(0, 2)}¦${name.slice(2)} = 1`));
    const contents = hoverAt(written, written.cursor)?.contents;
    expect(MarkupContent.is(contents) && contents.value.length > name.length + 20).toBe(true);
    expect(page).toContain(name);
  });
});
