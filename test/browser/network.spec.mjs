// The Network view in the workbench: a wrong cable is seen, simulated and fixed, and a design without switches gets two.
import { focusEditor, openFile } from './driver/editor.mjs';
import { drawn, endSimulation, goToPhase, shape, showPicture } from './driver/picture.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { setTheme, themes } from './driver/theme.mjs';
import { useWindow } from './driver/workbench.mjs';

const design = String.raw`cluster HV { version = "2019"  domain_controllers = [DC1, DC2]  quorum { witness = Witness } }
server DC1
switch LAN1
switch LAN2
switch SAN1
switch SAN2
network LAN
network Heartbeat { role = cluster }
network iSCSI-A { role = none }
network iSCSI-B { role = none }
defaults {
  node {
    memory = 256GB
    adapter NIC1 { switch = LAN1  networks = [LAN, Heartbeat] }
    adapter NIC2 { switch = LAN2  networks = [LAN, Heartbeat] }
    adapter NIC3 { switch = SAN1  networks = [iSCSI-A] }
    adapter NIC4 { switch = SAN2  networks = [iSCSI-B] }
  }
}
node H1
node H2
node H3 { adapter NIC2 { switch = LAN1 } }
storage Array { kind = iscsi  networks = [iSCSI-A, iSCSI-B] }
disk Witness { storage = Array  size = 1GB }
disk CSV1 { storage = Array  size = 4TB  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
group DC2 { owner = H2  virtual_machine DC2 { memory = 4GB  vhd "C:\ClusterStorage\Volume1\dc2.vhdx" } }
group APP { owner = H1  virtual_machine APP { memory = 8GB  vhd "C:\ClusterStorage\Volume1\app.vhdx" } }
group Files {
  file_server Files { scale_out = true }
  file_share Profiles { path = "C:\ClusterStorage\Volume1\Profiles"  depends_on = Files }
}
`;

describe('the Network view', () => {
  const window = useWindow({ designs: { 'wrong-cable.hacluster': design } });
  let frame;
  const button = (name) => frame.getByRole('button', { name, exact: true });

  it('shows a wrong cable in every theme', async () => {
    const { page } = window();
    await openFile(page, 'wrong-cable.hacluster');
    frame = await showPicture(page, 'network');
    await frame.getByText('H3 depends on LAN1 alone').waitFor();
    await button('Connect NIC2 to LAN2').waitFor();
    for (const theme of Object.keys(themes).reverse()) {
      await setTheme(page, theme);
      await screenshot(page, `network ${theme}`);
    }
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
    await frame.getByText('Every connection has two paths').waitFor();
  });

  it('adds two switches to a design that has none', async () => {
    const { page } = window();
    await focusEditor(page, 'wrong-cable.hacluster');
    await openFile(page, 'three-node-lab.hacluster');
    await button('Add These Two Switches').waitFor();
    await screenshot(page, 'network without switches');
    await button('Add These Two Switches').click();
    await shape(await drawn(page, 'network'), 'adapter:LAB-01/NIC2').waitFor();
  });
});
