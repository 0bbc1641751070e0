/** A pool on the nodes N1, N2, … with the volume V, which holds the virtual machine VM on N1. */

export interface PoolPlan {
  readonly nodes: number;
  readonly resiliency?: string;
  readonly version?: string;
  /** Of the volume. Each node has four drives of 2 TB, unless `pool` replaces that. */
  readonly size?: string;
  readonly pool?: string;
  /** Further attributes of N2. */
  readonly second?: string;
}

export function poolDesign(plan: PoolPlan): string {
  const { nodes, resiliency = 'two_way_mirror', version = '2025', size = '1TB', second = '' } = plan;
  const { pool = 'drives = 4  drive_size = 2TB' } = plan;
  return [
    `cluster C { version = "${version}"  quorum { witness = "account" } }`,
    ...Array.from(
      { length: nodes },
      (_, index) => `node N${index + 1} { memory = 64GB  ${index === 1 ? second : ''} }`,
    ),
    `storage Pool { kind = storage_spaces_direct  ${pool} }`,
    `disk V { storage = Pool  size = ${size}  resiliency = ${resiliency}  shared_volume = true  volume "C:\\ClusterStorage\\V" }`,
    'group VM { owner = N1  virtual_machine VM { memory = 1GB  vhd "C:\\ClusterStorage\\V\\os.vhdx" } }',
  ].join('\n');
}

export const twoWay = poolDesign({ nodes: 2 });
export const nested = poolDesign({ nodes: 2, resiliency: 'nested_two_way_mirror' });
export const threeWay = poolDesign({ nodes: 4, resiliency: 'three_way_mirror' });

/** Returns the action that fails a drive. */
export function failDrive(time: string, node: number): string {
  return `${time} fail drive on node N${node}`;
}

export function repairDrive(time: string, node: number): string {
  return `${time} repair drive on node N${node}`;
}
