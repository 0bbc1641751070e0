/** Converts ("binds") a top-level declaration to elements of the model, with its references and findings. */

import type { Declaration, Finding } from '../../language/declaration';
import { isBlockName, isTopKeyword } from '../../language/schema/schema';
import type { Block } from '../../language/tree';
import { trimmedToLength, ofEach, concatenated } from '../../util/arrays';
import { maxScenarioActions } from '../../util/limits';
import { formatNumber } from '../../util/text';
import {
  type Application,
  type Tier,
  type Replication,
  type Backup,
  isDiskResource,
  isVirtualMachine,
  type AffinityRule,
  type ClusterSettings,
  type Disk,
  type DiskResource,
  type Group,
  type GuestCluster,
  type Network,
  type NlbCluster,
  type Quorum,
  type Rack,
  type Resource,
  type RuleSettings,
  type Scenario,
  type Site,
  type Storage,
  type VirtualMachine,
  type Volume,
  type Workload,
  type DeclaredNode,
  type Server,
  type Switch,
} from '../elements';
import { bindElement, blocksIn, type Binding } from './element';
import { bindGroup, bindVirtualMachine } from './group';
import { bindDiskReplica, bindNode, checkDefaultAdapters } from './infrastructure';
import type { Defaults } from './read-values';
import { silentReporter, createReporter, singleNamespaces, type ReferenceUse } from './report';
import { checkStructure } from './structure';
import { wordsIn, type WrittenWords } from './written-words';

/** The elements that top-level blocks declare, by kind. */
export interface DeclaredElements {
  readonly cluster: ClusterSettings & { readonly quorum: Quorum | undefined; readonly rules: RuleSettings | undefined };
  readonly network: Network;
  readonly node: DeclaredNode;
  readonly switch: Switch;
  readonly server: Server;
  readonly site: Site;
  readonly rack: Rack;
  readonly storage: Storage;
  readonly disk: Disk;
  readonly group: Group;
  readonly affinity_rule: AffinityRule;
  readonly virtual_machine: VirtualMachine;
  readonly guest_cluster: GuestCluster;
  readonly nlb_cluster: NlbCluster;
  readonly application: Application;
  readonly tier: Tier;
  readonly replication: Replication;
  readonly backup: Backup;
  readonly scenario: Scenario;
}

/** The element that one top-level block declares. */
export type TopLevelElement = {
  readonly [K in keyof DeclaredElements]: { readonly kind: K; readonly element: DeclaredElements[K] };
}[keyof DeclaredElements];

/** A declaration converted to elements of the model, with its references and findings. */
export interface BoundDeclaration {
  readonly declaration: Declaration;
  /** The values for attributes that its blocks leave out. */
  readonly defaults: Defaults;
  readonly declared: readonly TopLevelElement[];
  /** The same elements, by collection of the cluster. */
  readonly parts: DeclarationParts;
  readonly words: WrittenWords;
  readonly uses: readonly ReferenceUse[];
  readonly findings: readonly Finding[];
}

/**
 * Converts a declaration. The result only depends on the declaration and the defaults, so it can be reused until one of
 * them changes.
 */
export function bindDeclaration(declaration: Declaration, defaults: Defaults): BoundDeclaration {
  const reporter = createReporter(declaration);
  const uses: ReferenceUse[] = [];
  const binding = { defaults, reporter, uses };
  const declared: TopLevelElement[] = [];
  for (const block of declaration.blocks) {
    checkStructure(block, undefined, reporter);
    const one = bindBlock(block, binding);
    if (one) declared.push(one);
  }
  return {
    declaration,
    defaults,
    declared: trimmedToLength(declared),
    parts: partsIn(declared),
    words: wordsIn(declaration.blocks, defaults),
    uses: trimmedToLength(uses),
    findings: concatenated(syntaxFindings(declaration), reporter.findings),
  };
}

function syntaxFindings(declaration: Declaration): Finding[] {
  return declaration.problems.map(({ code, severity, message, span, fix }) => ({
    code,
    severity,
    message,
    place: { declaration, span },
    related: [],
    fixes: fix
      ? [
          {
            title: fix.title,
            preferred: fix.isGuess !== true,
            ...(fix.declaresBlocks && { declaresBlocks: true }),
            edits: [fix, ...(fix.closing ? [fix.closing] : [])].map(({ span: at, newText }) => ({
              place: { declaration, span: at },
              newText,
            })),
          },
        ]
      : [],
  }));
}

function bindBlock(block: Block, binding: Binding): TopLevelElement | undefined {
  const kind = block.keyword.text;
  if (!isTopKeyword(kind)) return undefined;
  if (kind === 'defaults') {
    for (const inner of blocksIn(block)) checkDefaults(inner, binding);
    return undefined;
  }
  if (kind === 'cluster') return bindCluster(block, binding);
  if (!block.label) return undefined;
  switch (kind) {
    case 'network':
      return { kind, element: bindElement(kind, block, binding) };
    case 'node':
      return { kind, element: bindNode(block, binding) };
    case 'switch':
      return { kind, element: bindElement(kind, block, binding) };
    case 'server':
      return { kind, element: bindElement(kind, block, binding) };
    case 'site':
      return { kind, element: bindElement(kind, block, binding) };
    case 'rack':
      return { kind, element: bindElement(kind, block, binding) };
    case 'storage':
      return { kind, element: bindElement(kind, block, binding) };
    case 'disk':
      return { kind, element: bindDisk(block, binding) };
    case 'group':
      return { kind, element: bindGroup(block, undefined, binding) };
    case 'affinity_rule':
      return { kind, element: bindElement(kind, block, binding) };
    case 'virtual_machine':
      return { kind, element: bindVirtualMachine(block, '', binding) };
    case 'guest_cluster':
      return { kind, element: bindGuestCluster(block, binding) };
    case 'nlb_cluster':
      return { kind, element: bindElement(kind, block, binding) };
    case 'application':
      return { kind, element: bindElement(kind, block, binding) };
    case 'tier':
      return { kind, element: bindElement(kind, block, binding) };
    case 'replication':
      return { kind, element: bindElement(kind, block, binding) };
    case 'backup':
      return { kind, element: bindElement(kind, block, binding) };
    case 'scenario': {
      const statements = block.items.filter((item) => item.kind === 'at' || item.kind === 'expect');
      const excess = statements.filter((item) => item.kind === 'at')[maxScenarioActions];
      if (excess)
        binding.reporter.report(
          'language/out-of-range',
          `A scenario can have at most ${formatNumber(maxScenarioActions)} actions. Split it into several.`,
          excess.span,
        );
      const { name, key, values, declaration } = bindElement(kind, block, binding);
      return { kind, element: { kind, name, key, values, block, declaration, statements } };
    }
    case 'include':
      return undefined;
  }
}

/** Checks a `defaults` block. Its values are read again for each block that they apply to. */
function checkDefaults(block: Block, binding: Binding): void {
  const kind = block.keyword.text;
  if (isBlockName(kind)) bindElement(kind, block, { ...binding, partial: true });
  if (kind === 'node') checkDefaultAdapters(block, binding);
}

function bindCluster(block: Block, binding: Binding): TopLevelElement {
  const { kind, name, key, values, declaration } = bindElement('cluster', block, binding);
  const [quorumBlock] = blocksIn(block, 'quorum');
  const [rulesBlock] = blocksIn(block, 'rules');
  const quorum = quorumBlock && bindElement('quorum', quorumBlock, binding);
  const rules = rulesBlock && bindElement('rules', rulesBlock, binding);
  return { kind, element: { kind, name, key, values, block, declaration, quorum, rules } };
}

function bindDisk(block: Block, binding: Binding): Disk {
  const { kind, name, key, values, declaration } = bindElement('disk', block, binding);
  const volumes = blocksIn(block, 'volume').map((inner) => bindVolume(inner, key, binding));
  return { kind, name, key, values, block, declaration, volumes, replica: bindDiskReplica(block, binding) };
}

function bindVolume(block: Block, disk: string, binding: Binding): Volume {
  const { kind, name, key, values, declaration } = bindElement('volume', block, binding);
  const place = block.label && { declaration, span: block.label.span };
  const path = place && { text: name.replace(/\\+$/, ''), place };
  return { kind, name, key, values, block, declaration, path, disk };
}

/** The defaults in a guest cluster are those of its own release. */
function withGuestRelease(block: Block, binding: Binding): Binding {
  const silent = { ...binding, reporter: silentReporter(binding.reporter.declaration), uses: [] };
  const { version } = bindElement('guest_cluster', block, silent).values;
  return version ? { ...binding, defaults: { ...binding.defaults, version } } : binding;
}

function bindGuestCluster(block: Block, ofHosts: Binding): GuestCluster {
  const binding = withGuestRelease(block, ofHosts);
  const { kind, name, key, values, declaration } = bindElement('guest_cluster', block, binding);
  const [quorumBlock] = blocksIn(block, 'quorum');
  const uses: ReferenceUse[] = [];
  const groups = blocksIn(block, 'group')
    .filter((one) => one.label)
    .map((one) => bindGroup(one, key, { ...binding, uses }));
  // References to nodes in a guest cluster refer to its members.
  for (const use of uses)
    binding.uses.push(
      use.namespaces === singleNamespaces.node ? { ...use, namespaces: singleNamespaces.virtual_machine } : use,
    );
  const quorum = quorumBlock && bindElement('quorum', quorumBlock, binding);
  return { kind, name, key, values, block, declaration, quorum, groups };
}

/** The elements of a declaration, by collection of the cluster. */
export interface DeclarationParts {
  readonly cluster: readonly DeclaredElements['cluster'][];
  readonly networks: readonly DeclaredElements['network'][];
  readonly unnumberedNodes: readonly DeclaredElements['node'][];
  readonly sites: readonly DeclaredElements['site'][];
  readonly racks: readonly DeclaredElements['rack'][];
  readonly switches: readonly DeclaredElements['switch'][];
  readonly servers: readonly DeclaredElements['server'][];
  readonly adapters: DeclaredElements['node']['adapters'];
  readonly storages: readonly DeclaredElements['storage'][];
  readonly disks: readonly DeclaredElements['disk'][];
  readonly volumes: readonly Volume[];
  readonly groups: readonly Group[];
  readonly affinityRules: readonly DeclaredElements['affinity_rule'][];
  readonly resources: readonly Resource[];
  readonly diskResources: readonly DiskResource[];
  readonly virtualMachines: readonly VirtualMachine[];
  /** The virtual machines outside groups, which are in `virtualMachines` too. */
  readonly standaloneMachines: readonly VirtualMachine[];
  readonly workloads: readonly (Workload & { readonly machine: string })[];
  readonly guestClusters: readonly DeclaredElements['guest_cluster'][];
  readonly nlbClusters: readonly DeclaredElements['nlb_cluster'][];
  readonly applications: readonly Application[];
  readonly tiers: readonly Tier[];
  readonly replications: readonly Replication[];
  readonly backups: readonly Backup[];
  readonly scenarios: readonly DeclaredElements['scenario'][];
}

function workloadOf(workload: Workload, machine: string): DeclarationParts['workloads'][number] {
  const { kind, name, key, values, block, declaration } = workload;
  return { kind, name, key, values, block, declaration, machine };
}

const none: readonly never[] = [];

/** Groups the elements of top-level blocks. Most declarations have only one element. */
export function partsIn(declared: readonly TopLevelElement[]): DeclarationParts {
  const byKind: ElementsByKind = {};
  for (const one of declared) add(byKind, one.kind, one.element);
  const { group: groups = none, guest_cluster: guestClusters = none, disk: disks = none } = byKind;
  const allGroups = concatenated(
    groups,
    ofEach(guestClusters, (guest) => guest.groups),
  );
  const resources = ofEach(allGroups, (group) => group.resources);
  const grouped = ofEach(groups, (group) => trimmedToLength(group.resources.filter(isVirtualMachine)));
  const standaloneMachines = byKind.virtual_machine ?? none;
  const virtualMachines = concatenated(grouped, standaloneMachines);
  return {
    cluster: byKind.cluster ?? none,
    networks: byKind.network ?? none,
    unnumberedNodes: byKind.node ?? none,
    sites: byKind.site ?? none,
    racks: byKind.rack ?? none,
    switches: byKind.switch ?? none,
    servers: byKind.server ?? none,
    adapters: byKind.node?.flatMap((node) => node.adapters) ?? none,
    storages: byKind.storage ?? none,
    disks,
    volumes: ofEach(disks, (disk) => disk.volumes),
    groups,
    affinityRules: byKind.affinity_rule ?? none,
    resources,
    diskResources: trimmedToLength(resources.filter(isDiskResource)),
    virtualMachines,
    standaloneMachines,
    workloads: ofEach(virtualMachines, ({ key, workloads }) => workloads.map((one) => workloadOf(one, key))),
    guestClusters,
    nlbClusters: byKind.nlb_cluster ?? none,
    applications: byKind.application ?? none,
    tiers: byKind.tier ?? none,
    replications: byKind.replication ?? none,
    backups: byKind.backup ?? none,
    scenarios: byKind.scenario ?? none,
  };
}

type ElementsByKind = { [K in keyof DeclaredElements]?: DeclaredElements[K][] };

function add<K extends keyof DeclaredElements>(byKind: ElementsByKind, kind: K, element: DeclaredElements[K]): void {
  const known = byKind[kind];
  if (known) known.push(element);
  else byKind[kind] = [element] as ElementsByKind[K];
}
