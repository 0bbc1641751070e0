/** Adds replications and backups, with their destinations and the `protected_by` of what they copy. */

import type { Edit } from '../../language/declaration';
import { blocks } from '../../language/schema/schema';
import { writeDuration } from '../../language/schema/units';
import { writeName, writeString } from '../../language/tokens';
import { membersBehind } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import {
  dataOwnersOf,
  replicationIntervals,
  roleOfOwner,
  whyNotCopied,
  type Copy,
  type DataHolder,
} from '../../model/copies';
import type { Design } from '../../model/design';
import { formatDuration } from '../../model/duration';
import { allGroups, findGroup } from '../../model/guest-clusters';
import { machinesOf } from '../../model/owners';
import { siteOf } from '../../model/sites';
import type { Ref } from '../../model/values';
import { distinct, groupBy, present } from '../../util/arrays';
import { releaseName } from '../queries/releases';
import { addBlocks, addDefault, inLineBreaksOf, withValues, type NewTopBlock, type WrittenValues } from './new-blocks';
import { selectedMembers } from './new-targets';
import {
  attributesOf,
  field,
  keyIn,
  textsIn,
  writeNames,
  type NewField,
  type NewText,
  type TemplateContext,
  type TemplateOf,
} from './templates';
import { addToList, attributeIn, replaceKeepingComments } from './text';

/** Returns the blocks that get the lists: that of the role, unless a virtual machine differs from the others in it. */
function listHoldersOf(cluster: Cluster, owners: readonly DataHolder[]): readonly DataHolder[] {
  const all = new Set(owners);
  return distinct(
    owners.map((owner) => {
      const role =
        owner.kind === 'guest_cluster' || owner.values.protected_by ? undefined : roleOfOwner(cluster, owner);
      return role && machinesOf(role).every((machine) => all.has(machine)) ? role : owner;
    }),
  );
}

function listedFor(cluster: Cluster, owner: DataHolder): readonly Ref[] {
  if (owner.kind === 'guest_cluster') return [];
  return owner.values.protected_by ?? roleOfOwner(cluster, owner)?.values.protected_by ?? [];
}

/** Takes a copy out of `protected_by`. An empty list stays, so that no other one is inherited. */
export function removeProtection(cluster: Cluster, copy: Copy, owners: readonly DataHolder[]): readonly Edit[] {
  return listHoldersOf(cluster, owners).flatMap((holder) => {
    const written = attributeIn(holder.block, 'protected_by')?.value;
    const list = writeNames(listedFor(cluster, holder).filter(({ key }) => key !== copy.key));
    return written
      ? replaceKeepingComments(holder.declaration, written.span, list)
      : withValues(holder, { protected_by: list });
  });
}

/** Adds a copy to the `protected_by` of virtual machines and other roles: in `defaults`, if all roles of a file get it. */
export function protectWith(design: Design, name: string, owners: readonly DataHolder[]): readonly Edit[] {
  const { cluster } = design;
  const listFor = (holder: DataHolder): string => writeNames([...listedFor(cluster, holder), { name }]);
  const extend = (holder: DataHolder): readonly Edit[] => {
    const list = attributeIn(holder.block, 'protected_by')?.value;
    return list?.kind === 'list'
      ? [addToList(holder.declaration, list, [writeName(name)])]
      : withValues(holder, { protected_by: listFor(holder) });
  };
  const inheritsInFile = ({ kind, block, declaration }: DataHolder): string | undefined =>
    kind === 'group' && !attributeIn(block, 'protected_by') ? declaration.file : undefined;
  const heirs = groupBy(allGroups(cluster), inheritsInFile);
  const lacking = owners.filter((owner) => !listedFor(cluster, owner).some(({ key }) => key === name.toLowerCase()));
  return [...groupBy(listHoldersOf(cluster, lacking), inheritsInFile)].flatMap(([file, holders]) => {
    const areAll = file !== undefined && holders.length > 1 && holders.length === heirs.get(file)?.length;
    return (
      (areAll ? addDefault(design, holders[0], { protected_by: listFor(holders[0]) }) : undefined) ??
      holders.flatMap(extend)
    );
  });
}

export interface NewCopy {
  readonly kind: Copy['kind'];
  readonly name: string;
  /** Its attributes. */
  readonly values?: WrittenValues;
  /** A new server that becomes its destination. Its site is added if the design lacks it. `memory` is written: `96GB`. */
  readonly server?:
    { readonly name: string; readonly site?: string | undefined; readonly memory?: string | undefined } | undefined;
  /** The default is all that it can hold. */
  readonly owners?: readonly DataHolder[] | undefined;
}

function writeCopy(design: Design, { kind, name, values = {}, server, owners }: NewCopy): NewText {
  const { cluster } = design;
  const destination = server ? writeName(server.name) : values['destination'];
  const added: NewTopBlock[] = [{ keyword: kind, label: name, attributes: { ...values, destination } }];
  if (server) {
    const declared = cluster.sites.get(server.site?.toLowerCase());
    const site = declared?.name ?? server.site;
    if (site !== undefined && !declared) added.push({ keyword: 'site', label: site });
    added.push({
      keyword: 'server',
      label: server.name,
      attributes: { site: site && writeName(site), memory: server.memory },
    });
  }
  const key = keyIn(destination);
  const copied =
    owners ?? dataOwnersOf(cluster).filter((owner) => owner.key !== key && !whyNotCopied(cluster, kind, owner));
  return { blocks: added, edits: protectWith(design, name, copied) };
}

/** Returns the edits that add a copy. The names must be free: see `UnusedValues`. */
export function addProtection(design: Design, copy: NewCopy): readonly Edit[] {
  const { edits = [], blocks: added = [] } = writeCopy(design, copy);
  return inLineBreaksOf(design, [...edits, ...addBlocks(design, added)]);
}

/** A role stands for its virtual machines. */
function ownersNamed(cluster: Cluster, name: string): readonly DataHolder[] {
  const machine = cluster.virtualMachines.get(name.toLowerCase());
  const role = findGroup(cluster, name.toLowerCase());
  if (machine ?? !role) return present(machine);
  return machinesOf(role).length > 0 ? machinesOf(role) : [role];
}

function protectsField(context: TemplateContext): NewField {
  const { cluster } = context;
  const needed = new Set(selectedMembers(context).flatMap((member) => [...membersBehind(cluster, member)]));
  const owners = dataOwnersOf(cluster).filter((owner) => needed.has(owner));
  return {
    name: 'protects',
    schema: {
      type: 'references',
      need: 'none',
      to: 'virtual_machine',
      orTo: ['group'],
      doc: 'Virtual machines and roles that it copies.',
    },
    value: owners.length > 0 ? writeNames(owners) : undefined,
    automatic: 'all that it can copy',
  };
}

/** Proposes a site without nodes, because a copy should outlast them. */
function siteField({ cluster }: TemplateContext): NewField {
  const remote = cluster.sites.all.find(({ key }) => !cluster.nodes.all.some((node) => siteOf(cluster, node) === key));
  return {
    name: 'site',
    label: 'Site of a new server',
    schema: { type: 'string', doc: 'The name of a site. It is added if the design does not have it.' },
    value: remote && writeString(remote.name),
  };
}

export function copyTemplate(kind: Copy['kind'], firstName: string, serverName: string): TemplateOf {
  return (context) => {
    const { design, cluster, offered, unused } = context;
    const choices = replicationIntervals(cluster).map((ms) => ({
      value: writeDuration(ms),
      label: formatDuration(ms),
    }));
    if (kind === 'replication' && choices.length === 0)
      return { refused: `Hyper-V Replica needs ${releaseName(blocks.replication.since)} or later.` };
    return {
      name: offered.name(firstName),
      fields: [
        { ...field(kind, 'destination'), automatic: 'a new server' },
        siteField(context),
        ...(kind === 'backup'
          ? [field(kind, 'interval', '1d'), field(kind, 'restore_speed')]
          : [
              { ...field('server', 'memory'), label: 'Memory of a new server' },
              { ...field(kind, 'interval', '5m'), choices },
              field(kind, 'method'),
            ]),
        protectsField(context),
      ],
      write: (name, values) => {
        const { destination, site, memory, protects } = values;
        return writeCopy(design, {
          kind,
          name,
          values: attributesOf(kind, values),
          server: destination ? undefined : { name: unused.name(serverName), site: textsIn(site)[0], memory },
          owners: protects ? textsIn(protects).flatMap((owner) => ownersNamed(cluster, owner)) : undefined,
        });
      },
    };
  };
}
