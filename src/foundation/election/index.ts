/** Leader election: one interface, two protocols, fencing, and their invariants. */

export type { ElectionView } from "./election-client.ts";
export { elected, readElection, readElectionOn, resign, subscribeLeader } from "./election-client.ts";
export { ELECTION_BUGS } from "./election-protocol.ts";
export type { ElectionOptions } from "./election-server.ts";
export { electionChild, electionModule } from "./election-server.ts";
export { ELECTION, ELECTION_KEY } from "./election-state.ts";
export {
  electionViolationOf,
  leadershipViolationOf,
  NO_LEADERS,
  rememberLeader,
} from "./election-violation.ts";
export { ELECTION_EVENTS } from "./events.ts";
export { type Fence, OPEN_FENCE, pass } from "./fence.ts";
