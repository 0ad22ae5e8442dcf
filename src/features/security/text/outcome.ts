/** What came of a request through the security console, for the status line. */

import { final, waiting } from "../../../analysis/narration/outcome-text.ts";
import type { Node } from "../../../engine/kernel/index.ts";
import { describeAction } from "../../../engine/world/input.ts";
import type { Messages } from "../../../engine/world/messages.ts";
import { readServerState, readTeam } from "../../../platform/cluster/index.ts";
import { findProposal } from "../../../platform/mabeam/variables/index.ts";
import { ACTIONS } from "../actions.ts";
import type { Console } from "../model/console.ts";
import { CONSOLE } from "../model/names.ts";
import { readSecurity } from "../readings.ts";

export const outcome: NonNullable<Messages["outcome"]> = (world, record) => {
  const { action } = record;
  if (!ACTIONS.some(({ kind }) => kind === action.kind)) return undefined;
  const request = describeAction(action, world.actions);
  const number = world.inputs.indexOf(record) + 1;
  const result = world.nodes
    .flatMap((node) => readServerState<Console>(node, CONSOLE)?.finished ?? [])
    .find(({ inputSeq }) => inputSeq === number);
  if (result === undefined)
    return world.requests.isOpen(number) ? waiting(`Submitted: ${request}.`) : undefined;
  if (result.refusal !== null) return final(`Refused: ${request} (${result.refusal}).`);
  return action.kind === "forge_votes"
    ? forgeryOutcome(world.nodes, result.id)
    : final(`Allowed: ${request}.`);
};

function forgeryOutcome(nodes: readonly Node[], id: string): ReturnType<typeof final> {
  const number = findProposal(readTeam(nodes), id)?.number;
  const forgery = readSecurity(nodes)?.forgeries.find(({ proposal }) => proposal === number);
  if (forgery === undefined)
    return final("The forger's proposal was not opened: its role or the value does not permit it.");
  const { change, forgedCounted, forgedDenied, outcome: state } = forgery;
  const text = `Forged votes: ${forgedCounted} counted, ${forgedDenied} denied. The proposal ${change} is ${state}.`;
  if (forgedCounted > 0 && state === "accepted")
    return { ...final(`The forgery succeeded. ${text}`), isFailure: true };
  return state === "open" ? waiting(text) : final(text);
}
