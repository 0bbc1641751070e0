// The diagram panel: its views and their shapes.
import { runCommand } from './commands.mjs';
import { panel } from './panel.mjs';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {import('playwright-core').FrameLocator} FrameLocator */

const commands = {
  overview: 'HA Cluster: Show Overview',
  dependencies: 'HA Cluster: Show Resource Dependencies',
  storage: 'HA Cluster: Show Storage Ownership',
  network: 'HA Cluster: Show Network Diagram',
};

/**
 * Opens a view beside the editor and waits until it is drawn.
 * @param {Page} page
 * @param {keyof typeof commands} view
 */
export async function showDiagram(page, view) {
  await runCommand(page, commands[view]);
  return drawn(page, view);
}

/**
 * @param {Page} page
 * @param {keyof typeof commands} view
 * @returns {Promise<FrameLocator>} the panel, once it shows that view
 */
export async function drawn(page, view) {
  const frame = panel(page);
  await frame.locator(`.drawing[aria-label*="${view}" i]`).waitFor();
  return frame;
}

/**
 * A shape by its id, such as `node:HostA`, in a state if one is given.
 * @param {FrameLocator} frame
 * @param {string} id
 * @param {string} [state]
 */
export const shape = (frame, id, state) => frame.locator(`[data-id="${id}"]${state ? `[data-state="${state}"]` : ''}`);

/** The place of every shape, by its id. @param {FrameLocator} frame */
export const places = (frame) =>
  frame
    .locator('[data-id]')
    .evaluateAll((all) =>
      Object.fromEntries(all.map((one) => [one.getAttribute('data-id'), one.getAttribute('transform')])),
    );

/** Waits for the headline of a simulation. @param {FrameLocator} frame @param {string | RegExp} text */
export const headline = (frame, text) => frame.locator('.headline', { hasText: text }).waitFor();

/** Selects a phase of a simulation. @param {FrameLocator} frame @param {string} label */
export async function goToPhase(frame, label) {
  await frame.locator('.phases button', { hasText: label }).first().click();
  await frame.locator('.phases .current', { hasText: label }).waitFor();
}

/** Selects an entry of the panel's "…" menu. @param {FrameLocator} frame @param {string} name */
export async function fromMenu(frame, name) {
  await frame.getByRole('button', { name: 'More actions' }).click();
  await frame.getByRole('menuitem', { name }).click();
}

/** @param {FrameLocator} frame */
export async function endSimulation(frame) {
  await frame.getByRole('button', { name: 'End the simulation' }).click();
  await frame.locator('.headline').waitFor({ state: 'detached' });
}
