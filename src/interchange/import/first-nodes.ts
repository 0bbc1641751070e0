/** Writes an answer of capacity into a design. With its first nodes, a design also gets what an import gives to new nodes. */
import { drivesInEachNode } from '../../analysis/capacity/drives';
import { withNodes } from '../../analysis/capacity/first-nodes';
import type { HostsNeeded } from '../../analysis/capacity/hosts-needed';
import { NodeCounts } from '../../analysis/capacity/node-counts';
import type { PurchaseOption } from '../../analysis/capacity/options';
import { applyOption, useNodes, type NodesNotUsed, type UsedNodes } from '../../analysis/rules/capacity/use-nodes';
import { withWitness } from '../../analysis/variants/with-values';
import type { Progress } from '../../analysis/progress';
import { checkDesign } from '../../checks/check';
import { defaultsBeside, inLineBreaksOf, insertAfter, withLabel, withValues } from '../../checks/edits/new-blocks';
import { commentsIn, insertStatements, removeStatement } from '../../checks/edits/text';
import { editedDocument } from '../../checks/fix';
import type { Edit } from '../../language/declaration';
import type { Cluster } from '../../model/cluster';
import { readDesign, type Design } from '../../model/design';
import { isPool } from '../../model/pools';
import { quorumSetup } from '../../model/quorum';
import { isWorkgroup } from '../../model/workgroup';
import { distinct, sumBy } from '../../util/arrays';
import { writeDesign, type Draft } from './draft';
import { withInfrastructure } from './infrastructure';
import { poolVolumeNames, spreadOverVolumes } from './inventory/pool-volumes';
import { defaultVolume, volumePath } from './inventory/storage';
import { ImportReport } from './remark';

/** One part of what an import adds. Undefined if the user has planned that part already. */
type Addition = (
  design: Design,
  needed: HostsNeeded,
) => { readonly edits: readonly Edit[]; readonly notes: readonly string[] } | undefined;

function linesOf({ version }: Cluster, drafts: readonly Draft[]): readonly string[] {
  const [, ...blocks] = writeDesign('', drafts, version);
  return blocks.join('').trimEnd().split('\n');
}

const addInfrastructure: Addition = (design, { built }) => {
  const { cluster } = design;
  const { settings, quorum, networks, switches, sites, storages, servers, groups, virtualMachines } = cluster;
  if (!settings || [networks, switches, sites].some(({ all }) => all.length > 0)) return undefined;
  if (defaultsBeside(design, settings.declaration, 'node') || (quorum && !quorum.values.witness)) return undefined;
  const existing: readonly Draft[] = [
    ...[...built.nodes.all, ...servers.all, ...groups.all, ...virtualMachines.all].map(({ kind, name }) => ({
      keyword: kind,
      label: name,
    })),
    ...storages.all.map(({ kind, name, values }) => ({ keyword: kind, label: name, values: { kind: values.kind } })),
  ];
  // The share that an import proposes needs a domain.
  const chosen = isWorkgroup(cluster) && !quorum ? withWitness(cluster) : cluster;
  const stated: readonly Draft[] = chosen.quorum
    ? [{ keyword: 'quorum', values: { witness: quorumSetup(chosen).witness } }]
    : [];
  const report = new ImportReport();
  const [completed, ...blocks] = withInfrastructure(
    { keyword: 'cluster', blocks: stated },
    existing,
    cluster.version,
    report,
  );
  const known = new Set([...existing, ...stated]);
  const witness = completed?.blocks?.filter((draft) => !known.has(draft)) ?? [];
  const { block, declaration } = settings;
  const outdated = commentsIn(declaration, block.span).filter((comment) =>
    /^# (?:quorum|networks): not in the input$/.test(comment.text),
  );
  return {
    edits: [
      ...outdated.map(({ span }) => removeStatement(declaration, span)),
      ...witness.map((draft) => insertStatements(settings, [linesOf(cluster, [draft]).join('\n')], block.items.at(-1))),
      insertAfter(
        settings,
        linesOf(
          cluster,
          blocks.filter((draft) => !known.has(draft)),
        ),
        true,
      ),
    ],
    notes: report.remarks().map(({ text }) => text),
  };
};

/** The attributes that each further volume can take over. */
const volumeAttributes: ReadonlySet<string> = new Set(['storage', 'size', 'shared_volume', 'resiliency']);

/** Divides the one volume that an import has made up for a pool. The answer then gives each part its size. */
const addVolumes: Addition = ({ cluster }, { built, totals }) => {
  const disk = cluster.disks.get(defaultVolume.toLowerCase());
  const pool = cluster.storages.get(disk?.values.storage?.key);
  if (!disk || !pool || !isPool(pool) || disk.replica || cluster.scenarios.all.length > 0) return undefined;
  const folder = `${volumePath(defaultVolume)}\\`;
  const machines = cluster.virtualMachines.all.filter(({ vhds }) => vhds.length > 0);
  const files = machines.flatMap(({ vhds }) => vhds);
  const names = poolVolumeNames(Math.min(built.nodes.all.length, machines.length));
  const isAsImported =
    disk.block.items.every((item) => item.kind !== 'attribute' || volumeAttributes.has(item.name.text)) &&
    (disk.values.size ?? 0) <= (totals.byDisk.get(disk.key) ?? 0) &&
    files.every(({ path, values }) => path.text.startsWith(folder) && values.size !== undefined) &&
    distinct(files.map(({ path }) => path.text.toLowerCase())).length === files.length &&
    cluster.resources.all.every(({ kind, isImplied }) => isImplied === true || kind === 'virtual_machine');
  if (!isAsImported || names.length < 2) return undefined;
  const spread = spreadOverVolumes(machines, names, ({ vhds }) => sumBy(vhds, ({ values }) => values.size));
  const further = names.slice(1).map((label): Draft => ({
    keyword: 'disk',
    label,
    values: { storage: pool.name, shared_volume: true, resiliency: disk.values.resiliency },
    blocks: [{ keyword: 'volume', label: volumePath(label) }],
  }));
  return {
    edits: [
      ...withValues(disk, { size: undefined }),
      insertAfter(disk, linesOf(cluster, further), false),
      ...[...spread].flatMap(([{ vhds }, name]) =>
        vhds.map((vhd) => withLabel(vhd, `${volumePath(name)}\\${vhd.path.text.slice(folder.length)}`)),
      ),
    ],
    notes: [`The virtual machines are spread over ${names.length} volumes.`],
  };
};

function countErrors(design: Design): number {
  return checkDesign(withNodes(design)).filter(({ severity }) => severity === 'error').length;
}

/** Returns the same purchase for an edited design; undefined if that needs more. */
function sameAnswerFor(design: Design, needed: HostsNeeded): HostsNeeded | undefined {
  const { cluster } = withNodes(design);
  const count = needed.built.nodes.all.length;
  const nodes = new NodeCounts(needed.withoutWitness ? withWitness(cluster) : cluster, needed);
  const built = nodes.build(count);
  const isSame = !nodes.calculatedShortage(count) && drivesInEachNode(built) === drivesInEachNode(needed.built);
  return isSame ? { ...needed, built, totals: nodes.totals } : undefined;
}

/** Like `useNodes`. An addition is left out if it conflicts with the design. */
export function* writeNodes(
  original: Design,
  answer: HostsNeeded,
): Generator<Progress, UsedNodes | NodesNotUsed, undefined> {
  if (original.cluster.nodes.all.length > 0) return yield* useNodes(original, answer);
  const errors = countErrors(original);
  const notes: string[] = [];
  let design = original;
  let needed = answer;
  for (const add of [addInfrastructure, addVolumes]) {
    const addition = add(design, needed);
    if (!addition) continue;
    const edits = inLineBreaksOf(design, addition.edits);
    const edited = readDesign(design.documents.map((document) => editedDocument(document, edits)));
    const same = countErrors(edited) <= errors && sameAnswerFor(edited, needed);
    if (!same) continue;
    design = edited;
    needed = same;
    notes.push(...addition.notes);
  }
  const used = yield* useNodes(withNodes(design), needed);
  return 'design' in used ? { ...used, notes: [...used.notes, ...notes] } : used;
}

/** Like `applyOption`, also for a design without nodes. */
export function writeOption(
  design: Design,
  option: PurchaseOption,
): Generator<Progress, UsedNodes | NodesNotUsed, undefined> {
  return design.cluster.nodes.all.length > 0 ? applyOption(design, option) : writeNodes(design, option.answer);
}
