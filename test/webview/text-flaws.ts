/** Finds text that is hard to read although it stays on its page: cut off, touching the next cell, or wrapped in a button. */
import type { Page } from './harness/browser.mjs';

/** Runs in the page, so it cannot use anything outside itself. Drawings have their own tests. */
function findTextFlaws(): readonly string[] {
  /** In px. Less than this between two cells looks like one word. */
  const leastGap = 3;
  /** In px. So much of the box of a line is empty at its top and bottom. */
  const spaceAroundLetters = 3;

  const isShown = (element: Element): boolean =>
    element.checkVisibility({ visibilityProperty: true }) && !element.closest('svg, .unseen, select, vscode-dropdown');

  /** Returns a box for each line of each text in an element. */
  const linesIn = (element: Element): readonly DOMRect[] => {
    const lines: DOMRect[] = [];
    const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    for (let text = texts.nextNode(); text; text = texts.nextNode()) {
      if (!text.parentElement || !isShown(text.parentElement) || text.textContent?.trim() === '') continue;
      const range = document.createRange();
      range.selectNodeContents(text);
      lines.push(...[...range.getClientRects()].filter(({ width }) => width > 1));
    }
    return lines;
  };

  const areOnSameLine = (left: DOMRect, right: DOMRect): boolean =>
    Math.min(left.bottom, right.bottom) - Math.max(left.top, right.top) > Math.min(left.height, right.height) / 2;

  /** What can be scrolled to is not cut off. */
  const isCutOff = (element: Element): boolean => {
    const { overflowX, overflowY, textOverflow, paddingRight } = getComputedStyle(element);
    const hides = (overflow: string): boolean => overflow === 'hidden' || overflow === 'clip';
    const scrolls = (inner: Element): boolean => /auto|scroll/.test(getComputedStyle(inner).overflow);
    if (!hides(overflowX) && !hides(overflowY)) return false;
    if ([...element.querySelectorAll('*')].some(scrolls)) return false;
    const { right, top, bottom } = element.getBoundingClientRect();
    // An ellipsis already replaces text that reaches into the padding.
    const end = textOverflow === 'ellipsis' ? right - Number.parseFloat(paddingRight) + 0.1 : right + 1;
    const isBeside = (line: DOMRect): boolean => hides(overflowX) && line.right > end;
    const isAboveOrBelow = (line: DOMRect): boolean =>
      hides(overflowY) && (line.top < top - spaceAroundLetters || line.bottom > bottom + spaceAroundLetters);
    return linesIn(element).some((line) => isBeside(line) || isAboveOrBelow(line));
  };

  /** The box around slanted text says nothing about where its letters are. */
  const isSlanted = (cell: Element): boolean =>
    [...cell.children].some((child) => new DOMMatrix(getComputedStyle(child).transform).b !== 0);

  const touchesNextCell = (cell: Element): boolean => {
    const next = cell.nextElementSibling;
    if (!next || isSlanted(cell) || isSlanted(next)) return false;
    const nextLines = linesIn(next);
    return linesIn(cell).some((left) =>
      nextLines.some((right) => areOnSameLine(left, right) && right.left - left.right < leastGap),
    );
  };

  const wraps = (button: Element): boolean => {
    const [first, ...others] = linesIn(button);
    return first !== undefined && others.some((line) => !areOnSameLine(first, line));
  };

  const checks = [
    { flaw: 'cut off', selector: '*', applies: isCutOff },
    { flaw: 'touches the next cell', selector: 'td, th, [role$=cell], [role$=header]', applies: touchesNextCell },
    { flaw: 'wraps', selector: 'vscode-button, .tabs button, .views button', applies: wraps },
  ];
  return checks.flatMap(({ flaw, selector, applies }) =>
    [...document.querySelectorAll(`#root :is(${selector})`)]
      .filter((element) => isShown(element) && applies(element))
      .map((element) => `${flaw}: ${element.textContent.trim().slice(0, 100)}`),
  );
}

export function textFlaws(page: Page): Promise<readonly string[]> {
  return page.evaluate(findTextFlaws);
}
