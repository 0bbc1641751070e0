/**
 * All laws, each with the number of designs that it gets from each family. Laws share the first designs of a family, and
 * all that is calculated for them. The numbers keep `.ci/run` short; `npm test -- --deep` tries other designs.
 */
import type { Family } from './families';
import type { Law } from './law';
import * as advice from './subjects/advice';
import * as capacity from './subjects/capacity';
import * as downtimes from './subjects/downtimes';
import * as effects from './subjects/effects';
import * as impact from './subjects/impact';
import * as names from './subjects/names';
import * as needs from './subjects/needs';
import * as omissions from './subjects/omissions';
import * as oneAnswer from './subjects/one-answer';
import * as plans from './subjects/plans';
import * as predictions from './subjects/predictions';
import * as questions from './subjects/questions';
import * as recoveries from './subjects/recoveries';
import * as results from './subjects/results';
import * as safety from './subjects/safety';
import * as shortcuts from './subjects/shortcuts';
import * as statuses from './subjects/statuses';
import * as targets from './subjects/targets';
import * as timelines from './subjects/timelines';
import * as verdicts from './subjects/verdicts';

export const laws: readonly (readonly [Law, Partial<Record<Family, number>>])[] = [
  [verdicts.verifyFindsTheSmallestFatalSets, { plain: 20, infrastructure: 12 }],
  [verdicts.verifyFindsTheShortestFatalSequences, { plain: 20, infrastructure: 12 }],
  [verdicts.aCounterexampleCanBeSimulated, { plain: 20, infrastructure: 12 }],
  [verdicts.cutSetsAreTheSmallestThatStopAService, { plain: 12, infrastructure: 12 }],
  [verdicts.cutSetsAreTheSameAloneAndAmongAll, { plain: 4, infrastructure: 2 }],
  [verdicts.availabilityCountsEveryFatalFaultAndPair, { plain: 20, infrastructure: 4 }],
  [verdicts.checkWarnsExactlyIfARequirementIsMissed, { plain: 20, infrastructure: 12 }],
  [verdicts.theReportIsRedExactlyIfARequirementIsMissed, { plain: 20, infrastructure: 12 }],
  [verdicts.compareKnowsWhatANodeKeepsDown, { plain: 20, infrastructure: 12 }],

  [shortcuts.whatIsProvedToAddNoLossAddsNone, { plain: 20, infrastructure: 12, roles: 80 }],
  [shortcuts.aStructureFunctionGivesTheResultOfARun, { plain: 20, infrastructure: 12, roles: 80 }],
  [shortcuts.aDeviceThatIsProvedHarmlessChangesNothing, { scenarios: 600 }],
  [shortcuts.aDeviceThatIsSpareAfterAFaultKeepsNothingDown, { infrastructure: 12 }],
  [shortcuts.theShortcutsOfARecoveryPlanChangeNoFigure, { plain: 10, infrastructure: 5, targets: 12, restores: 12 }],

  [needs.noServiceOutlivesItsNeeds, { plain: 40, infrastructure: 40 }],
  [needs.aFindingNamesEachSinglePointOfFailure, { plain: 20, infrastructure: 20 }],
  [predictions.aRunShowsWhatAFindingPredicts, { infrastructure: 40, mistakes: 40 }],

  [names.renamingChangesNoVerdictOrFinding, { plain: 8, infrastructure: 6 }],
  [names.renamingChangesNoTarget, { targets: 5 }],
  [names.reorderingChangesNoVerdict, { plain: 40, infrastructure: 40 }],
  [names.reorderingLosesAndSavesNoData, { targets: 5 }],

  [omissions.whatStayedDownStillDoesWithoutAFact, { plain: 20, infrastructure: 20 }],
  [omissions.noTargetIsMetBecauseAFactIsLeftOut, { targets: 8 }],
  [omissions.aBetterEstimateSaysWhatItDoesNotCount, { plain: 3, infrastructure: 1 }],

  [advice.aPreferredFixDoesNoHarm, { mistakes: 40 }],
  [advice.aRemedyForARunDoesNoHarm, { mistakes: 15 }],
  [advice.aRemedyKeepsEveryTargetThatWasMet, { targets: 3 }],
  [advice.aRemedyThatNoScriptCanMakeHasARemark, { databases: 25, mistakes: 8 }],
  [advice.aCommandGivesTheVerdictThatItsRemedyPromises, { mistakes: 12, tight: 8 }],
  [results.aRemedyForAScenarioHelpsAsItSays, { plain: 10 }],

  [oneAnswer.pageSideBarAndReportHaveOneVerdict, { plain: 10, infrastructure: 6 }],
  [oneAnswer.verifyAndTheReportListTheSameFailures, { plain: 20, infrastructure: 12 }],
  [oneAnswer.aRunShowsWhatTheReportSaysOfItsFailure, { plain: 20, infrastructure: 12 }],
  [oneAnswer.targetsWarningsAndReportHaveOneStatus, { targets: 6 }],
  [oneAnswer.thePageShowsTheEstimateOfTheCommand, { plain: 3, infrastructure: 1 }],
  [oneAnswer.availabilityCountsOrNamesEachSinglePoint, { plain: 10, infrastructure: 4 }],

  [targets.aFurtherCopyMakesNothingUnrecoverable, { targets: 8 }],
  [targets.aDowntimeIsTheSumOfItsPartsAndThatOfItsRun, { targets: 15, tight: 10 }],
  [targets.theWorstCellOfARowIsTheFigureOfTargets, { targets: 12, tight: 10 }],
  [targets.aCellIsRedForAMissedTargetOrARequiredFailure, { plain: 10, targets: 8, tight: 10 }],
  [targets.whatVerifyKeepsDownIsRed, { plain: 20, infrastructure: 12, targets: 12 }],
  [targets.whatIsNotTestedOrNotKnownIsNeverHarmless, { plain: 20, infrastructure: 12, targets: 12 }],
  [targets.aCardHasTheFiguresOfItsCellAndARunThatShowsThem, { plain: 5, targets: 6, tight: 3 }],
  [targets.thePatchNightOfTheGridIsThatOfMaintenance, { plain: 6, targets: 8, tight: 3 }],

  [effects.formattingCommentsAndANewNameHaveNoEffect, { small: 6, mistakes: 6 }],
  [effects.ifNothingIsWorseNoCommandNewlyFails, { small: 16 }],
  [effects.ifMaintenanceNewlyFailsSomethingIsWorse, { small: 16 }],
  [effects.aFurtherCopyIsNeverWorseForItsService, { small: 16 }],
  [effects.nothingIsBetterBecauseSomethingIsGone, { small: 8 }],

  [safety.aDesignIsAsSafeAsItsRenamedCopy, { plain: 4, infrastructure: 3 }],
  [safety.aComparisonIsTheSameFromBothSides, { plain: 20, infrastructure: 12 }],
  [safety.aComparisonOnlySaysWhatVerifyAndARunShow, { plain: 20, infrastructure: 12 }],
  [safety.theSaferDesignIsTheOneThatSurvivesMore, { plain: 20, infrastructure: 12 }],

  [capacity.furtherMachinesFitAndOneMoreDoesNot, { plain: 14, infrastructure: 6 }],
  [capacity.equalNodesOfTheAnswerSurvive, { plain: 14, infrastructure: 6 }],
  [capacity.noAlternativeIsBeatenAndEachSurvivesOnceWritten, { plain: 8, infrastructure: 3 }],
  [capacity.theNodesOfCapacityKeepTheTargets, { targets: 4, tight: 30 }],
  [capacity.furtherMachinesKeepTheTargets, { tight: 10 }],

  [questions.verifyStaysGreenWithCautiousValues, { guesses: 40, targets: 12 }],
  [questions.targetsStayMetWithCautiousValues, { guesses: 40, targets: 12 }],
  [questions.maintenanceStaysPossibleWithCautiousValues, { guesses: 30, targets: 5 }],
  [questions.theNodesOfCapacitySufficeWithCautiousValues, { guesses: 30, targets: 5 }],
  [questions.everyCautiousValueReachesTheModel, { guesses: 60, targets: 15 }],
  [questions.anAnsweredQuestionIsNotAskedAgain, { guesses: 30, targets: 4 }],
  [questions.confirmingAGuessChangesNoAnswer, { guesses: 30, targets: 4 }],

  [plans.aPlanSaysWhatItsScenarioShows, { scenarios: 60, targets: 6 }],
  [plans.aPlanThatPassesLosesNothing, { scenarios: 60, targets: 6 }],
  [plans.theWorkOnAnElementDamagesNothing, { scenarios: 60, targets: 6 }],
  [plans.whatReturnsWithoutAPlanReturnsWithIt, { scenarios: 60, targets: 6 }],
  [plans.aStepWithAReserveSurvivesASecondNode, { scenarios: 30 }],
  [plans.aPatchNightThatMayEndEarlyHasTheSameResult, { scenarios: 40 }],
  [plans.allViewsOfAPlanHaveTheSameSteps, { scenarios: 30 }],

  [results.everyOutageHasAReasonAndEveryEventACode, { scenarios: 600 }],
  [results.theEndStateConfirmsWhySomethingStaysDown, { scenarios: 600 }],
  [results.theRunConfirmsHowAnOutageEnded, { scenarios: 400 }],
  [results.aResultIsRedExactlyIfSomethingStaysDown, { scenarios: 200 }],
  [results.aGreenResultHasNoRefusalForceOrLoss, { scenarios: 200 }],
  [results.onlineWithinFollowsTheOutages, { scenarios: 100 }],
  [results.aRunBecomesAScenarioOfWhichOnlyCommentedExpectationsFail, { scenarios: 60 }],
  [downtimes.thePartsOfADowntimeAddUp, { scenarios: 200 }],
  [downtimes.thePeriodsOfAnOutageFollowEachOther, { scenarios: 200 }],
  [downtimes.aStartIsChargedToTheResourceThatStartsLongest, { scenarios: 200 }],
  [recoveries.aRecoveryRestoresWhatItSays, { scenarios: 200 }],
  [recoveries.aRunbookSaysWhatToDoAndWarnsBeforeDataIsLost, { scenarios: 200 }],
  [timelines.thePhasesTellEveryLostQuorumAndFailedStart, { scenarios: 200 }],
  [timelines.theTimelineEndsWithTheResult, { scenarios: 150 }],

  [statuses.allDisplaysAgreeWithTheOutages, { plain: 8, infrastructure: 5 }],
  [impact.theImpactOfEachFailureIsThatOfItsRun, { plain: 10, infrastructure: 6, targets: 6 }],
  [impact.theImpactOfSeveralActionsIsDrawnOrCounted, { scenarios: 40 }],

  // It comes last, when the other laws have filled the caches.
  [oneAnswer.coldCachesGiveTheSameAnswers, { plain: 2, infrastructure: 1, targets: 2 }],
];
