/** The vocabulary of the tuning loop: its variables, goals, replicated state and commands. */

export { type HasDefect, TUNING_BUGS } from "./bugs.ts";
export { type Exploration, type LiveCommand, type Measurement, type NodeWindow, type Report, type Sampling, type TrialRequest, type TuningCommand, type Window } from "./commands.ts";
export { type Criteria, type DeclaredInterests, type Goal, LOOP, type LiveStudy, type Loop, TRAINING_VARIABLES, createLoop, criteriaOf, definitionOf, loopOf, nameOf, pathOf, sourceOf, sourceOfAll, specOfSetting, whyNotProposable } from "./config.ts";
export { COST_US, FEATURE_VARIABLES, type FeatureVariable, SAMPLES, variablesOfFeatures } from "./feature-variable.ts";
export { decisiveGoal, goalText } from "./goal-text.ts";
export { type Effect, type Effects, INTERESTS, INTEREST_BUGS, type Interest, type InterestOrder, type InterestState, NO_INTEREST_STATE, type UnnoticedLoss, isSameGoal } from "./interests.ts";
export { type Assessment, type Development, type Failure, type GoodValues, type Memory, type Misses, type Regression, type Visit } from "./memory.ts";
export { type Finding, type Outcomes, type Reading, type Round, type Slo, type Stop, type Tail, type TrialReadings } from "./readings.ts";
export { type Draft, type Heard, type LiveRules, type Plan, type Sampler, type StudySituation, type TrialSituation, type WantedTrial } from "./rules.ts";
export { type AgentEvidence, type Cause, type LoopView, NO_TUNING, type NodeEvidence, OBSERVATIONS_KEPT, type Observation, type Pooled, type Purpose, type Sample, type Samples, type Source, type Study, TRIALS_KEPT, TUNER, TUNING, type Trial, type TrialChange, type Tuning, type Values, type Verdict, agreedValues, areCurrent, changesTo, holdsLease, includesValues, isCurrent, isKnownHarm, isOverridden, isProbation, isRunning, isSameChange, liarsTolerated, studyOf, valuesOf, winnersOf } from "./state.ts";
