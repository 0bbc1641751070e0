/** The rule `quorum/witness-unsuitable`, explained in docs/rules/quorum/witness-unsuitable.md. */

import type { Fix, Related } from '../../../language/declaration';
import { writeSize } from '../../../language/schema/units';
import { writeString } from '../../../language/tokens';
import type { Cluster } from '../../../model/cluster';
import { findComputer } from '../../../model/collection';
import type { ClusterNode, Disk, Group, Resource } from '../../../model/elements';
import {
  isSharePath,
  isWitnessUnusable,
  lacksImportedPath,
  modelForWitness,
  witnessDefectOf,
  witnessKinds,
} from '../../../model/quorum';
import { computerOfPath, hasComputerName } from '../../../model/shares';
import { siteOf } from '../../../model/sites';
import type { WitnessValue } from '../../../model/values';
import { formatList } from '../../../util/text';
import { setAttribute } from '../../edits/text';
import type { Checked } from '../../facts/types';
import { quorumsIn, type QuorumScope } from '../../queries/quorum';
import { blockLabelOf } from '../../queries/syntax';
import { isTooSmallForWitness, minWitnessBytes, witnessObstaclesOf } from '../../queries/witness-disk';
import type { DeclarationRule } from '../../rule';
import { sharePlaceholder, useFreeDisk, useServers, useShare, useWritten } from './witness-fixes';

/** Finds witnesses that do not work, or that fail together with the nodes. */
export const witnessUnsuitable: DeclarationRule = {
  code: 'quorum/witness-unsuitable',
  severity: 'error',
  about: ['cluster', 'guest_cluster'],
  check: (bound, design) =>
    quorumsIn(bound, design.cluster).flatMap((scope) => {
      const { quorum } = scope;
      const [witness, fault] = [quorum?.values.witness, faultOf(design, scope)];
      if (!witness || !fault) return [];
      return { ...fault, place: witness.place };
    }),
};

interface Fault {
  readonly severity?: 'warning';
  readonly message: string;
  readonly detail?: string;
  readonly related: readonly Related[];
  readonly fixes: readonly Fix[];
}

function faultOf(design: Checked, scope: QuorumScope): Fault | undefined {
  const { quorum, model, isHost } = scope;
  const witness = quorum?.values.witness;
  const kind = witnessKinds[model];
  if (!witness || kind === undefined) return undefined;
  const written = witnessKinds[modelForWitness(design.cluster, witness)] ?? kind;
  const disk = design.cluster.disks.get(witness.key);
  // An account can have the name of a computer.
  const isAccount = kind === 'account' && written === 'share' && !isSharePath(witness.text);
  const isKind = kind === 'disk' ? !isSharePath(witness.text) : written === kind || isAccount;
  if (!isKind) {
    const required = `${model} requires ${nouns[kind]} as its witness`;
    if (!witness.quoted && !disk)
      return {
        message: `${required}, in quotation marks.`,
        related: [],
        fixes: kind === 'share' ? [useShare(scope)] : [],
      };
    const message = `${required}, but ${witness.text} is ${nouns[written]}.`;
    return { message, related: [], fixes: useWritten(design, scope) };
  }
  // Other rules report a disk that is not declared.
  const defect = witnessDefectOf(design.cluster, quorum);
  if (defect && defect !== 'disk' && !lacksImportedPath(quorum))
    return formFault(design, scope, witness, defects[defect]);
  if (!isHost) return undefined;
  if (kind === 'disk') return disk && diskFault(design, scope, disk);
  return kind === 'share' ? shareFault(design, scope, witness.text) : undefined;
}

const nouns = { disk: 'a disk', share: 'a file share', account: 'the name of an account' } as const;

const defects = {
  share: 'it names no share',
  account: 'it is not a disk, a file share or a storage account',
  release: 'a cloud witness needs Windows Server 2016 or later',
} as const;

function formFault(design: Checked, scope: QuorumScope, witness: WitnessValue, why: string): Fault {
  const { cluster } = design;
  const asDisk = witness.text.includes('\\') ? [] : useFreeDisk(design, scope);
  const problem = isWitnessUnusable(cluster, scope.quorum)
    ? `has no vote: ${why}`
    : 'is not a disk, a file share or a possible name of a storage account';
  return {
    message: `The witness "${witness.text}" ${problem}.`,
    detail: String.raw`Write a share as "\\SERVER\Share", a declared disk by its name, and an account in lowercase letters and digits. For no witness, remove the attribute.`,
    related: [],
    fixes: [...asDisk, ...respell(cluster, scope, witness), useShare(scope)],
  };
}

/** Corrects the backslashes in front of a share, or the capitals of an account. */
function respell(cluster: Cluster, { quorum }: QuorumScope, witness: WitnessValue): readonly Fix[] {
  const { text, key, place } = witness;
  const isShare = /^\\?[^\\:]+\\/.test(text);
  const meant = isShare ? text.replace(/^\\?/, '\\\\') : key;
  const respelt = quorum && { ...quorum, values: { ...quorum.values, witness: { ...witness, text: meant } } };
  if (witnessDefectOf(cluster, respelt) !== undefined) return [];
  const newText = writeString(meant);
  return [
    {
      title: `Change to ${newText}${isShare ? '' : ', as a cloud witness'}`,
      preferred: false,
      edits: [{ place, newText }],
    },
  ];
}

function diskFault(design: Checked, scope: QuorumScope, disk: Disk): Fault | undefined {
  const obstacles = witnessObstaclesOf(design, disk);
  if (obstacles.length === 0) return undefined;
  const enlarge: Fix = {
    title: `Enlarge disk ${disk.name} to ${writeSize(minWitnessBytes)}`,
    preferred: false,
    edits: [setAttribute(disk, 'size', writeSize(minWitnessBytes))],
  };
  return {
    message: `Disk ${disk.name} cannot be the witness of ${scope.element.name}: it ${formatList(obstacles)}.`,
    related: [{ place: blockLabelOf(disk), message: `Disk ${disk.name} is declared here.` }],
    fixes: [...(isTooSmallForWitness(disk) ? [enlarge] : []), ...useFreeDisk(design, scope), useShare(scope)],
  };
}

function shareFault(design: Checked, scope: QuorumScope, text: string): Fault | undefined {
  const { cluster } = design;
  if (text === sharePlaceholder) {
    const message = `The witness ${text} of ${scope.element.name} is only a placeholder.`;
    const detail = 'Write the path of your file share.';
    return { severity: 'warning', message, detail, related: [], fixes: [] };
  }
  if (!isSharePath(text)) return undefined;
  const computer = computerOfPath(cluster, text);
  const resource = serverOfShare(cluster, computer);
  const host = resource ?? nodeOrRoleWithShare(cluster, computer);
  if (!host) return siteFault(cluster, text, computer);
  return {
    ...(!resource && { severity: 'warning' }),
    message: `The witness ${text} of ${scope.element.name} depends on the cluster itself: it is on ${host.name}.`,
    detail: 'If its node fails, the witness is lost just when its vote is needed.',
    related: [{ place: blockLabelOf(host), message: `${host.name} is declared here.` }],
    fixes: [...useFreeDisk(design, scope), ...useServers(cluster, scope, text), useShare(scope)],
  };
}

function siteFault(cluster: Cluster, path: string, computer: string): Fault | undefined {
  const server = findComputer(cluster.servers, computer);
  if (!server) return undefined;
  const actual = cluster.sites.get(siteOf(cluster, server));
  const stated = cluster.sites.get(cluster.settings?.values.witness_site?.key);
  if (!actual || !stated || actual.key === stated.key) return undefined;
  return {
    severity: 'warning',
    message: `The witness ${path} is on server ${server.name} in site ${actual.name}, but witness_site is ${stated.name}.`,
    detail: `It counts as lost with either site. Correct the site of ${server.name}, or remove witness_site.`,
    related: [{ place: blockLabelOf(server), message: `${server.name} is declared here.` }],
    fixes: [],
  };
}

/** Returns the virtual machine or clustered name with a share. It only looks up names, so an edit elsewhere does not run the rule. */
function serverOfShare({ virtualMachines, resources }: Cluster, computer: string): Resource | undefined {
  const resource = findComputer(resources, computer);
  const isName = resource?.kind === 'network_name' || resource?.kind === 'file_server';
  return findComputer(virtualMachines, computer) ?? (isName ? resource : undefined);
}

/** Returns the node with a share, or the role that is named after its computer name. */
function nodeOrRoleWithShare({ nodes, groups }: Cluster, computer: string): ClusterNode | Group | undefined {
  const role = findComputer(groups, computer);
  return findComputer(nodes, computer) ?? (role && hasComputerName(role, computer) ? role : undefined);
}
