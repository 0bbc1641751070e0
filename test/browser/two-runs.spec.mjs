// Two simulations at once: the debugger and the panel show the same one.
import { pickFault, runCommand } from './driver/commands.mjs';
import { debug, sessionEnded, showRun } from './driver/debugging.mjs';
import { focusEditor, openFile } from './driver/editor.mjs';
import { panel } from './driver/panel.mjs';
import { headline } from './driver/diagram.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { useWindow } from './driver/workbench.mjs';

const name = 'two-nodes-2008.hacluster';

describe('two simulations of one design', () => {
  const window = useWindow();
  /** @param {string} fault as the list names it @param {'command' | 'F5'} how */
  const simulate = async (fault, how = 'command') => {
    const { page } = window();
    await focusEditor(page, name);
    await (how === 'F5' ? page.keyboard.press('F5') : runCommand(page, 'HA Cluster: Simulate Failover'));
    await pickFault(page, fault);
    await page.keyboard.press('Enter');
  };
  /** @param {string} title of the run that both are to show @param {string} event its current event */
  const bothShow = async (title, event) => {
    const { page } = window();
    await page.locator('.debug-call-stack .stack-frame', { hasText: event }).first().waitFor();
    await headline(panel(page), title);
  };
  const [first, second] = [
    ['HostA loses power', 'Role VM1 is offline on HostA'],
    ['VM1 crashes', 'Role VM1 is failed on HostA'],
  ];

  it('are shown one at a time, at first the one that was started last', async () => {
    const { page } = window();
    await openFile(page, name);
    await simulate('HostA fails', 'F5');
    await showRun(page);
    await bothShow(...first);
    await simulate('VM1 crashes');
    await bothShow(...second);
    await screenshot(page, 'two runs');
  });

  it('are switched by selecting one in the call stack', async () => {
    await window()
      .page.locator('.debug-call-stack .session', { hasText: /^Simulate failover/ })
      .click({ position: { x: 30, y: 10 } });
    await bothShow(...first);
  });

  it('leave the other one in view when one is stopped', async () => {
    await debug(window().page, 'stop');
    await bothShow(...second);
  });

  it('are not both kept if commands have started them', async () => {
    const { page } = window();
    await simulate('HostA fails');
    await page.locator('.activitybar [aria-label*="1 active session"]').first().waitFor();
    await bothShow(...first);
    await debug(page, 'stop');
    await sessionEnded(page);
  });
});
