/** Answers *Make Highly Available…*, and offers it as a code action. */

import { CodeActionKind, type CodeAction } from 'vscode-languageserver';
import {
  planHighAvailability,
  highAvailabilityReport,
  summarizeHighAvailability,
} from '../../checks/high-availability/plan';
import { designWithFacts } from '../../checks/run-rules';
import type { Position, Range } from '../../language/span';
import type { VirtualMachine } from '../../model/elements';
import {
  looseMachinesRequest,
  highAvailabilityPlanRequest,
  type HighAvailabilityPlanView,
  type HighAvailabilityPlanParams,
  type HighAvailabilityPlanResult,
  type LooseMachine,
  type LooseMachinesParams,
} from '../../protocol/high-availability';
import { placedEdits, plannedFiles, rangeIn } from '../lsp/edits';
import type { ServerContext } from '../requests';
import type { Analysis, OpenDesign, Workspace } from '../workspace/workspace';

/** Answers the requests for making a virtual machine highly available. */
interface HighAvailability {
  /** Returns the virtual machines outside any group. The one at `position` comes first. */
  machines(params: LooseMachinesParams): Promise<readonly LooseMachine[]>;
  plan(params: HighAvailabilityPlanParams): Promise<HighAvailabilityPlanResult>;
}

const command = 'hacluster.makeHighlyAvailable';

function standaloneMachines({ design }: Analysis): readonly VirtualMachine[] {
  return design.cluster.virtualMachines.all.filter(({ group }) => group === '');
}

/** Checks whether the block of a virtual machine contains a position. */
function isAt({ document }: OpenDesign, { declaration, block }: VirtualMachine, position: Position): boolean {
  const range = document.rangeOf({ declaration, span: block.span });
  if (!range) return false;
  const offset = document.offsetAt(position);
  return document.offsetAt(range.start) <= offset && offset <= document.offsetAt(range.end);
}

/** Returns the action that starts the wizard, if the virtual machine at the range is outside any group. */
export function wizardActions(open: OpenDesign, analysis: Analysis, range: Range): CodeAction[] {
  const machine = standaloneMachines(analysis).find((one) => isAt(open, one, range.start));
  if (!machine) return [];
  const title = `Make ${machine.name} highly available…`;
  return [
    {
      title,
      kind: CodeActionKind.RefactorRewrite,
      command: { title, command, arguments: [open.uri, machine.name] },
    },
  ];
}

function planOf(workspace: Workspace, { design }: Analysis, machine: VirtualMachine): HighAvailabilityPlanView {
  const plan = planHighAvailability(designWithFacts(design), machine);
  const edits = placedEdits(plan.edits, design.documents) ?? [];
  return {
    machine: machine.name,
    checks: plan.checks.flatMap(({ severity, message, place }) => {
      const at = rangeIn(design.documents, place);
      return at ? [{ severity, message, ...at }] : [];
    }),
    summary: summarizeHighAvailability(plan),
    report: highAvailabilityReport(plan),
    files: plannedFiles(edits, (uri) => workspace.get(uri)?.version ?? null),
  };
}

/** Creates the service. It plans for the current design, and changes nothing. */
function createHighAvailability(workspace: Workspace): HighAvailability {
  const analysisOf = async (uri: string): Promise<readonly [OpenDesign, Analysis] | undefined> => {
    await workspace.ready(uri);
    const open = workspace.get(uri);
    return open && [open, workspace.analyse(open)];
  };

  return {
    machines: async ({ uri, position }) => {
      const found = await analysisOf(uri);
      if (!found) return [];
      const [open, analysis] = found;
      const machines = standaloneMachines(analysis);
      const first = position && machines.find((machine) => isAt(open, machine, position));
      const inOrder = first ? [first, ...machines.filter((machine) => machine !== first)] : machines;
      return inOrder.map(({ name, values }) => ({ name, host: values.host?.name ?? null }));
    },
    plan: async ({ uri, machine: name }) => {
      const found = await analysisOf(uri);
      const machine = found && standaloneMachines(found[1]).find(({ key }) => key === name.toLowerCase());
      return machine ? planOf(workspace, found[1], machine) : null;
    },
  };
}

export function serveHighAvailability({ requests, workspace }: ServerContext): void {
  const wizard = createHighAvailability(workspace);
  requests.handle(looseMachinesRequest, 'Virtual machines outside roles', (params) => wizard.machines(params));
  requests.handle(highAvailabilityPlanRequest, 'The plan for high availability', (params) => wizard.plan(params));
}
