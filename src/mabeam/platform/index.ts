/** The running platform: its nodes, agents and readers, and the contract by which features extend it. */

export type { AgentState, Evaluation, RoleWork } from "../agents/agent-state.ts";
export { resumesFromReplica } from "../agents/checkers.ts";
export { SLICE_OVER } from "../agents/jobs.ts";
export { readCrashes, recordCrash } from "../agents/own/crashes.ts";
export {
  type AgentMessage,
  countMessageEvents,
  countSentMessages,
  type MessageCounts,
  readExchanges,
  readFirstMessages,
  readMessageCounts,
  readMessageHistory,
  readRecentMessages,
  recordDelivered,
  recordSent,
} from "../agents/own/message-log.ts";
export { messageSlot, type Outbox } from "../agents/own/message-state.ts";
export {
  type Envelope,
  envelopeIn,
  hasTeamJoined,
  indexOfAgent,
  isLater,
  isOnRoster,
  listPeers,
  sendEnvelope,
  teamNames,
} from "../agents/own/messages.ts";
export {
  crashWith,
  isMistakeExit,
  type Mistake,
  mistakeText,
  readMistake,
  recordMistake,
} from "../agents/own/mistakes.ts";
export {
  MODEL_RESULTS,
  type ModelResult,
  readModelResults,
  readResultHistory,
  readResultSteps,
  spellResultName,
} from "../agents/own/model-results.ts";
export {
  isRecord,
  listFieldNames,
  NESTED_DEPTH_MAX,
  NESTED_VALUES_MAX,
  PrintedValue,
} from "../agents/own/nested-fields.ts";
export { readTeamNetwork } from "../agents/own/network.ts";
export { shownMetrics, TRAINING_ONLY } from "../agents/own/no-training.ts";
export { readTeamNotes, recordNote } from "../agents/own/notes.ts";
export { readPrinted, recordPrinted } from "../agents/own/printed.ts";
export {
  formatState,
  messageText,
  type OwnAgentReading,
  readCurrentState,
  readOwnAgents,
} from "../agents/own/readings.ts";
export {
  CATEGORIES_MAX,
  CATEGORY_LENGTH_MAX,
  ownAgentsIn,
  TEAM_RESULTS,
  type TeamSummary,
} from "../agents/own/results.ts";
export { whyNotWithOwnTeam } from "../agents/own/scenario.ts";
export {
  hasBegunAt,
  hasReplied,
  readFirstChanges,
  readFirstState,
  readStarts,
  readStateChanges,
  recordCallback,
  recordStart,
} from "../agents/own/state-log.ts";
export {
  type DeclaredResult,
  type Fields,
  kindAt,
  type Link,
  NO_REASON,
  type OwnTeam,
  type OwnTeamIn,
  ownTeamOf,
  sizeOf,
  TEAM_TUNES,
  type Topology,
} from "../agents/own/team.ts";
export { listTeamVariables } from "../agents/own/variables.ts";
export { AGENT_REPLICAS, MAY_REPLICATE, replicateChange } from "../agents/replicas.ts";
export { AGENT_MANAGER, LIFECYCLE, type LifecycleRequest, ROSTER } from "../agents/requests.ts";
export {
  type AgentRole,
  admitHeldJobs,
  canComputeNow,
  computeFirst,
  computeNow,
  computeThen,
  MAY_START_AGENT,
  mayShareModel,
  requestTrialIfDue,
  roleOf,
  roleState,
} from "../agents/role.ts";
export { agentName, MEMBERS_MAX, memberOf, statusOf, type TeamState } from "../agents/roster.ts";
export type { ManagerState } from "../agents/roster-server.ts";
export { SEARCHED_UNITS_MAX } from "../agents/search.ts";
export { agentSettingsIn, changedSettings } from "../agents/settings.ts";
export { settingsReachAgents } from "../agents/settings-checker.ts";
export { observeAgentStep, type TimedStep } from "../agents/step-record.ts";
export { MODELS, mergeModels, modelsOf } from "../agents/training.ts";
export { CAST_VOTES, type CastVote } from "../agents/vote-record.ts";
export { castDeferredVotes } from "../agents/votes.ts";
export { votingPolicyModule } from "../agents/voting-policy.ts";
export { MEASURED } from "../tuning/processes/agent/contribute.ts";
export { TUNING_CHECKERS } from "../tuning/processes/checkers/index.ts";
export type { DecisionFact } from "../tuning/processes/evidence-log.ts";
export { readFacts, type SoloFact, soloLog } from "../tuning/processes/evidence-log.ts";
export { type Forecast, forecastProposal } from "../tuning/processes/forecast.ts";
export { TUNING_MESSAGES } from "../tuning/processes/messages.ts";
export { changesForPolicy, currentValue, decodedValue } from "../tuning/processes/values.ts";
export { hasRangesParameter } from "../tuning/processes/wiring.ts";
export { CLUSTER_ACTIONS } from "./actions.ts";
export { CALL_EVENTS } from "./calls/events.ts";
export { hotCall, type Operation, recordHotCall, waitUnlessCured } from "./calls/hot-call.ts";
export { CALL_CHECKERS } from "./calls/invariants.ts";
export { type CallsReading, type HotCallReading, readBacklog, readCalls } from "./calls/read-calls.ts";
export { adaptScenario } from "./features/adapt.ts";
export { composePlatform, type Preset } from "./features/compose.ts";
export {
  ENDPOINTS,
  GEOGRAPHY,
  hasOwnOutsideClients,
  NODES_WITHOUT_TRAFFIC,
  ORCHESTRATOR,
  OUTSIDE_CLIENTS,
  outsideClientsOn,
  outsideNode,
  PRE_STOP,
  READINESS_CHECKS,
} from "./features/deployment.ts";
export {
  connectedMembers,
  extraNodeIndex,
  extraNodeOf,
  isExtraNode,
  memberNodes,
} from "./features/extra-nodes.ts";
export type {
  ClusterExtension,
  ClusterSetup,
  FeatureLayout,
  PlatformFeature,
  PlatformSetup,
} from "./features/feature.ts";
export { MODEL_SOURCES, type ModelOffer, type ModelSource } from "./features/model-source.ts";
export { restoreOwnParameters } from "./features/own-names.ts";
export { featureMeasure, featureSample, featureSections } from "./features/readers.ts";
export { type FeatureSummary, featureIdsIn, WITH_PARAMETER, whyInConflict } from "./features/summary.ts";
export { isAboutOwnSystem } from "./features/training-need.ts";
export {
  ADDED_ALERT_RULES,
  type AlertRecord,
  alertRulesIn,
  type ConfigReading,
  conditionRule,
  type EventTotals,
  FOUNDATION_CHECKERS,
  type NodeEvent,
  PLATFORM_FOUNDATION_MODULES,
  platformFoundationChildren,
  readAlertHistory,
  readConfig,
  readEventTotals,
  readHealth,
  readOtherServers,
  readServices,
  readStoredEvents,
  SEARCH_STALLED,
  type ServiceRow,
  withServiceBehaviour,
} from "./foundation/index.ts";
export { PROMETHEUS_RULES, RULES_FILE_NAME } from "./foundation/prometheus-rules.ts";
export { stateOn } from "./foundation/read-health.ts";
export { FOUNDATION_SERVICES } from "./foundation/supervisor.ts";
export { wouldForfeitVote } from "./model/deferrals.ts";
export { PLATFORM_EVENTS } from "./model/events.ts";
export { MAX_LEARNING_RATE } from "./model/hyperparameters.ts";
export { publishAsAgent } from "./model/publish.ts";
export { requestsInOrder } from "./model/request-checker.ts";
export { MACHINE_GUARDS } from "./model/team-machine.ts";
export { costsOf, readSessions, type SessionCosts, type SessionReading } from "./protocols/read-sessions.ts";
export { readAgentSteps, readClasses } from "./readings/agent-steps.ts";
export { type AgentReading, readAgents } from "./readings/agents.ts";
export {
  addReasons,
  CLIENT_FIGURES,
  type ClientFigures,
  type ClientLoad,
  type ClientSecond,
  clientFiguresOf,
  type FailureReasons,
  hasClientsOnNodes,
  type NodeQueue,
  type OwnService,
  type RequestFigures,
  readClientFigures,
  readOwnService,
} from "./readings/client-figures.ts";
export {
  type RangeChange,
  readControl,
  readMoves,
  readRangeChange,
  readRangeName,
  readRangeVersions,
  readValuesInForce,
} from "./readings/control.ts";
export { isDescribedAgentEvent } from "./readings/event-types.ts";
export { describeAgentEvent, describeMeasurement } from "./readings/events.ts";
export { type Effect, type Evidence, type EvidenceRow, readEvidence } from "./readings/evidence.ts";
export {
  type GoalLevel,
  type NamedGoal,
  readCurrentGoals,
  readGoalLevels,
  readGoalsUntil,
} from "./readings/goal-levels.ts";
export {
  breachText,
  breachTimeText,
  goalLevelText,
  levelText,
  limitText,
  shownLevel,
} from "./readings/goal-wording.ts";
export {
  type BallotRow,
  type InterestRow,
  type InterestSide,
  type InterestVote,
  readInterestMetric,
  readInterests,
  readInterestVote,
} from "./readings/interests.ts";
export { METRIC_TITLES } from "./readings/metric-titles.ts";
export {
  type CurvePoint,
  type ObjectiveSeries,
  readFeatureVariable,
  readObjectiveSeries,
} from "./readings/objective.ts";
export { readPlacement } from "./readings/placement.ts";
export { type PredictionsReading, readPredictions } from "./readings/predictions.ts";
export {
  type ProposalReading,
  proposerName,
  readProposableSettings,
  readProposals,
  readVariablesInForce,
  readVariableValues,
  readVotes,
  type VariableReading,
  type VoteReading,
} from "./readings/proposals.ts";
export type { Quantity } from "./readings/quantity.ts";
export { readRankedLevels } from "./readings/ranked-levels.ts";
export { replayEqualsLive } from "./readings/replay-checker.ts";
export { nameScores, objectiveResults, scoreResult } from "./readings/results.ts";
export {
  type PlatformSample,
  readAccuracy,
  readMetric,
  takePlatformSample,
} from "./readings/sample.ts";
export {
  type ClusterStatus,
  listPartlyCutOff,
  nodeStatesOf,
  type Outage,
  readOutage,
  readStatus,
} from "./readings/status.ts";
export type { StoredAgent, StoredHistory, StoredVariable } from "./readings/stored-history.ts";
export { readStoredHistory } from "./readings/stored-history.ts";
export { type PlatformSummary, summarizePlatform } from "./readings/summary.ts";
export { provideTableScorer, readBaselines, readReport } from "./readings/table-scores.ts";
export { readAgentStates, readServerState, readTeam } from "./readings/team.ts";
export { type TelemetrySample, takeTelemetrySample } from "./readings/telemetry-sample.ts";
export {
  type Levels,
  readInterestQuantities,
  readLiveStudy,
  readRecentLevels,
  readTradeOff,
  readVariableTitle,
  type TradeOff,
} from "./readings/trade-off.ts";
export { readBestModel, trainedModelOf } from "./readings/trained-model.ts";
export { readTrialResult } from "./readings/trial-result.ts";
export {
  type RollbackRow,
  readFinding,
  readNodesOnTrial,
  readSettleHints,
  readSource,
  readTuning,
  type TrialRow,
  WARNING_TEXTS,
} from "./readings/trials.ts";
export {
  readDecisionFact,
  readTrialsOf,
  readTriedValues,
  type TriedValue,
  type TriedValues,
} from "./readings/tried-values.ts";
export {
  hidesModel,
  isHiddenMetric,
  isModelVariable,
  summaryWithoutModel,
} from "./readings/without-model.ts";
export type { BenchState } from "./registry/bench.ts";
export {
  DRILL_RESULTS,
  DRILL_TITLES,
  LEGACY_FAULTS,
  type LegacyFault,
  SWITCHABLE_BACKENDS,
} from "./registry/faults.ts";
export { REGISTRY_BENCH } from "./registry/fixture.ts";
export { REGISTRY_MESSAGES } from "./registry/messages.ts";
export {
  clusterBoot,
  clusterCode,
  FAILOVER_US,
  MODEL_NAME,
  PLATFORM_ROOT,
  RUN_METRICS,
  VALIDATION_SET,
} from "./setup/cluster.ts";
export { CLUSTER_EVENTS } from "./setup/events.ts";
export { currentTaskOf, readDriftedDigits } from "./setup/handwriting.ts";
export { MAX_VOTERS, RESERVED_AGENTS, SUPERVISION_SETTINGS, VARIABLES_SETTINGS } from "./setup/hooks.ts";
export { DEFAULT_NODES, PARAMETERS, type PlatformParameters } from "./setup/parameters.ts";
export {
  checkData,
  describeData,
  type LearningTask,
  learningTaskOf,
  shapeFor,
  tableSettingsOf,
  taskOf,
} from "./setup/task.ts";
export { networkOf } from "./setup/training-parameters.ts";
export { greenWhileMissed, OUTCOME_CHECKERS } from "./slo/checkers.ts";
export { attributeOutcomes } from "./slo/node-outcomes.ts";
export {
  OBJECTIVE_DEFAULTS,
  OUTCOME_SAMPLERS,
  SERVICE_LEVEL_OBJECTIVES,
  type ServiceLevelObjective,
} from "./slo/objective.ts";
export {
  type ObjectiveRow,
  readObjectiveRows,
  readObjectives,
} from "./slo/read-objectives.ts";
export { type Outcomes, reportOutcomes } from "./slo/report.ts";
export { type OutcomeTotals, readOutcomeTotals } from "./slo/totals.ts";
export { TRAINING_OBJECTIVES } from "./slo/training.ts";
export { listServiceObjectives, measurePeriods, readClusterDowntime } from "./slo/unserved.ts";
export { RESERVED_OBJECTIVE_IDS } from "./slo/wiring.ts";
export { HOT_CALLS } from "./stages/call-flags.ts";
export { type Flag, LAST_STAGE } from "./stages/flag.ts";
export { FLAGS, flagsAtStage } from "./stages/flags.ts";
export { readStage, type StageReading, whyExpected } from "./stages/read-stage.ts";
export { type Census, readCensus, readProposalHealth } from "./stages/read-supervision.ts";
export { REGISTRY_FLAGS } from "./stages/registry-flags.ts";
export { SESSION_HOT_CALLS } from "./stages/session-call-flags.ts";
export { BARE_TASKS, SUPERVISED_TASKS } from "./test-suites/benchmarks.ts";
export { CLEAN_CYCLES, LEAKY_CYCLES } from "./test-suites/leaks.ts";
export { TEST_MESSAGES } from "./test-suites/messages.ts";
export { readTests } from "./test-suites/read-tests.ts";
export { SUITES, type Suite, TEST_RUNNER, type TestResult } from "./test-suites/result.ts";
