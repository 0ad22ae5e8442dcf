/** The commands that the console submits for a user, each signed with that user's key. */

import type { Term } from "../../../engine/kernel/index.ts";
import { ROSTER } from "../../../platform/cluster/index.ts";
import {
  agentsUp,
  type OpenCommand,
  type VariablesState,
  type VoteCommand,
  variableOf,
} from "../../../platform/mabeam/variables/index.ts";
import { type Change, type ConsoleRequest, SECURITY } from "./names.ts";
import { signed } from "./requests.ts";

export interface Sender {
  readonly user: string;
  readonly session: string;
  readonly sequence: number;
  readonly deadlineTicks: number;
}

export function commandFor(view: VariablesState, request: ConsoleRequest, sender: Sender): Term {
  const { user, session, sequence } = sender;
  const id = `${session}:${sequence}`;
  if (!("variable" in request)) return signed(["agent" in request ? ROSTER : SECURITY, request], user, id);
  const proposal = signed(openCommand(view, request, id, sender), user, id);
  if (request.verb === "propose") return proposal;
  // In one entry with the proposal, the forged votes come before any real one, and an agent's first vote binds.
  const votes = agentsUp(view).map(({ agent, incarnation }) => {
    const vote: VoteCommand = {
      kind: "vote",
      proposal: id,
      agent,
      incarnation,
      decision: "accept",
      score: 0,
      reason: `forged by ${user}`,
    };
    return signed(vote, agent, "", user);
  });
  return { kind: "batch", commands: [proposal, ...votes] };
}

function openCommand(
  view: VariablesState,
  { variable, value }: Change,
  id: string,
  { user, session, deadlineTicks }: Sender,
): OpenCommand {
  const changes = [{ variable, value, baseVersion: variableOf(view, variable)?.version ?? 1 }];
  return { kind: "open", id, changes, rule: "majority", guard: null, deadlineTicks, proposer: user, session };
}
