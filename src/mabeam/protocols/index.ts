/** The protocol engine, its protocols, and an agent's part in them. */

export { BALLOT_RULES, type BallotRule, type BallotSubject } from "./ballot-rules.ts";
export type { Behaviour } from "./byzantine.ts";
export {
  AGENT_BEHAVIOURS,
  behaviourFlags,
  behaviourOf,
  contradicting,
  DELAY_US,
  opposesMeasurement,
  readBehaviour,
  reportedJudgement,
} from "./byzantine.ts";
export { PROTOCOL_CHECKERS, uncastVoteIn, VOTES_WERE_CAST } from "./checkers.ts";
export { agentsIn, clustersOf, verdictIn } from "./clusters.ts";
export {
  BALLOT_HANDLINGS,
  type BallotHandling,
  handlingFlags,
  TALLY_FACTS,
  type TallyFact,
} from "./coordinator-lies.ts";
export { createProtocolModules, PROTOCOL_ENGINE, protocolEngineChild } from "./engine.ts";
export { PROTOCOL_EVENTS } from "./events.ts";
export type { Ballot } from "./messages.ts";
export { COORDINATOR, keyOfValues, SESSION_TRANSPORTS, stateOf, valuesOf } from "./messages.ts";
export { MINORITY_CHECKERS } from "./minority-checkers.ts";
export type { Participant, Self } from "./participant.ts";
export {
  isProtocolMessage,
  NEW_PARTICIPANT,
  onMeasured,
  onProtocolMessage,
} from "./participant.ts";
export { verdictByQuorum } from "./pbft-tally.ts";
export { type RefinementProgress, readRefinementProgress } from "./refinement-progress.ts";
export { KEEP_ALIVE } from "./representative.ts";
export { reviewCertificate } from "./review.ts";
export type { ProtocolResult } from "./run-session.ts";
export { resultOf } from "./run-session.ts";
export { QUORUM_VOTED, SAFEGUARD_CHECKERS, whyLieExpected } from "./safeguard-checkers.ts";
export { safeguardsModule } from "./safeguards.ts";
export type { ProtocolName, ProtocolSettings } from "./settings.ts";
export { CONVERGENCE_METHODS, PROTOCOLS } from "./settings.ts";
export { COUNTING_RULES, withStakesReview } from "./stakes-review.ts";
export { similarityOf } from "./stop-rules.ts";
