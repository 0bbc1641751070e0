/** Makes one host of the entries that several lists or rows have for it. */
import { append } from '../../../util/arrays';
import { nodeKey } from '../cluster/records';
import type { ImportReport } from '../remark';
import type { InventoryHost } from './elements';

/** A name may lack its domain, and an entry its place. */
function isSameHost(first: InventoryHost, second: InventoryHost): boolean {
  const hasDomains = first.name.includes('.') && second.name.includes('.');
  const fields = ['cluster', 'datacenter', 'vcenter', ...(hasDomains ? (['name'] as const) : [])] as const;
  return fields.every((field) => new Set([first, second].flatMap((host) => host[field]?.toLowerCase() ?? [])).size < 2);
}

function merged(first: InventoryHost, second: InventoryHost): InventoryHost {
  const { processors, notes } = first.processors === undefined ? second : first;
  return {
    name: first.name,
    cluster: first.cluster ?? second.cluster,
    datacenter: first.datacenter ?? second.datacenter,
    vcenter: first.vcenter ?? second.vcenter,
    memory: first.memory ?? second.memory,
    cores: first.cores ?? second.cores,
    drives: first.drives ?? second.drives,
    driveSize: first.driveSize ?? second.driveSize,
    vendor: first.vendor ?? second.vendor,
    isPaused: first.isPaused || second.isPaused,
    processors,
    notes,
  };
}

/** An entry is compared with this many earlier hosts whose names begin alike, so that a huge list stays fast. */
const maxCompared = 256;

export function mergeRepeatedHosts(hosts: readonly InventoryHost[], report: ImportReport): readonly InventoryHost[] {
  const entries: { host: InventoryHost }[] = [];
  const byName = new Map<string, typeof entries>();
  const repeated = new Set<string>();
  for (const host of hosts) {
    const key = nodeKey(host.name);
    const known = byName
      .get(key)
      ?.slice(-maxCompared)
      .find((entry) => isSameHost(entry.host, host));
    if (known) {
      known.host = merged(known.host, host);
      repeated.add(known.host.name);
    } else {
      const entry = { host };
      entries.push(entry);
      append(byName, key, entry);
    }
  }
  for (const name of repeated)
    report.leaveOutRow(
      name,
      (names) => `Hosts that are listed several times count once, with their first figures: ${names}.`,
    );
  return entries.map(({ host }) => host);
}
