// The Network view in the workbench: a wrong cable is seen, simulated and fixed, and a design without switches gets two.
import { focusEditor, openFile } from './driver/editor.mjs';
import { drawn, endSimulation, goToPhase, shape, showDiagram } from './driver/diagram.mjs';
import { screenshot, screenshotsInThemes } from './driver/screenshot.mjs';
import { useWindow } from './driver/workbench.mjs';

describe('the Network view', () => {
  const window = useWindow();
  let frame;
  const button = (name) => frame.getByRole('button', { name, exact: true });

  it('shows a wrong cable', async () => {
    const { page } = window();
    await openFile(page, 'two-switches.hacluster');
    frame = await showDiagram(page, 'network');
    await frame.getByText('H3 depends on LAN1 alone').waitFor();
    await button('Connect NIC2 to LAN2').waitFor();
    await screenshotsInThemes(page, 'network');
  });

  it('simulates the failure that the finding warns of', async () => {
    await button('Fail LAN1').first().click();
    await goToPhase(frame, 'Detected');
    await shape(frame, 'switch:LAN1', 'down').waitFor();
    await shape(frame, 'adapter:H3/NIC2', 'no_link').waitFor();
    await screenshot(window().page, 'network simulation');
    await endSimulation(frame);
  });

  it('moves the cable with one click', async () => {
    await button('Connect NIC2 to LAN2').click();
    await frame.getByText('Every node has two paths').waitFor();
  });

  it('adds two switches to a design that has none', async () => {
    const { page } = window();
    await focusEditor(page, 'two-switches.hacluster');
    await openFile(page, 'three-node-lab.hacluster');
    await button('Add Two Switches').waitFor();
    await screenshot(page, 'network without switches');
    await button('Add Two Switches').click();
    await shape(await drawn(page, 'network'), 'adapter:LAB-01/NIC2').waitFor();
  });
});
