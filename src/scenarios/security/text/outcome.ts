/** What came of a request through the security console, for the status line. */

import { final, waiting } from "#analysis/faults/aftermath.ts";
import type { Node } from "#beam/kernel/index.ts";
import { describeAction } from "#beam/world/input.ts";
import type { Messages } from "#beam/world/messages.ts";
import { readServerState, readTeam } from "#mabeam/platform/index.ts";
import { findProposal } from "#mabeam/variables/index.ts";
import { ACTIONS } from "../actions.ts";
import type { Console } from "../model/console.ts";
import { CONSOLE } from "../model/names.ts";
import { readSecured } from "../model/state.ts";
import { describeStep } from "../model/statements.ts";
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
  if (result.refusal !== null) return final(`Refused: ${request} (${result.refusal}).`, "warning");
  if (action.kind === "forge_updates") return updatesOutcome(world.nodes);
  return action.kind === "forge_votes" || action.kind === "tamper_votes"
    ? forgeryOutcome(world.nodes, result.id ?? "")
    : final(`Allowed: ${request}.`);
};

function forgeryOutcome(nodes: readonly Node[], id: string): ReturnType<typeof final> {
  const number = findProposal(readTeam(nodes), id)?.number;
  const forgery = readSecurity(nodes)?.forgeries.find(({ proposal }) => proposal === number);
  if (forgery === undefined)
    return final("The forger's proposal was not opened: its role or the value does not permit it.");
  const { change, forgedCounted, forgedDenied, outcome: state } = forgery;
  const text = `Forged votes: ${forgedCounted} counted, ${forgedDenied} denied. The proposal ${change} is ${state}.`;
  if (forgedCounted > 0 && state === "accepted") return final(`The forgery succeeded. ${text}`, "bad");
  return state === "open" ? waiting(text) : final(text, forgedCounted > 0 ? "warning" : "good");
}

function updatesOutcome(nodes: readonly Node[]): ReturnType<typeof final> {
  const state = readSecured(nodes);
  const newest =
    state?.security.attackedSteps.filter((one, _, all) => one.logIndex === all.at(-1)?.logIndex) ?? [];
  const attacks = readSecurity(nodes)?.forgedUpdates.slice(-newest.length) ?? [];
  const counted = attacks.reduce((sum, { forgedCounted }) => sum + forgedCounted, 0);
  const denied = attacks.reduce((sum, { forgedDenied }) => sum + forgedDenied, 0);
  if (counted + denied === 0) return waiting("The forger waits for the next round's updates.");
  const text = `Forged updates: ${counted} counted, ${denied} denied.`;
  // A node reports a step's decisions within a tick, so they are complete once a later step has any.
  const isOver = attacks.every(({ protocol, step }) =>
    state?.audit.some(({ resources, detail }) => resources[0] === protocol && detail === describeStep(step)),
  );
  const outcome = isOver ? final : waiting;
  return counted > 0
    ? { ...outcome(`The forgery succeeded. ${text}`), tone: "bad" }
    : isOver
      ? final(text, "good")
      : waiting(text);
}
