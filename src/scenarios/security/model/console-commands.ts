/** The commands that the console submits for a user, each signed with that user's key. */

import type { Term } from "#beam/kernel/index.ts";
import { ROSTER } from "#mabeam/platform/index.ts";
import {
  agentsUp,
  type OpenCommand,
  type VariablesState,
  type VoteCommand,
  variableOf,
} from "#mabeam/variables/index.ts";
import { attackedId, FALSE_REASONS } from "./attacks.ts";
import { type Change, type ConsoleRequest, FORGE_UPDATES, SECURITY } from "./names.ts";
import { isBody, signed } from "./requests.ts";

export interface Voting {
  readonly deadlineTicks: number;
  /** Absent for a majority vote. */
  readonly protocol?: string;
}

export interface Sender extends Voting {
  readonly user: string;
  readonly session: string;
  readonly sequence: number;
}

export function commandFor(view: VariablesState, request: ConsoleRequest, sender: Sender): Term {
  const { user, session, sequence } = sender;
  const id = `${session}:${sequence}`;
  if (request.verb === FORGE_UPDATES) return [FORGE_UPDATES];
  if (!("variable" in request)) return signed(["agent" in request ? ROSTER : SECURITY, request], user, id);
  const opening = (proposalId: string): Term =>
    signed(openCommand(view, request, proposalId, sender), user, id);
  if (request.verb === "propose") return opening(id);
  if (request.verb === "tamper" || sender.protocol !== undefined)
    return opening(attackedId(id, request.verb));
  // In one entry with the proposal, the forged votes come before any real one, and an agent's first vote binds.
  const votes = agentsUp(view).map(({ agent, incarnation }) => {
    const vote: VoteCommand = {
      kind: "vote",
      proposal: id,
      agent,
      incarnation,
      decision: "accept",
      score: 0,
      reason: FALSE_REASONS.forge,
    };
    return signed(vote, agent, "", user);
  });
  return { kind: "batch", commands: [opening(id), ...votes] };
}

/** Null for a command that opens no proposal. */
export function proposalIdOf(command: Term): string | null {
  const first = isBody(command) && Array.isArray(command["commands"]) ? command["commands"][0] : command;
  return isBody(first) && first["kind"] === "open" ? String(first["id"]) : null;
}

function openCommand(
  view: VariablesState,
  change: Change,
  id: string,
  { user, session, deadlineTicks, protocol }: Sender,
): OpenCommand {
  const changes = [change, ...(change.also ?? [])].map(({ variable, value }) => ({
    variable,
    value,
    baseVersion: variableOf(view, variable)?.version ?? 1,
  }));
  return {
    kind: "open",
    id,
    changes,
    rule: "majority",
    ...(protocol !== undefined && { protocol }),
    deadlineTicks,
    proposer: user,
    session,
  };
}
