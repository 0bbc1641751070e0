/** The programs that write inventories, and the units that they leave out. */
import type { InventoryUnit } from './columns';

/** A program that writes inventories. */
export interface InventoryTool {
  /** Completes "The file is …". */
  readonly title: string;
  /** Sets of columns. The tool's list of virtual machines has all columns of one set. */
  readonly columns: readonly string[];
  /** The units of its columns that do not state one, by their names. */
  readonly units?: Readonly<Partial<Record<InventoryUnit, string>>>;
}

export const rvtools: InventoryTool = {
  title: 'an RVTools export',
  columns: ['VM, Power State, Memory, CPUs', 'VM, VM ID', 'VM Name, VI SDK Server'],
  units: { MB: 'Memory, # Memory, Memory Size, Size, Provisioned, In Use, Capacity' },
};

/** The known tools. A file is attributed to the first one whose columns it has. */
export const inventoryTools: readonly InventoryTool[] = [
  { title: 'a Nutanix Collector export', columns: ['VM Name, MOID'] },
  { title: 'a Live Optics export', columns: ['VM Name, MOB ID', 'VM Name, Virtual CPU, Provisioned Memory'] },
  { title: 'a list for Azure Migrate', columns: ['Server Name, Cores, Memory, OS Name'] },
  {
    title: 'a list from Virtual Machine Manager',
    columns: ['Virtual Machine State', 'CPU Count, Is Highly Available'],
    units: { MB: 'Memory', bytes: 'Total Size' },
  },
  { title: 'a list from Proxmox', columns: ['VM ID, Max Mem'], units: { bytes: 'Max Mem, Max Disk' } },
  { title: 'a list from PowerCLI', columns: ['Name, Num CPU'] },
  rvtools,
];
