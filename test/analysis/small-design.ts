/**
 * Returns a design of Windows Server 2022 with a share witness and nodes of 64 GB: H1, H2 and so on. The virtual machines are
 * V1, V2 and so on: `40@H2` has 40 GB and the owner H2, `40` has no owner.
 */
export function smallDesign(nodes: number, machines: readonly string[], more = ''): string {
  const groups = machines.map((machine, index) => {
    const [memory = '', owner] = machine.split('@');
    const name = `V${index + 1}`;
    return `group ${name} { ${owner ? `owner = ${owner}  ` : ''}virtual_machine ${name} { memory = ${memory}GB } }`;
  });
  return [
    'cluster C { version = "2022"  quorum { witness = "\\\\FS\\W" } }',
    'network LAN { role = cluster_and_client }',
    'network HB { role = cluster }',
    ...Array.from({ length: nodes }, (_, index) => `node H${index + 1} { memory = 64GB }`),
    ...groups,
    more,
  ].join('\n');
}

/** Virtual machines for three nodes. The first fits on neither of the other nodes, until the third has moved. */
export const splitMemory = ['40@H1', '20@H2', '10@H2', '32@H3'];
