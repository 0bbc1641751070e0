/** Screenshots of pages, for a person to look at. */
import { fileURLToPath } from 'node:url';

interface Page {
  screenshot(options: { readonly path: string }): Promise<unknown>;
}

/** Saves out/screenshots/page-NAME.png, if `npm test -- --screenshots` has asked for it. */
export async function screenshot(page: Page, name: string): Promise<void> {
  if (!process.env['HACLUSTER_SCREENSHOTS']) return;
  await page.screenshot({ path: fileURLToPath(new URL(`../../out/screenshots/page-${name}.png`, import.meta.url)) });
}
