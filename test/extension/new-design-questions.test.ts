import { afterAll, expect, it, vi } from 'vitest';
import { askForDesign } from '../../src/extension/features/new-design/questions';

/** A quick pick whose events the test fires, as VS Code does some time after the user has acted. */
const list = vi.hoisted(() => {
  const fire: Record<string, (text?: string) => void> = {};
  const event = (name: string) => (listener: (text?: string) => void) => (fire[name] = listener);
  return {
    fire,
    step: 0,
    value: '',
    items: [] as readonly unknown[],
    selectedItems: [] as readonly unknown[],
    onDidChangeValue: event('changeValue'),
    onDidTriggerButton: event('back'),
    onDidAccept: event('accept'),
    onDidHide: event('hide'),
    show: vi.fn(),
  };
});

// Test files share their modules, and the others have another stand-in for VS Code.
vi.hoisted(() => vi.resetModules());
afterAll(() => void vi.resetModules());
vi.mock('vscode', () => ({ window: { createQuickPick: () => list }, QuickInputButtons: {} }));

function type(text: string): void {
  list.value = text;
  list.fire['changeValue']?.(text);
}

it.each([
  ['hyperv', 'is taken', 2],
  ['two sites', 'fits two rows, and is not taken', 1],
  ['linux', 'fits no row, and is not taken', 1],
])('"%s", accepted before its rows have appeared, %s', (text, _, step) => {
  void askForDesign();
  type(text);
  list.fire['accept']?.();
  expect(list.step).toBe(step);
});

it('the rows stay in place, and can be clicked, when VS Code reports that the next question has cleared the text', () => {
  void askForDesign();
  type('hyperv');
  list.fire['accept']?.();
  const shown = (list.items = [...list.items]);
  type('');
  expect(list.items).toBe(shown);
});
