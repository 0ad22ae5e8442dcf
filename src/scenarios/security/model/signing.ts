/** Who signs what goes into the Raft log: an agent its own votes, and a node everything else that its processes submit. */

import type { CommandRule } from "#foundation/consensus/index.ts";
import type { VoteRule } from "#mabeam/agents/core/index.ts";
import { ADMIN, CLUSTER } from "./names.ts";
import { authorOf, bodyOf, credentialsFor, signed } from "./requests.ts";

const AGENT_NAME = /^agent_\d+$/;

export const signVote: VoteRule = (vote) => ({
  ...vote,
  credentials: credentialsFor({ kind: "vote", ...vote }, vote.agent, ""),
});

/** For the agent that proposes, for the user at the platform's controls, or else as a service of the cluster. */
export const signCommand: CommandRule = (command, { session, sequence, order }) => {
  const body = bodyOf(command);
  if (body === undefined || body["kind"] === "vote" || body["credentials"] !== undefined) return command;
  const author = authorOf(body) ?? ((order?.inputSeq ?? 0) > 0 ? ADMIN : CLUSTER);
  const principal = author === ADMIN || AGENT_NAME.test(author) ? author : CLUSTER;
  return signed(command, principal, `${session}:${sequence}`);
};
