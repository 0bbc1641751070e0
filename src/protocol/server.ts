import type { DifferenceParams, DifferenceResult } from './branch';
import type { RunParams } from './common';
import type {
  DesignChangedParams,
  DiagramParams,
  DiagramResult,
  DiagramTextParams,
  DiagramTextResult,
  LocateParams,
  LocateResult,
  ShapeAtParams,
  ShapeAtResult,
  ShapeDetailsParams,
  ShapeDetailsResult,
} from './diagram';
import type { FindFilesParams, FindFilesResult, ReadFileParams, ReadFileResult } from './files';
import type {
  HighAvailabilityPlanParams,
  HighAvailabilityPlanResult,
  LooseMachinesParams,
  LooseMachinesResult,
} from './high-availability';
import type {
  CompareParams,
  CompareResult,
  ExportDesignParams,
  ExportDesignResult,
  ImportReviewParams,
  ImportReviewResult,
} from './interchange';
import type { OutdatedParams, StopParams } from './jobs';
import type {
  MoveDetailsParams,
  MoveDetailsResult,
  MovesTriedParams,
  VerifyMovesParams,
  VerifyMovesResult,
} from './moves';
import type { DesignParams, FindingsView, SingleFaultsResult } from './overview';
import type {
  PlanActionParams,
  PlanActionResult,
  PlanParams,
  PlanProgressParams,
  PlanRequestResult,
  StopPlanParams,
} from './plans';
import type {
  DesignReportParams,
  DesignReportResult,
  RemediesParams,
  RemediesResult,
  RemedyEditParams,
  RemedyEditResult,
  ResultParams,
  ResultReportParams,
  ResultReportResult,
  ResultResult,
} from './result';
import type {
  DeclaredParams,
  DeclaredResult,
  RunScenarioParams,
  RunScenarioResult,
  ScenariosChangedParams,
  ScenariosParams,
  ScenariosResult,
} from './scenarios';
import type {
  DebugEndParams,
  DebugMessageParams,
  FaultsParams,
  FaultsResult,
  LineStatesParams,
  LineStatesResult,
  MovesParams,
  MovesResult,
  MoveTargetsParams,
  MoveTargetsResult,
  OpenTraceParams,
  OpenTraceResult,
  SameDesignParams,
  SameDesignResult,
  SaveTraceParams,
  SaveTraceResult,
  StepParams,
} from './simulation';
import type { RunEventParams, RunEventResult, RunEventsParams, RunEventsResult, RunResult } from './timeline';
import type {
  FindToleranceParams,
  ToleranceDetailsParams,
  ToleranceDetailsResult,
  ToleranceTable,
  VerifyToleranceParams,
  VerifyToleranceResult,
} from './tolerance';

/**
 * Requests and notifications between extension and language server that are not part of the Language Server Protocol.
 */

/** Options that the extension sends when the server starts (`initializationOptions`). */
export interface ServerOptions {
  /**
   * The client supports the methods in this table. It answers `readFile` and `findFiles`, and handles `designChanged`.
   */
  readonly knowsMethods?: boolean;
  /**
   * URI of the folder with the documentation of the rules, without a trailing slash. Used to turn the codes of findings
   * into links.
   */
  readonly rulePages?: string;
}

export const methods = {
  diagram: 'hacluster/diagram',
  locate: 'hacluster/locate',
  shapeAt: 'hacluster/shapeAt',
  shapeDetails: 'hacluster/shapeDetails',
  diagramText: 'hacluster/diagramText',
  faults: 'hacluster/faults',
  looseMachines: 'hacluster/looseMachines',
  highAvailabilityPlan: 'hacluster/highAvailabilityPlan',
  debugMessage: 'hacluster/debug/message',
  debugEnd: 'hacluster/debug/end',
  sameDesign: 'hacluster/sameDesign',
  difference: 'hacluster/difference',
  moves: 'hacluster/moves',
  moveTargets: 'hacluster/moveTargets',
  verifyMoves: 'hacluster/verifyMoves',
  movesTried: 'hacluster/movesTried',
  movesOutdated: 'hacluster/movesOutdated',
  stopMoves: 'hacluster/stopMoves',
  moveDetails: 'hacluster/moveDetails',
  verifyTolerance: 'hacluster/verifyTolerance',
  toleranceChanged: 'hacluster/toleranceChanged',
  toleranceOutdated: 'hacluster/toleranceOutdated',
  findTolerance: 'hacluster/findTolerance',
  stopTolerance: 'hacluster/stopTolerance',
  toleranceDetails: 'hacluster/toleranceDetails',
  moment: 'hacluster/moment',
  run: 'hacluster/run',
  runEvents: 'hacluster/runEvents',
  runEvent: 'hacluster/runEvent',
  readFile: 'hacluster/readFile',
  findFiles: 'hacluster/findFiles',
  designChanged: 'hacluster/designChanged',
  scenarios: 'hacluster/scenarios',
  scenariosChanged: 'hacluster/scenariosChanged',
  runScenario: 'hacluster/runScenario',
  declared: 'hacluster/declared',
  lineStates: 'hacluster/lineStates',
  saveTrace: 'hacluster/saveTrace',
  openTrace: 'hacluster/openTrace',
  result: 'hacluster/result',
  savings: 'hacluster/savings',
  savingChange: 'hacluster/savingChange',
  resultReport: 'hacluster/resultReport',
  designReport: 'hacluster/designReport',
  findings: 'hacluster/findings',
  singleFaults: 'hacluster/singleFaults',
  reviewImport: 'hacluster/reviewImport',
  compare: 'hacluster/compare',
  exportDesign: 'hacluster/exportDesign',
  plan: 'hacluster/plan',
  planAction: 'hacluster/planAction',
  planProgress: 'hacluster/planProgress',
  stopPlan: 'hacluster/stopPlan',
} as const;

/** Requests from the extension to the server. */
export interface ServerRequests {
  readonly [methods.diagram]: { readonly params: DiagramParams; readonly result: DiagramResult };
  readonly [methods.locate]: { readonly params: LocateParams; readonly result: LocateResult };
  readonly [methods.shapeAt]: { readonly params: ShapeAtParams; readonly result: ShapeAtResult };
  readonly [methods.shapeDetails]: { readonly params: ShapeDetailsParams; readonly result: ShapeDetailsResult };
  readonly [methods.diagramText]: { readonly params: DiagramTextParams; readonly result: DiagramTextResult };
  readonly [methods.faults]: { readonly params: FaultsParams; readonly result: FaultsResult };
  readonly [methods.scenarios]: { readonly params: ScenariosParams; readonly result: ScenariosResult };
  readonly [methods.runScenario]: { readonly params: RunScenarioParams; readonly result: RunScenarioResult };
  readonly [methods.declared]: { readonly params: DeclaredParams; readonly result: DeclaredResult };
  readonly [methods.moves]: { readonly params: MovesParams; readonly result: MovesResult };
  readonly [methods.moveTargets]: { readonly params: MoveTargetsParams; readonly result: MoveTargetsResult };
  readonly [methods.verifyMoves]: { readonly params: VerifyMovesParams; readonly result: VerifyMovesResult };
  readonly [methods.moveDetails]: { readonly params: MoveDetailsParams; readonly result: MoveDetailsResult };
  readonly [methods.verifyTolerance]: {
    readonly params: VerifyToleranceParams;
    readonly result: VerifyToleranceResult;
  };
  readonly [methods.toleranceDetails]: {
    readonly params: ToleranceDetailsParams;
    readonly result: ToleranceDetailsResult;
  };
  readonly [methods.sameDesign]: { readonly params: SameDesignParams; readonly result: SameDesignResult };
  readonly [methods.difference]: { readonly params: DifferenceParams; readonly result: DifferenceResult };
  readonly [methods.saveTrace]: { readonly params: SaveTraceParams; readonly result: SaveTraceResult };
  readonly [methods.openTrace]: { readonly params: OpenTraceParams; readonly result: OpenTraceResult };
  readonly [methods.lineStates]: { readonly params: LineStatesParams; readonly result: LineStatesResult };
  readonly [methods.looseMachines]: { readonly params: LooseMachinesParams; readonly result: LooseMachinesResult };
  readonly [methods.result]: { readonly params: ResultParams; readonly result: ResultResult };
  readonly [methods.savings]: { readonly params: RemediesParams; readonly result: RemediesResult };
  readonly [methods.resultReport]: { readonly params: ResultReportParams; readonly result: ResultReportResult };
  readonly [methods.designReport]: { readonly params: DesignReportParams; readonly result: DesignReportResult };
  readonly [methods.savingChange]: { readonly params: RemedyEditParams; readonly result: RemedyEditResult };
  readonly [methods.findings]: { readonly params: DesignParams; readonly result: FindingsView | null };
  readonly [methods.singleFaults]: { readonly params: DesignParams; readonly result: SingleFaultsResult };
  readonly [methods.reviewImport]: { readonly params: ImportReviewParams; readonly result: ImportReviewResult };
  readonly [methods.compare]: { readonly params: CompareParams; readonly result: CompareResult };
  readonly [methods.exportDesign]: { readonly params: ExportDesignParams; readonly result: ExportDesignResult };
  readonly [methods.plan]: { readonly params: PlanParams; readonly result: PlanRequestResult };
  readonly [methods.planAction]: { readonly params: PlanActionParams; readonly result: PlanActionResult };
  readonly [methods.highAvailabilityPlan]: {
    readonly params: HighAvailabilityPlanParams;
    readonly result: HighAvailabilityPlanResult;
  };
  readonly [methods.run]: { readonly params: RunParams; readonly result: RunResult };
  readonly [methods.runEvents]: { readonly params: RunEventsParams; readonly result: RunEventsResult };
  readonly [methods.runEvent]: { readonly params: RunEventParams; readonly result: RunEventResult };
}

/** Notifications. `debugMessage` is sent in both directions. */
export interface ServerNotifications {
  readonly [methods.debugMessage]: DebugMessageParams;
  readonly [methods.debugEnd]: DebugEndParams;
  readonly [methods.moment]: StepParams;
  readonly [methods.designChanged]: DesignChangedParams;
  readonly [methods.scenariosChanged]: ScenariosChangedParams;
  readonly [methods.movesTried]: MovesTriedParams;
  readonly [methods.movesOutdated]: OutdatedParams;
  readonly [methods.stopMoves]: StopParams;
  readonly [methods.toleranceChanged]: { readonly table: ToleranceTable };
  readonly [methods.toleranceOutdated]: OutdatedParams;
  readonly [methods.findTolerance]: FindToleranceParams;
  readonly [methods.stopTolerance]: StopParams;
  readonly [methods.planProgress]: PlanProgressParams;
  readonly [methods.stopPlan]: StopPlanParams;
}

/** Requests from the server to the extension. */
export interface ClientRequests {
  readonly [methods.readFile]: { readonly params: ReadFileParams; readonly result: ReadFileResult };
  readonly [methods.findFiles]: { readonly params: FindFilesParams; readonly result: FindFilesResult };
}

/** Language id and debug type of designs. */
export const languageId = 'hacluster';
