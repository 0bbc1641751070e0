/** `hacluster maintenance`: plans the work on some elements, or the updates of all nodes. */
import { blamedReason } from '../../analysis/failures/losses';
import { FailureSimulator } from '../../analysis/failures/simulator';
import type { PlannedOutage } from '../../analysis/maintenance/interruptions';
import type { GuestStep } from '../../analysis/maintenance/member-relief';
import type { MissedRto } from '../../analysis/maintenance/missed-targets';
import type { OtherStart } from '../../analysis/maintenance/other-start';
import type { Maintenance, MaintenanceStep, WithoutPlan } from '../../analysis/maintenance/plan';
import { simulateMaintenance } from '../../analysis/maintenance/plan-runs';
import { draftPlan, planMaintenance } from '../../analysis/maintenance/planner';
import { machineNames } from '../../analysis/maintenance/moves';
import type { GroupMove, MaintenanceMove } from '../../analysis/maintenance/step';
import { maintenanceQuestions } from '../../analysis/questions/maintenance';
import { maintenanceTrial } from '../../analysis/remedies/trials/maintenance';
import { maintenanceScenario } from '../../interchange/export/maintenance';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import { maintenanceChecklist } from '../../presentation/maintenance/checklist';
import { maintenanceScript } from '../../presentation/maintenance/script';
import { maintenanceAssumptions } from '../../presentation/maintenance/sentences';
import { stepListOf, type WorkSteps } from '../../presentation/maintenance/step-list/list';
import type { Task, TimedStep } from '../../presentation/maintenance/step-list/step';
import {
  earlyMaintenanceText,
  maintenanceText,
  maintenanceCommandVerdict,
  type CompletePlan,
} from '../../presentation/maintenance/text';
import { deferred } from '../../presentation/printout';
import { questionViews } from '../../presentation/questions/view';
import {
  calculateAndOfferRemedies,
  lastResortOfMaintenance,
  type OfferSearch,
} from '../../presentation/remedies/offers';
import { citeLines } from '../../presentation/settings';
import { markedHeadline, verdictLines } from '../../presentation/stated-verdict';
import { runToEnd } from '../../util/slices';
import type { CommandOutcome, MaintenanceCall, OnProgress } from '../call';
import { readSource, readToRun, refuseInputAsOutput } from '../io/read';
import { namedJson, questionJson, runWithProgress, withOutputFile, assumptionsJson } from './common';
import { dateOfToday, originOn } from './origin';
import { checkMaintenanceNames, checkMaintenanceOptions, maintenanceRequestOf } from './maintenance-request';
import { checkRemedyOptions, CommandRemedies } from './remedies';
import { answerJson, verdictOutcome, notRunOutcome } from './verdicts';

function riskJson({ host, down, lost }: NonNullable<MaintenanceStep['risk']>): unknown {
  const vms = down.filter(({ machine }) => machine).length;
  return { host, vms, groups: down.length - vms, why: lost[0] && blamedReason(lost[0]) };
}

function movesReport(ofMachines: readonly MaintenanceMove[], ofRoles: readonly GroupMove[]): readonly object[] {
  return [
    ...ofMachines.map(({ machine, to, mode, ms }) => ({ kind: 'virtual_machine', vm: machine, to, mode, ms })),
    ...ofRoles.map(({ group, to }) => ({ kind: 'group', group, to })),
  ];
}

function guestStepReport(step: GuestStep): object {
  const { action } = step;
  if (action === 'wait_for_witness') return { action, guest_cluster: step.guest };
  return 'member' in step ? { action, vm: step.member } : { action, group: step.group.name, to: step.to };
}

function textsOf(tasks: readonly Task[]): readonly string[] {
  return tasks.map(({ text }) => text);
}

function instructionReport({ at_ms, text, reason, checks, waits }: TimedStep): object {
  return { at_ms, text, reason, checks: textsOf(checks), waits: textsOf(waits) };
}

function stepReport({ context: { step }, down, back }: WorkSteps): object {
  const { host, from_ms, drained_ms, resumed_ms, returned_ms, to_ms, risk, driveRisk, guestSteps } = step;
  return {
    host,
    element: { kind: step.measures.element.kind, name: step.measures.element.name },
    from_ms,
    drained_ms,
    off_ms: drained_ms,
    on_ms: step.started_ms,
    resumed_ms,
    returned_ms,
    to_ms,
    instructions: [...down, ...back].map(instructionReport),
    moves: movesReport(step.moves, step.roleMoves),
    stuck: [...step.stuck, ...step.stuckRoles],
    moved_at_shutdown: movesReport(step.atShutdown, step.rolesAtShutdown),
    preempted: machineNames(step.preempted),
    stopped_first: step.stoppedFirst.map(({ name }) => name),
    moved_first: step.memoryMoves.map(({ group, from, to }) => ({ group: group.name, from: from.name, to: to.name })),
    ...(step.noFailback && { no_failback: step.noFailback }),
    ...(step.offlineMoves.length > 0 && { offline_moves: step.offlineMoves }),
    ...(Object.values(guestSteps).flat().length > 0 && {
      guest_steps: {
        before: guestSteps.before.map(guestStepReport),
        before_failback: guestSteps.beforeFailback.map(guestStepReport),
        after: guestSteps.after.map(guestStepReport),
      },
    }),
    reserve: risk === undefined,
    risk: risk ? riskJson(risk) : null,
    ...(driveRisk && { drive_risk: { volumes: driveRisk.volumes, hosts: driveRisk.nodes } }),
  };
}

/** The field that names a service of each kind. */
const nameFields = { virtual_machine: 'vm', group: 'group', guest_cluster: 'name', nlb_cluster: 'name' } as const;

function outageReport({ service, ms, why, during, staysDown, quorumLostDuring }: PlannedOutage): object {
  return {
    kind: service.kind,
    [nameFields[service.kind]]: service.name,
    ms,
    why,
    during,
    stays_down: staysDown ?? null,
    ...(quorumLostDuring.length > 0 && { quorum_lost_during: quorumLostDuring }),
  };
}

function missedRtoReport({ kind, name, ms, rto_ms }: MissedRto): object {
  return { kind, name, ms: ms === Infinity ? null : ms, target_ms: rto_ms };
}

function otherStartReport({ downLonger, missedRtos, hostsWithoutReserve, needsOtherMoves }: OtherStart): object {
  return {
    down_longer: downLonger.map(({ member: { kind, name }, ms }) => ({ kind, name, ms: ms === Infinity ? null : ms })),
    missed_targets: missedRtos.map(missedRtoReport),
    without_reserve: hostsWithoutReserve,
    needs_other_moves: needsOtherMoves,
  };
}

function applicationReport({ name, ms, outages }: Maintenance['applications'][number]): object {
  return {
    name,
    ms: ms === Infinity ? null : ms,
    outages: outages.map(({ from_ms, to_ms }) => ({ from_ms, to_ms: to_ms === Infinity ? null : to_ms })),
  };
}

function withoutPlanReport({ stopsCluster, down, applicationsDown, interrupted, dataAtRisk }: WithoutPlan): object {
  return {
    stops_cluster: stopsCluster,
    down: down.map(namedJson),
    applications_down: applicationsDown,
    interrupted: interrupted.map(namedJson),
    may_lose_data: dataAtRisk,
  };
}

function report(cluster: Cluster, plan: Maintenance): object {
  const { interrupted, breakdowns, isPossible } = plan;
  const { preparations, works } = stepListOf(cluster, plan);
  return {
    actions: plan.actions.map(({ time_ms, text }) => `${time_ms / 1000}s ${text}`),
    stopped: plan.stopped.map(({ name }) => name),
    preparations: textsOf(preparations),
    steps: works.map(stepReport),
    ...(plan.applications.length > 0 && {
      applications: plan.applications.map(applicationReport),
    }),
    interrupted: interrupted.map(outageReport),
    ...(plan.leftOutGuests.length > 0 && { left_out_guests: plan.leftOutGuests.map(({ name }) => name) }),
    missed_targets: plan.missedRtos.map(missedRtoReport),
    breakdowns: breakdowns.map((one) => ({ ...one, to_ms: one.to_ms === Infinity ? null : one.to_ms })),
    ...(plan.refusedDrains.length > 0 && { refused_drains: plan.refusedDrains }),
    without_plan: plan.withoutPlan ? withoutPlanReport(plan.withoutPlan) : null,
    possible: isPossible,
    from: plan.isAfterSettling ? 'settled' : 'as_written',
    ...(plan.otherStart && { other_start: otherStartReport(plan.otherStart) }),
  };
}

function jsonOf(cluster: Cluster, { plan, questions }: CompletePlan, remedies: CommandRemedies): string {
  return answerJson(maintenanceCommandVerdict(cluster, plan, questions), {
    ...report(cluster, plan),
    open_questions: questions.map(questionJson),
    assumptions: assumptionsJson(cluster, maintenanceAssumptions(cluster, plan)),
    ...remedies.json(),
  });
}

function searchRemedies(call: MaintenanceCall, design: Design): OfferSearch {
  const trial = maintenanceTrial((cluster) => maintenanceRequestOf(call, cluster));
  return calculateAndOfferRemedies(design, trial, function* ({ design: { cluster } }) {
    const request = maintenanceRequestOf(call, cluster);
    const plan = yield* planMaintenance(cluster, request);
    const questions = yield* maintenanceQuestions(cluster, request, plan);
    return markedHeadline(maintenanceCommandVerdict(cluster, plan, questionViews(cluster, questions)));
  });
}

/** With fewer services, second failures take no noticeable time, and a terminal gets the marked answer first. */
const minServicesToWait = 50;

export function maintenanceCommand(call: MaintenanceCall, stdin: Uint8Array, onProgress: OnProgress): CommandOutcome {
  checkMaintenanceOptions(call);
  checkRemedyOptions(call);
  const source = readSource(call.file, stdin);
  const { design, errors } = readToRun(source);
  const { cluster, documents } = design;
  refuseInputAsOutput(
    call.output,
    documents.map(({ file }) => file),
  );
  const format = call.format === 'json' ? 'json' : 'text';
  if (errors.length > 0) return notRunOutcome(format, documents[0]?.file ?? call.file, errors);
  checkMaintenanceNames(call, cluster);
  const request = maintenanceRequestOf(call, cluster);
  const name = call.of ? 'Plan for the work' : 'Plan for updates';
  const simulator = new FailureSimulator(cluster);
  const draft = draftPlan(
    simulator,
    runWithProgress(simulateMaintenance(cluster, request, simulator), name, onProgress),
  );
  const isRed = !draft.plan.isPossible;
  const search = isRed ? searchRemedies(call, design) : undefined;
  const remedies = new CommandRemedies(
    call,
    { design, isRed, search, lastResort: lastResortOfMaintenance },
    onProgress,
  );
  if (call.apply !== undefined) return remedies.apply(call.apply, source);
  const completePlan = (): Maintenance => runWithProgress(draft.complete(), name, onProgress);
  const complete = (): CompletePlan => {
    const plan = completePlan();
    return { plan, questions: questionViews(cluster, runToEnd(maintenanceQuestions(cluster, request, plan))) };
  };
  const cite = citeLines(design);
  const printed = (kind: 'html' | 'markdown'): string => {
    const { plan, questions } = complete();
    return maintenanceChecklist(cluster, plan, questions, { format: kind, origin: originOn(dateOfToday()) });
  };
  const texts = {
    json: () => jsonOf(cluster, complete(), remedies),
    text: () => [
      deferred((isTerminal) =>
        isTerminal && simulator.services.length >= minServicesToWait
          ? earlyMaintenanceText(cluster, draft.plan, complete, cite)
          : maintenanceText(cluster, complete(), cite),
      ),
      deferred(() => remedies.text()),
    ],
    scenario: () => maintenanceScenario(cluster, draft.plan),
    powershell: () => maintenanceScript(cluster, completePlan()),
    html: () => printed('html'),
    markdown: () => printed('markdown'),
  };
  // Neither a second failure nor an open question keeps a plan from passing.
  const verdict = maintenanceCommandVerdict(cluster, draft.plan, []);
  const outcome = verdictOutcome(texts[call.format](), verdict);
  const isVerdictShown = (call.format === 'json' || call.format === 'text') && call.output === undefined;
  const stderr = verdict.passes || isVerdictShown ? '' : verdictLines(verdict);
  return withOutputFile({ ...outcome, stderr, ...(call.format === 'powershell' && { isFileText: true }) }, call.output);
}
