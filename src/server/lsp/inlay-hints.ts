import { InlayHintKind, type InlayHint } from 'vscode-languageserver';
import { stateViewOf } from '../../diagram/state-view';
import type { Declaration } from '../../language/declaration';
import type { Range, Span } from '../../language/span';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Group } from '../../model/elements';
import { formatMemory } from '../../model/memory';
import { possibleOwners } from '../../model/owners';
import { countVotes, quorumSetup, type Votes } from '../../model/quorum';
import { countOf, formatList } from '../../util/text';
import { afterFailures, describeFreeMemory, type AfterFailure } from './free-memory';
import type { NamedSubject } from './lookup';

/** A value that follows from the design, and the explanation. */
interface Following {
  readonly label: string;
  readonly because: string;
}

function ofGroup(cluster: Cluster, group: Group, owner: string | undefined): readonly Following[] {
  const possible = possibleOwners(cluster, group);
  const narrowed = possible.length < cluster.nodes.all.length;
  return [
    ...(group.values.owner || owner === undefined
      ? []
      : [
          {
            label: `owned by ${owner}`,
            because: group.values.preferred_owners
              ? 'No owner is set. Default: the first of preferred_owners.'
              : 'Neither owner nor preferred_owners is set. Default: the first node.',
          },
        ]),
    ...(narrowed
      ? [
          {
            label:
              possible.length === 0 ? 'no possible owner' : `only on ${formatList(possible.map(({ name }) => name))}`,
            because: 'Nodes that are possible owners of every resource in the group.',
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

function ofNode(node: ClusterNode, votes: Votes): readonly Following[] {
  const total = [...votes.nodes.values()].reduce((sum, one) => sum + one, votes.witness);
  const own = votes.nodes.get(node.key) ?? 0;
  const witness = votes.witness > 0 ? `, ${countOf(votes.witness, 'vote')} of the witness included` : '';
  return [
    {
      label: `${own} of ${countOf(total, 'vote')}`,
      because: `Votes at the start of a simulation, with all nodes that are up${witness}.`,
    },
  ];
}

/** Shows the free memory after the failure of a node. Only if it has virtual machines that would move. */
function ofFailure(after: AfterFailure | undefined): readonly Following[] {
  if (!after || after.needed === 0) return [];
  const { needed, free } = after;
  return [
    {
      label: `if it fails: ${describeFreeMemory(free - needed)}`,
      because: `The virtual machines of its groups need ${formatMemory(needed)}; the other nodes that are up have ${formatMemory(free)} of free memory in total.`,
    },
  ];
}

/** A block and the values that follow for it. */
interface Noted {
  readonly declaration: Declaration;
  readonly header: Span;
  readonly facts: readonly Following[];
}

function notesIn({ document, design }: NamedSubject, range: Range): readonly Noted[] {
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
  const standing = stateViewOf(cluster, undefined);
  const votes = nodes.length > 0 ? votesOf(cluster) : undefined;
  const failures = nodes.length > 0 ? afterFailures(cluster) : undefined;
  const { settings } = cluster;
  const hasVersion = settings?.block.items.some((item) => item.kind === 'attribute' && item.name.text === 'version');
  return [
    ...groups.map((group) => ({ ...noted(group), facts: ofGroup(cluster, group, standing.ownerOf(group)) })),
    ...nodes.map((node) => ({
      ...noted(node),
      facts: [...(votes ? ofNode(node, votes) : []), ...ofFailure(failures?.get(node.key))],
    })),
    ...(settings && hasVersion === false && isShown(settings)
      ? [{ ...noted(settings), facts: [versionOf(cluster)] }]
      : []),
  ];
}

function noted({ declaration, block }: ClusterNode | Group | NonNullable<Cluster['settings']>): Omit<Noted, 'facts'> {
  return { declaration, header: block.header };
}

function versionOf({ version }: Cluster): Following {
  return { label: `version ${version}`, because: 'No version is set. Default: the newest release.' };
}

/**
 * Returns the hints after block headers in a range: owners, possible owners, votes, free memory after a failure, and
 * the default version.
 */
export function hintsIn(subject: NamedSubject, range: Range): InlayHint[] {
  return notesIn(subject, range).flatMap(({ declaration, header, facts }) => {
    const at = subject.document.rangeOf({ declaration, span: header })?.end;
    if (!at || at.line < range.start.line || at.line > range.end.line) return [];
    return facts.map(({ label, because }, index) => ({
      position: at,
      // Separates several hints in one line.
      label: index === 0 ? label : `· ${label}`,
      kind: InlayHintKind.Type,
      tooltip: because,
      paddingLeft: true,
    }));
  });
}
