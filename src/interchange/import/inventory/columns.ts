/** The column names and units of inventories. To read one more spelling of a column, add it to a table here. */

import { standardUnit } from '../../../language/schema/units';
import { columnKey, splitColumnKey } from '../../../util/spreadsheet';

/** Units of sizes, each 1024 times the one before it. */
export const inventoryUnits = ['bytes', 'KB', 'MB', 'GB', 'TB'] as const;
export type InventoryUnit = (typeof inventoryUnits)[number];

const gigabyte = 1024 ** 3;

/** The smallest and largest value in bytes that is usual for a size. It decides the unit if neither the column nor the tool states one. */
export type UsualRange = readonly [min: number, max: number];

const machineMemory: UsualRange = [gigabyte / 8, 1536 * gigabyte];
const hostMemory: UsualRange = [16 * gigabyte, 12_288 * gigabyte];
const diskSize: UsualRange = [4 * gigabyte, 16_384 * gigabyte];
const driveSize: UsualRange = [128 * gigabyte, 131_072 * gigabyte];
const datastoreSize: UsualRange = [256 * gigabyte, 262_143 * gigabyte];

/** A value that the import reads from a table. */
export interface InventoryField {
  /**
   * The names of its column, the best first, separated by commas. They match without case, spaces, signs and unit: `Memory` also matches
   * `MemoryGB` and `*Memory (In MB)`. `#` is the same as `Num`.
   */
  readonly names?: string;
  /** Its name in the report. */
  readonly title?: string;
  /** Set for sizes. */
  readonly usual?: UsualRange;
  readonly isCount?: true;
  /** Names that only match with a unit: `Disks (GB)` is a size, `Disks` a number. */
  readonly namesWithUnit?: string;
  /** If no column has one of its names, it is found among words that say nothing else, as in `VM Memory Allocated`. */
  readonly isLoose?: true;
  /** Further such words: the groups that its header can begin with, as in `Storage-Total Disk Size`. */
  readonly groups?: string;
}

const machineName = 'VM, VM Name, Virtual Machine, Virtual Machine Name';
const clusterName = 'Cluster, Cluster Name, Host Cluster, VM Host Cluster';

/** Beside the number of a state, exports have its word in a column such as `StatusString`. */
function withTextColumns(names: string): string {
  return ['', 'String', 'Text', 'Name'].flatMap((ending) => names.split(',').map((name) => name + ending)).join();
}

const place = {
  cluster: { names: clusterName },
  datacenter: { names: 'Datacenter, Datacenter Name' },
  vcenter: { names: 'VI SDK Server, vCenter, vCenter Server, VI SDK UUID, vCenter UUID' },
} as const;

/** The columns by which the rows of several sheets belong to one virtual machine. */
const machineKey = {
  name: { title: 'name', names: machineName },
  id: { names: 'VM ID, MOID, MOB ID' },
  host: { names: 'Host, VM Host, Host Name, ESX Host, ESXi Host, Computer Name, Hyper-V Host, Owner Node, Node' },
  ...place,
} as const;

/** What the other sheets of an export repeat about a virtual machine. It counts if the list lacks it. */
const machineDetails = {
  ...machineKey,
  state: { names: withTextColumns('Power State, Virtual Machine State, VM State, Power Status') },
  isTemplate: { names: 'Template, Is Template' },
  isPlaceholder: { names: 'SRM Placeholder' },
  folder: { names: 'Folder' },
} as const;

const virtualProcessors =
  'vCPUs, vCPU, Virtual CPU, Virtual CPUs, Num vCPU, Num vCPUs, vCPU Count, Number of vCPUs, Virtual Processors';

const sockets = {
  title: 'sockets',
  isCount: true,
  isLoose: true,
  names: 'Sockets, CPU Sockets, Num Sockets, vSockets, Socket, Sockel, Zócalos',
} as const;

const processors = {
  title: 'processors',
  isCount: true,
  isLoose: true,
  names:
    `${virtualProcessors}, Processor Count, CPU Count, Num CPU, ` +
    'Num CPUs, Number of CPUs, CPUs, CPU, Max CPU, Processors, vCores, Cores, CPU Cores, Num Cores, Number of Cores, Prozessoren, Kerne, ' +
    'Kerne gesamt, Processeurs, Procesadores, Cœurs, Coeurs, Núcleos',
} as const;

const coresPerProcessor = 'Cores per CPU, Cores per Processor, Kerne pro CPU, Kerne pro Prozessor';
const coresPerSocket =
  'Cores per Socket, Cores per Virtual Socket, Cores Socket, Cores p/s, Kerne pro Sockel, Kerne pro Socket, Cœurs par Socket, Coeurs par Socket, Núcleos por Socket';

const threadsPerCore = {
  title: 'threads of each core',
  isCount: true,
  isLoose: true,
  names: 'Threads per Core, Thread per Core, Threads Core, Threads pro Kern, Threads par Cœur, Threads par Coeur',
} as const;

const translatedMemory =
  'Arbeitsspeicher, Arbeitsspeichergröße, Mémoire, Taille de la mémoire, Memoria, Tamaño de memoria';

const memory = {
  title: 'memory',
  usual: machineMemory,
  isLoose: true,
  groups: 'Memory, RAM',
  names:
    'Memory, Provisioned Memory, Memory Startup, Startup Memory, Startup RAM, Configured Memory, Allocated Memory, Memory Size, ' +
    `Memory Capacity, Total Memory, RAM, vRAM, vMemory, Max Mem, Mem, RAM Size, Total RAM, Memory Static Max, ${translatedMemory}`,
} as const;

const storageColumn = { usual: diskSize, isLoose: true, groups: 'Storage, Disk' } as const;

/** Azure Migrate has a column for each disk, up to this number. */
export const maxDiskColumns = 20;

/** Further names of the first two disks. */
const diskRoles = [', OS Disk, System Disk, Boot Disk, OS Drive, OS', ', Data Disk, Data Drive, Data'];

const diskColumns = Object.fromEntries(
  Array.from({ length: maxDiskColumns }, (_, index): readonly [string, InventoryField] => {
    const disk = `Disk ${index + 1}`;
    const letter = String.fromCharCode('C'.charCodeAt(0) + index);
    const namesWithUnit = `${disk}, ${letter}, ${letter} Drive, Drive ${letter}, Disk ${letter}${diskRoles[index] ?? ''}`;
    return [`disk${index + 1}`, { ...storageColumn, title: 'disk', names: `${disk} Size`, namesWithUnit }];
  }),
) as Readonly<Record<`disk${number}`, InventoryField>>;

/** The fields of each kind of table. A column belongs to the first field that has its name. */
export const inventoryFields = {
  machines: {
    ...machineKey,
    name: {
      title: 'name',
      isLoose: true,
      names: `${machineName}, Name, Server Name, Server, Machine, Machine Name, Display Name, Name Label, Guest, Host Name, Computer Name, Host, Nom, Nombre`,
    },
    uuid: { names: 'VM UUID, Instance UUID, UUID, VM GUID, GUID, BIOS UUID, SMBIOS UUID, ID' },
    connection: { names: 'Connection State' },
    state: {
      title: 'state',
      isLoose: true,
      names: withTextColumns(
        'Power State, Virtual Machine State, State, VM State, Power, Power Status, VM Status, Zustand, Betriebszustand, État, Estado, Stato, Status',
      ),
    },
    isRunning: { title: 'state', names: 'Is Running, Running, Powered On' },
    processors,
    sockets,
    // Beside sockets, this takes the columns for the processors that are called cores.
    cores: { title: 'cores of each socket', isCount: true },
    coresPerProcessor: {
      title: 'cores of each processor',
      isCount: true,
      isLoose: true,
      names: `Cores per vCPU, Cores vCPU, ${coresPerProcessor}`,
    },
    coresPerSocket: {
      title: 'cores of each socket',
      isCount: true,
      isLoose: true,
      names: `${coresPerSocket}, vCPUs per Socket, CPUs per Socket`,
    },
    threadsPerCore,
    memory,
    assignedMemory: { title: 'memory in use', usual: machineMemory, names: 'Memory Assigned, Assigned Memory' },
    storage: {
      ...storageColumn,
      title: 'storage',
      names:
        'Total Disk Capacity, Virtual Disk Size, Provisioned Space, Provisioned Storage, Total Storage, Storage Size, Total Disk Size, Total Disk, ' +
        'Disk Size, Disk Space, Disk Capacity, Total Size, VHD Size, Capacity, Storage, Max Disk, Disk, HDD, Festplatte, Disk Sizes, VHD Sizes, ' +
        'Bereitgestellter Speicherplatz, Espace provisionné, Espacio aprovisionado',
      namesWithUnit: 'Disks, Size, VHD, VHDX, VMDK, vDisk, Hard Disk, Drive, Space, Speicherplatz',
    },
    provisioned: { ...storageColumn, title: 'provisioned storage', names: 'Provisioned' },
    storageInUse: {
      ...storageColumn,
      title: 'storage in use',
      names:
        'In Use, Storage In Use, Virtual Disk Used, Used Space, Used Storage, Storage Used, Disk Used, Used Disk, ' +
        'Verwendeter Speicherplatz, Espace utilisé, Espacio utilizado',
      namesWithUnit: 'Consumed, Used',
    },
    ...diskColumns,
    // These columns are found by their cells.
    diskSettings: {},
    isTemplate: machineDetails.isTemplate,
    isPlaceholder: machineDetails.isPlaceholder,
    folder: machineDetails.folder,
    volume: {
      names:
        'Volume, Volumes, Volume Name, CSV, CSVs, CSV Name, CSV Volume, Cluster Shared Volume, Cluster Shared Volumes, Cluster Volume, ' +
        'Datastore, Datastores, Datastore Name',
    },
    priority: { names: 'HA Restart Priority, Priority' },
    rules: { names: 'Cluster rule(s)' },
    ruleNames: { names: 'Cluster rule name(s)' },
    guestOs: {
      names:
        'OS according to the VMware Tools, OS Tools, OS according to the configuration file, VM OS, Guest OS, OS Name, Operating System, OS',
    },
    firmware: { names: 'Firmware, Boot Type, Generation' },
    // The user names these columns.
    tier: { title: 'tier' },
    application: { title: 'application' },
    serverType: { names: 'Server Type, Type' },
  },
  details: machineDetails,
  processors: { ...machineDetails, processors },
  memory: { ...machineDetails, memory: { ...memory, names: `Size, ${memory.names}` } },
  disks: {
    ...machineDetails,
    disk: { names: 'Disk' },
    size: { title: 'size', usual: diskSize, names: 'Capacity, Size, Disk Size' },
    path: { names: 'Path, Disk Path, Filename' },
    isOptical: { names: 'CDROM, Is CDROM, DVD, Is DVD, Optical' },
    deviceType: { names: 'Device Type, Disk Type, Drive Type, Media, Media Type, Device, Type' },
    isRaw: { names: 'Raw' },
    isThin: { names: 'Thin, Thin Provisioned' },
    sharingMode: { names: 'Sharing Mode' },
    sharedBus: { names: 'Shared Bus' },
    lun: { names: 'Raw LUN ID' },
  },
  hosts: {
    name: {
      title: 'name',
      isLoose: true,
      names: 'Host, Host Name, Name, Host IP, Node, Server, Server Name, Nom, Nombre',
    },
    ...place,
    memory: {
      ...memory,
      usual: hostMemory,
      names: `# Memory, Memory, Memory Size, Memory Total, Total Memory, Memory Capacity, RAM, Max Mem, Mem, ${translatedMemory}`,
    },
    threads: {
      title: 'logical processors',
      isCount: true,
      isLoose: true,
      names: 'CPU Threads, Threads, Logical Processors, Logical Processor Count, Logical CPUs, Logical Cores',
    },
    cores: {
      title: 'cores',
      isCount: true,
      isLoose: true,
      names: '# Cores, Num CPU Cores, CPU Cores, Cores, Kerne, Cœurs, Coeurs, Núcleos',
    },
    sockets: { ...sockets, names: `${sockets.names}, # CPU, CPUs` },
    coresPerSocket: {
      title: 'cores of each socket',
      isCount: true,
      isLoose: true,
      names: `${coresPerSocket}, ${coresPerProcessor}`,
    },
    threadsPerCore,
    hasHyperThreading: { names: 'HT Active, Hyperthreading Active, Hyperthreading Enabled, Hyperthreading, HT, SMT' },
    processorModel: { names: 'CPU Model, CPU Description, Processor Type' },
    drives: {
      title: 'drives',
      isCount: true,
      names:
        'Drives, Capacity Drives, Data Drives, Drive Count, Num Drives, Number of Drives, Drives per Node, Laufwerke',
    },
    driveSize: {
      title: 'size of each drive',
      usual: driveSize,
      names: 'Drive Size, Capacity Drive Size, Drive Capacity, Size per Drive, Laufwerksgröße',
    },
    isInMaintenance: { names: 'In Maintenance Mode, Maintenance Mode' },
  },
  datastores: {
    name: { title: 'name', names: 'Name, Datastore, Datastore Name' },
    size: { title: 'size', usual: datastoreSize, names: 'Capacity' },
    hosts: { names: 'Hosts' },
  },
  clusters: {
    name: { title: 'name', names: `Name, ${clusterName}` },
    id: { names: 'MOID' },
    vcenter: place.vcenter,
    failoverLevel: { names: 'Failover Level' },
    hasHa: { names: 'HA Enabled' },
    hasAdmissionControl: { names: 'Admission Control Enabled' },
    priority: { names: 'Restart Priority' },
  },
} as const satisfies Readonly<Record<string, Readonly<Record<string, InventoryField>>>>;

/** Words around the name of a loose field that do not change its meaning. */
export const fillerWords = {
  machines: 'VM, Virtual Machine, Virtual, Guest, Server, Machine, Instance',
  hosts: 'Host, Node, Server, Physical, Installed, ESX, ESXi, Hypervisor',
  any: 'Total, Configured, Allocated, Assigned, Provisioned, Current, Max, Maximum, Of',
  figures: 'General, Hardware, Compute, Config, Configuration, Resources, Sizing',
  counts:
    'Num, Number, No, N, Nb, Nbr, Nbre, Nr, Nro, Nombre, Número, De, Count, Cnt, Qty, Qté, Quantity, Cant, Cantidad, Anzahl, Anz, Aantal, CPU, Processor',
  sizes: 'Size, Capacity, Amount, Space, Allocation',
} as const;

/** Columns that are the use of the moment if the table also has them with `Max` in front, as Proxmox does. */
export const usageColumns = 'Mem, CPU, Disk';

/** Columns for the number of equal virtual machines in a row. They are not read. */
export const quantityColumns = 'Qty, Quantity, Count, VM Count, Number of VMs, Instances, Anzahl';

/** The keys of columns that seem to be about processors, memory or storage. */
export const relevantColumn =
  /cpu|core|kern|socket|thread|pro[cz]essor|mem|^v?ram|ram$|speicher|disk|drive|storage|vhd|vmdk|hdd|ssd|size|capacity/;

/** The keys of columns in which the rows of one virtual machine differ, if a list has a row for each adapter or disk. */
export const deviceColumns = {
  adapter: /mac(?!hine)|adapter|^v?nic|network|vlan|subnet|switch|portgroup|^ip|ip(?:v[46])?(?:address(?:es)?)?$/,
  disk: /disk|drive|vhd|vmdk|volume|datastore|container|controller|path|file|scsi|lun|label|thin|format/,
} as const;

/** Those of them that name one adapter or disk. An address, a network or a datastore can as well be that of another virtual machine. */
export const deviceLabels = {
  adapter: /mac(?!hine)|^(?:v?nic|(?:network)?adapter)(?:name|label|id|key|num|number|no|index)?$/,
  disk: /^(?:vm|v|virtual)?(?:hard)?(?:disk|drive|volume|vhdx?|vmdk|hdd|festplatte|laufwerk)(?:name|label|uu?id|id|key|num|number|no|index|letter|path|file|filename|filepath)?$|^(?:file|filename|deviceindex|controllerlocation)$|^(?:scsi|lun)(?:id|unit)?$/,
  address: /mac(?!hine)|^ip|ip(?:v[46])?address$/,
  /** A network only names an adapter if the rows are equal in all else. */
  network: /^(?:vm|v|virtual)?(?:network|portgroup|vlan|switch)(?:name|label|id)?$/,
  /** Cells that name a disk, whatever their column is called. */
  diskCell:
    /\.(?:vmdk|a?vhd[xs]?|qcow2|vdi|raw)$|^(?:(?:hard )?disk|festplatte) ?\d+$|^(?:scsi|ide|sata|virtio) ?\d+(?::\d+)?$|^[c-z]:\\?$/i,
} as const;

const countOf = '(?:(?:num|number|no|nb|anzahl)(?:of)?)?(?:v|virtual|hard|network|netzwerk)?';

/** The keys of columns with the number of adapters or disks. */
export const deviceCounts = {
  adapter: new RegExp(`^${countOf}(?:nic|adapter|interface|card|karte)(?:s|n|s?count)$`),
  disk: new RegExp(`^${countOf}(?:disk|drive|vhdx?|vmdk|festplatte)(?:s|n|s?count)$`),
} as const;

/** Checks whether a field is a size of virtual disks. */
export const isDiskSize = ({ usual }: InventoryField): boolean => usual === diskSize;

/** Checks whether a cell has an id, and not a sign that there is none. */
export function isId(text: string | undefined): boolean {
  return text !== undefined && !/^(?:[^\p{L}1-9]*|#?n\/?a|none|null|unknown|tbd)$/iu.test(text);
}

/** What tells a list of hosts from a list of virtual machines. Both have names, processors and memory. */
export const listSigns = {
  machineColumns: `${machineName}, ${virtualProcessors}, vCores, vRAM, VM ID, VM UUID, Guest OS, VM OS`,
  hostColumns:
    /^(?:cpu|processor)(?:model|type|description)$|^(?:total|cpu|num|numberof)?threads$|^logical(?:cpu|processor|core)|hyperthreading|^htactive$|^(?:hypervisor|esxi?|ahv)version$|^(?:num|numberof|total|running)vms$|^vmcount$|^servicetag$|maintenancemode$/,
  /** Columns that no list of hosts has. A host can have a number of virtual processors. */
  guestColumns: /^(?:guest|vm)(?:os|mem$)|^(?:vmware)?tools|^gastbetriebssystem/,
  /** Few lists of hosts have these. */
  provisionedColumns:
    /^provisioned(?:space|storage)$|^(?:bereitgestellterspeicher|espaceprovisionne|espacioaprovisionado)/,
  /** The memory of a host, or what a virtual machine takes of it. */
  hostMemory:
    /^(?:consumed)?host(?:mem|memory|ram|arbeitsspeicher|speicher)(?:usage|consumed)?$|^mem(?:oire|oria)?(?:d|de|del)?(?:hote|host)$/,
  hostState: /^(?:connected|disconnected|not ?responding|maintenance|verbunden|wartung|connecté|conectado)/i,
  /** Names of sheets that can only mean hosts, unlike `Session hosts`. `Hosts (2)` is a copy, but `Host 2` can list the guests of one. */
  hostSheet:
    /^(?:\d{4,})?(?:(?:old|current|physical|cluster|vmware|esxi?|hyperv|ahv|nutanix|proxmox|kvm|xen|vm)*(?:hosts?|nodes?|hypervisors?|esxi?)(?:list|info|inventory|ahv|esxi?|hyperv)*|physicalservers?|hardware)(?:(?<=s|list|inventory)(?:\d|export|copy)+)?$/,
} as const;

export type TableKind = keyof typeof inventoryFields;
export type FieldName<Kind extends TableKind> =
  (keyof (typeof inventoryFields)[Kind] & string) | (Kind extends 'machines' ? `disk${number}` : never);

interface TableSigns {
  /** Names of its sheet or CSV file. */
  readonly sheet: RegExp;
  /** For a sheet with another name: sets of columns. The table must have all columns of one set. */
  readonly columns: readonly string[];
  /** Sets of columns that only other tables have. */
  readonly never?: readonly string[];
}

/**
 * How the kinds of tables are recognized, in this order. Any other table with memory is a list of virtual machines or of hosts: see `listSigns`.
 */
export const tableSigns: Readonly<Record<TableKind, TableSigns>> = {
  machines: { sheet: /vInfo|VMs/, columns: ['VM, Power State, CPUs, Memory'] },
  disks: {
    sheet: /vDisk/,
    columns: ['VM, Disk, Capacity', 'VM, Filename, Capacity'],
    // The volumes inside a guest have the same columns, and their free space.
    never: ['Disk, Free', 'Disk, Free Space', 'Disk, Used Space', 'Memory', 'RAM'],
  },
  processors: { sheet: /vCPU/, columns: ['VM, CPUs, Sockets, Max'] },
  memory: { sheet: /vMemory/, columns: ['VM, Size, Overhead', 'VM, Size, Reservation'] },
  hosts: {
    sheet: /vHosts?|ESXi? Hosts/,
    columns: ['Host, # Memory, # Cores', 'Name, Memory Total', 'Host Name, CPU Sockets, CPU Cores'],
    never: ['VM', 'VM Name'],
  },
  datastores: { sheet: /vDatastore/, columns: ['Name, Capacity, Type, Hosts', 'Name, Capacity, Type, Free'] },
  clusters: { sheet: /vCluster/, columns: ['Name, Num Hosts'] },
  details: { sheet: /(?:vTools|vNetwork|vPartition|vCD|vUSB|vSnapshot)$/i, columns: [] },
};

/** Sheets that say nothing about the design, although some have the name of a virtual machine and a size. Partitions are a last resort. */
export const ignoredSheets =
  /(?:vPartition|vNetwork|vCD|vUSB|vSnapshot|vTools|vSource|vRP|vHBA|vNIC|vSwitch|vPort|vSC_VMK|vMultiPath|vLicense|vFileInfo|vHealth|vMetaData|(?:VM|ESX) Performance|Host Devices)$/i;

/** The words for the state of a virtual machine, in lower case and without spaces. A paused one keeps its memory. */
export const powerStateWords = {
  running:
    /^(?:poweredon|poweron|on|running|started|up|online|active|paused|yes|true|an|ein|eingeschaltet|aktiv|soustension|encendid[oa]|acces[oa])$/,
  off: /^(?:poweredoff|poweroff|off|stopped|shutoff|shutdown|turnedoff|halted|down|offline|notrunning|deallocated|stored|inactive|retired|decomm?issioned|no|false|aus|ausgeschaltet|inaktiv|stillgelegt|horstension|apagad[oa]|spent[oa])$/,
  saved: /^(?:suspended|saved|savedstate)$/,
} as const;

/** A column header, split into its name and unit. */
export interface ColumnHeader {
  /** In lower case, only letters and digits. */
  readonly key: string;
  readonly unit: InventoryUnit | undefined;
}

/** Returns the unit that a text such as `GiB`, `G` or the French `Go` stands for. All are binary, as in Windows and VMware. */
export function unitNamed(text: string): InventoryUnit | undefined {
  if (/^bytes?$/i.test(text)) return 'bytes';
  const standard = standardUnit('size', text.replace(/(?<=^.)(?:bytes?|i?o)$/i, 'B'));
  return inventoryUnits.find((unit) => unit === standard);
}

const unitInBrackets = /[([]\s*(?:in |en )?(\w+)\s*[)\]]/i;
const unitAsWord = /(?:^|[\s_])(?:in |en )?([KMGT]i?B|(?<=en )[KMGT]o)(?:[\s_]+(?:of\s+)?|$)/i;

/** Properties of objects that only group others, as in `cpu.topology.cores`. */
export const groupingProperties = 'spec|resources|config|configuration|hardware|topology';

/** Splits a header such as `Provisioned Memory (MiB)`, `MemoryGB` or `GB RAM`. */
export function parseHeader(text: string): ColumnHeader {
  for (const pattern of [unitInBrackets, unitAsWord]) {
    const unit = unitNamed(pattern.exec(text)?.[1] ?? '');
    if (unit) return { key: columnKey(text.replace(pattern, '')), unit };
  }
  const { key, unit } = splitColumnKey(text);
  return { key, unit: unitNamed(unit) };
}

/** Returns the keys of a list of names in the tables above. */
export function columnKeys(names: string | undefined): readonly string[] {
  return names?.split(',').map(columnKey) ?? [];
}
