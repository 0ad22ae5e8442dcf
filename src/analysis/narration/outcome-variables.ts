/**
 * The outcome of a user's proposal, a burst of proposals, or an operator's request about a variable.
 *
 * Invariant: only events that answer this request are credited to it. Once a proposal is open it is followed by its id.
 */

import { nodeName } from "../../engine/base/index.ts";
import type { Node } from "../../engine/kernel/index.ts";
import { type DomainEvent, type EventWith, isNamed } from "../../engine/world/domain-log.ts";
import { clusterNodes } from "../../engine/world/scenario.ts";
import type { World } from "../../engine/world/world.ts";
import { reachedFrom, readLeader, readQuorum } from "../../platform/foundation/consensus/index.ts";
import {
  findProposal,
  isVeto,
  type Proposal,
  readVariables,
  takesProposals,
  variableOf,
} from "../../platform/mabeam/variables/index.ts";
import { REFUSALS_KEPT } from "../run/input-effects.ts";
import type { InputNote } from "../run/input-note.ts";
import type { VariableNames } from "../tuning/variable-wording.ts";
import { numberOf, reasonOf, settingsIn, spanText, textOf } from "./facts.ts";
import { final, type OutcomeText, waiting } from "./outcome-text.ts";
import { answersTo, holderOf, isDelivered, replicatedProposal } from "./request-tracking.ts";
import type { Say } from "./say-outcome.ts";
import { settingsText } from "./template.ts";

// The scenario supplies it, because this file is in the first download and the platform is not.
declare module "../../engine/world/scenario.ts" {
  interface Scenario {
    /** The tally of a proposal after its ballots were corrected. Undefined if the ballots count as they were cast. */
    readonly countBallots?: (
      nodes: readonly Node[],
      proposal: string,
    ) => { readonly accept: number; readonly reject: number } | undefined;
  }
}

interface Wording {
  readonly say: Say;
  readonly names: VariableNames;
}

const STATES = ["accepted", "rejected", "stale", "expired", "withdrawn", "frozen", "released"] as const;

export function proposed(
  world: World,
  note: InputNote,
  events: readonly DomainEvent[],
  { say, names }: Wording,
): OutcomeText {
  // Identical requests are answered in order and this input is the newest, so the last answer is its own.
  const answer = answersTo(note, events).at(-1);
  if (answer?.name === "variables.proposal_refused")
    return final(say("proposal_refused", { reason: reasonOf(answer) }), "warning");
  const replicated = replicatedProposal(world, note);
  const id = answer === undefined ? replicated?.id : textOf(answer, "proposal");
  const whose = say(note.number > (world.scenario.script?.length ?? 0) ? "yours" : "scripted", {});
  const settings =
    answer === undefined ? names.settings(settingsIn(note.record.action)) : settingsText(answer, names);
  if (id === undefined) {
    const isLost = isDelivered(world, note) && holderOf(world, note) === undefined;
    return isLost
      ? final(say("proposal_lost", { whose, settings }), "bad")
      : waiting(onItsWay(world, note, say, names));
  }
  const own = events.filter((event) => textOf(event as EventWith<"proposal">, "proposal") === id);
  const decided = own.findLast((event) => event.name === "variables.proposal_decided");
  const agreed = decided === undefined ? settings : settingsText(decided, names);
  // A change without a vote has no event for its decision.
  const decidedUs = (decided ?? answer ?? note.record).atUs;
  const after = spanText(decidedUs - note.record.atUs);
  const isForced = note.record.action.kind === "force";
  const change = { whose, settings: agreed, after, decidedUs, isForced };
  const proposal = findProposal(readVariables(world.nodes), id);
  const later = afterDecision(proposal, own, change, { say, names });
  if (later !== undefined) return later;
  if (decided === undefined) {
    const state = replicated?.id === id ? replicated.transitions[1]?.state : undefined;
    if (state === undefined) return waiting(say("voting", { settings }));
    return final(say("proposal_ended", { whose, settings, state: stateText(state, say) }), toneOf(state));
  }
  if (isAccepted(decided) && own.some((event) => numberOf(event as EventWith<"electors">, "electors") === 0))
    return final(say("set_without_vote", { settings: agreed, after }), "good");
  const counted = world.scenario.countBallots?.(world.nodes, id);
  const accepts = String(counted?.accept ?? textOf(decided, "accepts"));
  const rejects = String(counted?.reject ?? textOf(decided, "rejects"));
  const state = stateText(textOf(decided, "state"), say);
  const verdict = { whose, settings, state, after, accepts, rejects };
  const veto = proposal?.state === "rejected" ? proposal.stakes?.stances.find(isVeto) : undefined;
  if (veto !== undefined && proposal?.stakes?.priority === "veto")
    return final(
      say("proposal_vetoed", { whose, settings, after, interest: veto.interest }),
      toneOf("rejected"),
    );
  if (isAccepted(decided) && proposal?.stakes?.priority === "limit")
    return final(say("proposal_restored", { whose, settings: agreed, after }), "good");
  // Refinement and negotiation may decide on other values than those proposed.
  return final(
    agreed === settings ? say("proposal_decided", verdict) : say("proposal_amended", { ...verdict, agreed }),
    toneOf(textOf(decided, "state")),
  );
}

interface DecidedChange {
  readonly whose: string;
  readonly settings: string;
  readonly after: string;
  readonly decidedUs: number;
  readonly isForced: boolean;
}

/** A rollback, a probation or a forced change; undefined if the vote is all there is to tell. */
function afterDecision(
  proposal: Proposal | undefined,
  own: readonly DomainEvent[],
  { whose, settings, after, decidedUs, isForced }: DecidedChange,
  { say, names }: Wording,
): OutcomeText | undefined {
  const rollbacks = [...rollbacksIn(own, "guard"), ...rollbacksIn(own, "probation")];
  const [first] = rollbacks;
  if (first !== undefined) {
    const back = settingsOf(rollbacks, textOf(first, "proposal"), names);
    const facts = { settings, later: spanText(first.atUs - decidedUs), back };
    if (textOf(first, "reason") === "guard")
      return final(
        say("taken_back", { ...facts, whose, complaints: textOf(first, "complaints") }),
        "warning",
      );
    return final(say(isForced ? "forced_failed_probation" : "failed_probation", facts), "warning");
  }
  const { state, probation } = proposal ?? {};
  // Only a leader emits events, so a change of leader can leave a rollback without any.
  if (state === "rolled_back") return final(say("since_rolled_back", { settings }), "warning");
  // The events of a rollback follow a moment after the verdict.
  if (probation !== undefined && probation !== "passed" && state === "active")
    return waiting(say(isForced ? "forced_on_probation" : "on_probation", { settings, after }));
  if (!isForced) return undefined;
  if (state === "accepted") return waiting(say("forced_waits", { settings }));
  const hasTakenEffect = state === undefined || state === "active" || state === "settled";
  return hasTakenEffect ? final(say("forced", { settings, after }), "good") : undefined;
}

/** A burst or a herd: how many of its proposals were put to a vote, refused or lost. */
export function proposedMany(
  world: World,
  note: InputNote,
  events: readonly DomainEvent[],
  { say, names }: Wording,
): OutcomeText {
  const { action, atUs } = note.record;
  const isRefusal = isNamed("variables.proposal_refused");
  const answers = answersTo(note, events);
  const refused = answers.filter(isRefusal).length;
  const opened = new Set(answers.filter((one) => !isRefusal(one)).map((one) => textOf(one, "proposal"))).size;
  const isCapped = events.filter(isRefusal).length >= REFUSALS_KEPT;
  const tally = say("proposal_tally", {
    settings: names.settings(settingsIn(note.record.action)),
    opened,
    refused: isCapped ? say("at_least", { count: refused }) : refused,
  });
  const sentUs = atUs + (action.kind === "burst" ? action.overMs * 1_000 : 0);
  if (world.nowUs <= sentUs || !isDelivered(world, note) || holderOf(world, note) !== undefined)
    return waiting(`${tally}…`);
  const takers = action.kind === "herd" ? world.nodes.filter(takesProposals).length : 1;
  const lost = ("count" in action ? Number(action.count) : 0) * takers - opened - refused;
  if (lost > 0 && !isCapped) return final(`${tally}, ${say("lost_count", { lost })}.`, "warning");
  return final(`${tally}.`);
}

function rollbacksIn(events: readonly DomainEvent[], reason: "guard" | "operator" | "probation") {
  return events
    .filter(isNamed("variables.rolled_back"))
    .filter((event) => textOf(event, "reason") === reason);
}

/** What a rollback has brought back: there is an event for each variable of the proposal. */
function settingsOf(
  rollbacks: readonly DomainEvent<"variables.rolled_back">[],
  proposal: string,
  names: VariableNames,
): string {
  return rollbacks
    .filter((event) => textOf(event, "proposal") === proposal)
    .map((event) => settingsText(event, names))
    .join(", ");
}

/** A proposal is given to the first node that takes any. It may be on a side that decides nothing. */
function onItsWay(world: World, note: InputNote, say: Say, names: VariableNames): string {
  const variable = names.subject(note.record.action.target);
  const taker = holderOf(world, note) ?? world.nodes.find(takesProposals);
  if (taker === undefined) return say("no_taker", {});
  const quorum = readQuorum(world);
  if (quorum !== undefined && !world.network.isCut(taker.index, quorum.centre))
    return say("proposal_on_its_way", { variable });
  const leader = readLeader(world.nodes)?.node;
  if (
    leader !== undefined &&
    leader === quorum?.centre &&
    reachedFrom(world, taker.index).length * 2 > clusterNodes(world).length
  )
    return say("proposal_cut_off", { variable, node: taker.name, leader: nodeName(leader) });
  return say("proposal_stuck", { variable, node: taker.name });
}

export function ordered(
  world: World,
  note: InputNote,
  events: readonly DomainEvent[],
  { say, names }: Wording,
): OutcomeText {
  const { kind, target } = note.record.action;
  const variable = names.subject(target);
  const state = kind === "freeze" ? "frozen" : "released";
  const about = events
    .filter(isNamed("variables.order_refused", "variables.rolled_back", "variables.frozen"))
    .filter((event) => textOf(event, "variable") === target);
  const answer = about.findLast((event) => {
    if (event.name === "variables.order_refused") return textOf(event, "order") === kind;
    if (kind === "rollback")
      return event.name === "variables.rolled_back" && textOf(event, "reason") === "operator";
    return event.name === "variables.frozen" && textOf(event, "state") === state;
  });
  if (answer?.name === "variables.order_refused")
    return final(say("order_refused", { reason: reasonOf(answer) }), "warning");
  if (answer !== undefined) {
    const after = spanText(answer.atUs - note.record.atUs);
    if (answer.name === "variables.frozen")
      return final(say("ordered", { variable, state: say(state, {}), after }));
    const rollbacks = rollbacksIn(events, "operator");
    return final(
      say("rolled_back", { settings: settingsOf(rollbacks, textOf(answer, "proposal"), names), after }),
      "good",
    );
  }
  if (!isDelivered(world, note) || holderOf(world, note) !== undefined)
    return waiting(say("order_on_its_way", { variable }));
  // An order that changes nothing is acknowledged without an event.
  const current = variableOf(readVariables(world.nodes), target);
  if (kind === "rollback" && current?.history.at(-1)?.rollback)
    return final(say("already_rolled_back", { variable }));
  if (kind !== "rollback" && current?.isFrozen === (kind === "freeze"))
    return final(say("order_no_change", { variable, state: say(state, {}) }));
  return final(say("order_lost", { variable }), "bad");
}

function isAccepted(decided: DomainEvent<"variables.proposal_decided">): boolean {
  return textOf(decided, "state") === "accepted";
}

function toneOf(state: string): "good" | "warning" {
  return state === "accepted" ? "good" : "warning";
}

function stateText(state: string, say: Say): string {
  const known = STATES.find((one) => one === state);
  return known === undefined ? state : say(known, {});
}
