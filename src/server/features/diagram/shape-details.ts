/** The content of the hover card of a shape: its state and owner, remarks about its declaration, and its findings. */

import { shapesOfFindings } from '../../../diagram/anchors';
import type { ViewName } from '../../../diagram/diagram';
import { deviceId, parseId } from '../../../diagram/ids';
import { stateLook } from '../../../diagram/paint/states';
import { applicationState } from '../../../diagram/views/dependencies/applications';
import { networkCard, ownedDisk, storageCard } from '../../../diagram/views/elements';
import { groupOfElement, viewInputOf, type DiagramSource, type ViewInput } from '../../../diagram/views/input';
import { adapterProblem } from '../../../diagram/views/network/nodes';
import { shownLinks } from '../../../diagram/views/overview/sites';
import { resourceState, roleOf } from '../../../diagram/views/roles';
import { adaptersOf } from '../../../model/cabling';
import type { ShapeDetailsResult, ShapeFinding } from '../../../protocol/diagram';
import { elementFactsOf } from '../../lsp/hover';
import type { ChangingFact } from '../../lsp/infrastructure-facts';
import type { Analysis } from '../../workspace/workspace';
import { shapeFindingOf } from './findings';

interface Status {
  /** Keyword of the block that declares the element. */
  readonly kind: string;
  readonly state: string | undefined;
  readonly owner?: string | undefined;
}

/** Returns the state and owner that the diagrams show; undefined for an element without them. */
function statusOf(id: string, input: ViewInput): Status | undefined {
  const { cluster } = input;
  const { kind, key } = parseId(id);
  switch (kind) {
    case 'node': {
      const node = cluster.nodes.get(key);
      return node && { kind, state: input.nodeState(node) };
    }
    case 'application': {
      const application = cluster.applications.get(key);
      return application && { kind, state: applicationState(application, input) };
    }
    case 'link':
      return { kind, state: shownLinks(input).find(({ card }) => card.id === id)?.card.state };
    case 'network': {
      const network = cluster.networks.get(key);
      return network && { kind, state: networkCard(network, input).state };
    }
    case 'switch':
    case 'server': {
      const device = (kind === 'switch' ? cluster.switches : cluster.servers).get(key);
      return device && { kind, state: input.stateView.deviceState(device) };
    }
    case 'adapter': {
      const adapter = adaptersOf(cluster).find((one) => deviceId(cluster, one) === id);
      return adapter && { kind, state: adapterProblem(adapter, input) ?? 'up' };
    }
    case 'storage': {
      const storage = cluster.storages.get(key);
      return storage && { kind, state: storageCard(storage, input).state };
    }
    case 'disk': {
      const disk = cluster.disks.get(key);
      return disk && { ...ownedDisk(disk, input), kind };
    }
    case 'group':
    case 'resource':
    case 'virtual_machine': {
      const element = groupOfElement(cluster, id) ?? (kind === 'group' ? undefined : cluster.virtualMachines.get(key));
      const role = element && roleOf(element, input);
      const resource = kind === 'resource' ? cluster.resources.get(key) : undefined;
      return (
        role && {
          kind: resource?.kind ?? kind,
          state: resource ? resourceState(resource, role, input) : role.state,
          owner: role.node,
        }
      );
    }
    default:
      return undefined;
  }
}

function findingsOn(id: string, view: ViewName, { design, findings }: Analysis): readonly ShapeFinding[] {
  const shapeOf = shapesOfFindings(design.cluster, view, findings);
  return findings
    .filter((finding) => finding.severity !== 'hint' && shapeOf(finding) === id)
    .flatMap((finding) => shapeFindingOf(design, finding) ?? []);
}

/** Returns null if there is nothing to say about the element. */
export function shapeDetailsOf(
  analysis: Analysis,
  source: DiagramSource,
  view: ViewName,
  selected: string,
): ShapeDetailsResult {
  const input = viewInputOf(source, { view, width: 0, selected });
  // The other views show a resource as its role.
  const id = view === 'dependencies' ? selected : (input.selected ?? selected);
  const status = statusOf(id, input);
  const omitted: readonly ChangingFact[] = source.run
    ? ['state', 'owner', 'free_memory', 'replica']
    : ['state', 'owner'];
  // The card has space for about one finding, so an error that has a fix comes first.
  const rank = ({ severity, fixes }: ShapeFinding): number => (severity === 'error' && fixes.length > 0 ? 0 : 1);
  const findings = findingsOn(id, view, analysis).toSorted((one, other) => rank(one) - rank(other));
  if (!status && findings.length === 0) return null;
  const fact = (label: string, value: string | undefined) => (value === undefined ? [] : [{ label, value }]);
  return {
    facts: [...fact('State', stateLook(status?.state)?.word ?? status?.state), ...fact('Owner', status?.owner)],
    notes: status ? elementFactsOf(source.cluster, { kind: status.kind, key: parseId(id).key }, omitted) : [],
    findings,
  };
}
