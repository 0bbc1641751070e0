export { assumptions, expectAvailability, sayContribution, saySeconds } from './availability';
export type { Availability, Contribution, Expected } from './availability';
export { behindVerdict } from './behind';
export { capacity, largestHost, sayWhyNotMore, usualMemory, withHostMemory } from './capacity';
export type { Capacity, CapacityRequest } from './capacity';
export { exercisedBy } from './coverage';
export { sayGrowing, sayNotCounted, startedMachines, stoppedMachines, uncountedMachines } from './counted';
export { cutSets } from './cut-sets';
export type { CutSets, CutSetsRequest } from './cut-sets';
export { declaredKeys, declaredOf } from './declared';
export type { Declared } from './declared';
export { explainFailure, failureEffects, questionOf, smallestSets } from './failure-effects';
export type { Effect, EffectsRequest, FailureEffects, Question } from './failure-effects';
export type { Fault } from './fault';
export { furtherMachines, loadsAfter } from './further-machines';
export { hostsNeeded, memoryInUse, saySmallerHosts, smallestHostMb, whyNotFewer } from './hosts-needed';
export type { HostsNeeded } from './hosts-needed';
export type { FaultKind } from './fault-kinds';
export { planMaintenance } from './maintenance';
export type { Interruption, Maintenance, MaintenanceRequest, MaintenanceStep } from './maintenance';
export type { MaintenanceMove } from './maintenance-departure';
export { maintenanceExpectations, plannedActions } from './maintenance-expectations';
export {
  migrationSpeed,
  offMeanwhile,
  sayLeftOut,
  sayDisplaced,
  sayPhases,
  sayRisk,
  whyGroupsAreInterrupted,
  whyInterrupted,
} from './maintenance-words';
export { movableGroups, planMoves, tryMove, tryMoves } from './moves';
export type { MovePlan, MoveTest, TriedMove } from './moves';
export { reasons } from './reasons';
export { verifyReport } from './report';
export type { VerifyReport } from './report';
export { failuresOf, isInCopies, singlePoints } from './single-failures';
export type { Failure, Failures } from './single-failures';
export { verify } from './verify';
export type { Counterexample, Progress, Verification, VerifyRequest } from './verify';
export { roomAfter } from './room-after';
export type { FreeMemory, RoomAfter, RoomVerdict, Stranded } from './room-after';
export { savings } from './savings/savings';
export type { Examined, Home, Saving, Tried } from './savings/savings';
export { shorterOutages } from './savings/shorter';
export { lateFindings } from './rules/late-findings';
export { sayAllStarted, startAll } from './stopped';
export type { AllStarted } from './stopped';
export { tryInSlices, tryScenario } from './trial';
export type { Trial } from './trial';
export type { Why } from './why-lost';
export { consequencesOf, nodeFailures, sayConsequence, withoutMemory } from './node-failures';
export type { Consequence, NodeFailure, NodeOutage, SideNames } from './node-failures';
