/** Shows a page as a contrast theme of Windows does, and finds the links and marks that get lost. */
import type { Page } from './harness/browser.mjs';

/** Runs in the page. Returns the marks, which have a background and no text, with that background. */
function findMarks(): readonly string[] {
  const shown = [...document.querySelectorAll('#root :not(svg, svg *)')].filter((element) => element.checkVisibility());
  return shown.flatMap((element) =>
    ['', '::before', '::after'].flatMap((part) => {
      const { content, backgroundColor, backgroundImage } = getComputedStyle(element, part);
      const isMark =
        part === '' ? element.matches('i, b, span, div, li') && element.matches(':empty, .bar') : content === '""';
      const hasBackground = backgroundImage !== 'none' || !/^rgba\(.*, 0\)$/.test(backgroundColor);
      return isMark && hasBackground ? `${element.localName}.${element.className}${part}: ${backgroundColor}` : [];
    }),
  );
}

export async function lostInForcedColors(page: Page): Promise<readonly string[]> {
  const marks = await page.evaluate(findMarks);
  await page.emulateMedia({ forcedColors: 'active' });
  const kept = new Set(await page.evaluate(findMarks));
  const plainLinks = await page
    .locator('.link-button:visible')
    .evaluateAll((links) =>
      links.filter((link) => getComputedStyle(link).textDecorationLine !== 'underline').map((link) => link.textContent),
    );
  return [...marks.filter((mark) => !kept.has(mark)), ...plainLinks];
}
