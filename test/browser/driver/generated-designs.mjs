// Generated designs for tests that no example fits.

/**
 * A large design: racks of nodes, each with as many machines; one node is down, and one machine depends on what is not there.
 * @param {{ racks: number, nodes: number, machines: number }} size how many racks, nodes in each, machines on each
 */
export function largeDesign({ racks, nodes, machines }) {
  const lines = ['cluster "LARGE" {', '  version = "2022"', '}', 'storage "SAN" { }'];
  const add = (line) => lines.push(line);
  for (let rack = 1; rack <= racks; rack += 1) add(`rack "Rack ${rack}" { }`);
  const all = Array.from({ length: racks * nodes }, (_, index) => `HV-${String(index + 1).padStart(2, '0')}`);
  for (const [index, node] of all.entries()) {
    const state = index === 1 ? '  state = down' : '';
    add(`node "${node}" { memory = 512GB  rack = "Rack ${Math.floor(index / nodes) + 1}"${state} }`);
  }
  for (const [at, node] of all.entries()) {
    add(
      `disk "LUN-${node}" { storage = SAN  size = 10TB  shared_volume = true  volume "C:\\ClusterStorage\\${node}" { } }`,
    );
    for (let number = 1; number <= machines; number += 1) {
      const name = `${['sql', 'web', 'app'][number % 3]}-${at + 1}-${number}`;
      const missing = at === 0 && number === 1 ? ' and "Missing"' : '';
      add(`group "${name}" {`);
      add(`  owner = "${node}"`);
      add(
        `  virtual_machine_configuration "${name} Configuration" { path = "C:\\ClusterStorage\\${node}\\${name}.xml" }`,
      );
      add(
        `  virtual_machine "${name}" { memory = 2GB  configuration = "${name} Configuration"  depends_on = "${name} Configuration"${missing} }`,
      );
      add('}');
    }
  }
  return `${lines.join('\n')}\n`;
}
