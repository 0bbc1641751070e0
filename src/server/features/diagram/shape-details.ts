/** The content of the hover card of a shape: its state and owner, remarks about its declaration, and its findings. */

import { shapesOfFindings } from '../../../diagram/anchors';
import type { ViewName } from '../../../diagram/diagram';
import { parseId } from '../../../diagram/ids';
import { stateLook } from '../../../diagram/paint/states';
import { subjectOfElement } from '../../../diagram/subjects';
import { ownedDisk } from '../../../diagram/views/elements';
import { groupOfElement, viewInputOf, type DiagramSource, type ViewInput } from '../../../diagram/views/input';
import type { ShapeDetailsResult, ShapeFinding } from '../../../protocol/diagram';
import type { Subject } from '../../../run/trace';
import { elementFactsOf } from '../../lsp/hover';
import type { ChangingFact } from '../../lsp/infrastructure-facts';
import type { Analysis } from '../../workspace/workspace';
import { shapeFindingOf } from './findings';

const reportTexts = {
  online: 'The cluster still reports it as online.',
  unmonitored: 'The cluster reports it as unmonitored.',
} as const;

function ownerOf(id: string, input: ViewInput): string | undefined {
  const { cluster, stateView } = input;
  const { kind, key } = parseId(id);
  const disk = kind === 'disk' ? cluster.disks.get(key) : undefined;
  if (disk) return ownedDisk(disk, input).owner;
  const machine = kind === 'virtual_machine' ? cluster.virtualMachines.get(key) : undefined;
  if (machine) return stateView.hostOf(machine);
  const role = groupOfElement(cluster, id);
  return role && stateView.ownerOf(role);
}

function notesOn(id: string, subject: Subject, { cluster, source, statuses }: ViewInput): readonly string[] {
  const { key } = parseId(id);
  const resource = subject.kind === 'resource' ? cluster.resources.get(key) : undefined;
  const omitted: readonly ChangingFact[] = source.run
    ? ['state', 'owner', 'free_memory', 'replica']
    : ['state', 'owner'];
  const facts = elementFactsOf(cluster, { kind: resource?.kind ?? subject.kind, key }, omitted);
  const report = statuses.misleadingReport(subject);
  return report ? [reportTexts[report], ...facts] : facts;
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
  const subject = subjectOfElement(source.cluster, id);
  const status = subject && input.statuses.of(subject);
  // The card has space for about one finding, so an error that has a fix comes first.
  const rank = ({ severity, fixes }: ShapeFinding): number => (severity === 'error' && fixes.length > 0 ? 0 : 1);
  const findings = findingsOn(id, view, analysis).toSorted((one, other) => rank(one) - rank(other));
  if (!status && findings.length === 0) return null;
  const fact = (label: string, value: string | undefined) => (value === undefined ? [] : [{ label, value }]);
  return {
    facts: [...fact('State', stateLook(status?.state)?.word), ...fact('Owner', ownerOf(id, input))],
    notes: status ? notesOn(id, subject, input) : [],
    findings,
  };
}
