/** Inlay hints: values that follow from the design but are not written in it, such as default owners. */
import { InlayHintKind, type InlayHint } from 'vscode-languageserver';
import { describeState } from '../../analysis/failures/wording';
import { formatSomeNames } from '../../checks/phrases';
import { stateViewOf } from '../../diagram/state-view';
import type { Declaration } from '../../language/declaration';
import { blocks } from '../../language/schema/schema';
import { endOfLine, type Range, type Span } from '../../language/span';
import { attributeNamed } from '../../model/bind/suggestions';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Group } from '../../model/elements';
import { formatMemory, mbPerGb } from '../../model/memory';
import { isPlacedByLoad, possibleOwners } from '../../model/owners';
import { countVotes, quorumSetup, type Votes } from '../../model/quorum';
import { formatList } from '../../util/text';
import { memoryAfterFailures, describeFreeMemory, type MemoryAfterFailure } from './free-memory';
import type { NamedSubject } from './lookup';

interface Hint {
  readonly label: string;
  readonly tooltip: string;
}

function groupHints(cluster: Cluster, group: Group, owner: string | undefined): readonly Hint[] {
  const possible = possibleOwners(cluster, group);
  const narrowed = possible.length < cluster.nodes.all.length;
  return [
    ...(group.values.owner || owner === undefined || isPlacedByLoad(cluster, group)
      ? []
      : [
          {
            label: `owned by ${owner}`,
            tooltip: group.values.preferred_owners
              ? 'No owner is set. Default: the first of preferred_owners.'
              : 'Neither owner nor preferred_owners is set. Default: the first node.',
          },
        ]),
    ...(narrowed
      ? [
          {
            label:
              possible.length === 0 ? 'no possible owner' : `only on ${formatList(possible.map(({ name }) => name))}`,
            tooltip: 'Nodes that are possible owners of every resource in the role.',
          },
        ]
      : []),
  ];
}

/** Counts the votes if all nodes that are not declared down are members and the witness is available. */
function votesOf(cluster: Cluster): Votes {
  const members = cluster.nodes.all.filter(({ values }) => values.state !== 'down').map(({ key }) => key);
  return countVotes(cluster, quorumSetup(cluster), members, true);
}

function nodeHints(node: ClusterNode, votes: Votes): readonly Hint[] {
  if ((votes.nodes.get(node.key) ?? 0) > 0) return [];
  return [{ label: 'no vote', tooltip: 'At the start of a simulation, with all nodes that are up.' }];
}

/** Shows what stays down after the failure of a node, and how much memory the other nodes lack. */
function failureHints(after: MemoryAfterFailure | undefined): readonly Hint[] {
  if (!after) return [];
  const { down, needed, free } = after;
  const left = free - needed;
  // The editor wraps lines at a decimal point, which would make "49.9 GB" read as "9 GB".
  const rounded = Math.abs(left) < mbPerGb ? left : Math.floor(left / mbPerGb) * mbPerGb;
  const effects = [
    ...(down.length > 0 ? [describeState('down', formatSomeNames(down), down.length)] : []),
    ...(needed > 0 && left < 0 ? [describeFreeMemory(rounded)] : []),
  ];
  if (effects.length === 0) return [];
  return [
    {
      label: `if it fails: ${effects.join(', ')}`,
      tooltip: `Its virtual machines that can fail over need ${formatMemory(needed)}; the other nodes that are up have ${formatMemory(free)} of free memory in total.`,
    },
  ];
}

/** A block and its hints. */
interface HintedBlock {
  readonly declaration: Declaration;
  readonly header: Span;
  readonly hints: readonly Hint[];
}

function hintedBlocksIn({ document, design }: NamedSubject, range: Range): readonly HintedBlock[] {
  const { cluster } = design;
  const shown = new Set(
    document.declarations.filter((declaration) => {
      const first = document.lineOf(declaration) ?? 0;
      return first <= range.end.line && first + declaration.lineStarts.length > range.start.line;
    }),
  );
  const isShown = ({ declaration }: { readonly declaration: Declaration }): boolean => shown.has(declaration);
  const groups = cluster.groups.all.filter(isShown);
  const nodes = cluster.nodes.all.filter(isShown);
  const stateView = stateViewOf(cluster, undefined);
  const votes = nodes.length > 0 ? votesOf(cluster) : undefined;
  const failures = nodes.length > 0 ? memoryAfterFailures(cluster) : undefined;
  const { settings } = cluster;
  const hasVersion = settings?.block.items.some(
    (item) => item.kind === 'attribute' && attributeNamed(item.name.text, blocks.cluster) === 'version',
  );
  return [
    ...groups.map((group) => ({ ...headerOf(group), hints: groupHints(cluster, group, stateView.ownerOf(group)) })),
    ...nodes.map((node) => ({
      ...headerOf(node),
      hints: [...(votes ? nodeHints(node, votes) : []), ...failureHints(failures?.get(node.key))],
    })),
    ...(settings && hasVersion === false && isShown(settings)
      ? [{ ...headerOf(settings), hints: [versionHint(cluster)] }]
      : []),
  ];
}

function headerOf({
  declaration,
  block,
}: ClusterNode | Group | NonNullable<Cluster['settings']>): Omit<HintedBlock, 'hints'> {
  return { declaration, header: block.header };
}

function versionHint({ version }: Cluster): Hint {
  return { label: `version ${version}`, tooltip: 'No version is set. Default: the newest release.' };
}

/**
 * Returns the hints in a range. They are at the end of the line on which their block begins, so that they never push
 * the values of a one-line block out of view.
 */
export function inlayHintsIn(subject: NamedSubject, range: Range): InlayHint[] {
  return hintedBlocksIn(subject, range).flatMap(({ declaration, header, hints }) => {
    const end = endOfLine(declaration.text, header.end);
    const at = subject.document.rangeOf({ declaration, span: { start: end, end } })?.end;
    if (!at || at.line < range.start.line || at.line > range.end.line) return [];
    return hints.map(({ label, tooltip }, index) => ({
      position: at,
      // The dot separates a hint from the one before it, or from a name at the end of the line.
      label: index === 0 && end > header.end ? label : `· ${label}`,
      kind: InlayHintKind.Type,
      tooltip,
      paddingLeft: true,
    }));
  });
}
