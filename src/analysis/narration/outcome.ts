/**
 * What an intervention did, in one sentence with the measured time. While the system is still reacting the sentence
 * says what it is waiting for and is marked as pending.
 *
 * Invariant: every figure is read from domain events of this run.
 */

import type { DomainEvent } from "../../engine/world/domain-log.ts";
import { isSameAction } from "../../engine/world/faults/action.ts";
import type { OutcomeTone } from "../../engine/world/messages.ts";
import type { World } from "../../engine/world/world.ts";
import { readConfiguration } from "../../platform/foundation/consensus/index.ts";
import { type InputNote, isScripted } from "../run/input-note.ts";
import type { Outcome } from "../run/input-outcomes.ts";
import { variableNames, withTitles } from "../tuning/variable-wording.ts";
import { actionText, describeInput } from "./action-descriptions.ts";
import { leaderLost, leadershipText, stoodForElection, stopped } from "./outcome-cluster.ts";
import { cut } from "./outcome-cut.ts";
import { electedLost } from "./outcome-election.ts";
import { caughtUp, written } from "./outcome-log.ts";
import { faultTone, majorityText } from "./outcome-majority.ts";
import { reunited } from "./outcome-names.ts";
import { placementText } from "./outcome-placement.ts";
import { processKilled } from "./outcome-process.ts";
import { final, type OutcomeText, waiting } from "./outcome-text.ts";
import { ordered, proposed, proposedMany } from "./outcome-variables.ts";
import { hasVariablesServer } from "./request-tracking.ts";
import { type Say, sayOutcome as say } from "./say-outcome.ts";
import type { NameOf } from "./template.ts";

export interface OutcomeOptions {
  /** Names a process that may be dead by now. */
  readonly nameOf?: NameOf;
  /** What the system has answered so far. */
  readonly outcome?: Outcome;
}

/** `events` are the domain events after the input. */
export function outcomeOf(
  world: World,
  note: InputNote,
  events: readonly DomainEvent[],
  options: OutcomeOptions = {},
): OutcomeText {
  const { outcome } = options;
  const effect = effectOf(world, note, events, options);
  const action = actionText(world, note.record.action);
  if (outcome?.status === "refused") {
    // The action's own sentence stays if it gives the reason.
    const isTold = !effect.pending && effect.text.includes(outcome.reason.replace(/ \(.*\)$/, ""));
    return {
      ...(isTold ? effect : final(say("refused", { action, reason: outcome.reason }))),
      tone: "warning",
    };
  }
  // A sentence that is itself waiting, or reports harm, says more.
  if (outcome?.status === "pending" && !effect.pending && effect.tone !== "bad")
    return { ...waiting(say("request_pending", { action })), isAcknowledgement: true };
  const isAnswered =
    world.actions.find(note.record.action.kind)?.reportsOutcome === true && outcome?.status === "done";
  return isAnswered && effect.isAcknowledgement === true
    ? { ...effect, text: say("done", { action }) }
    : effect;
}

function effectOf(
  world: World,
  note: InputNote,
  events: readonly DomainEvent[],
  { nameOf = (pid) => pid.toString() }: OutcomeOptions,
): OutcomeText {
  const own = world.scenario.messages?.outcome?.(world, note.record, events);
  if (own !== undefined) return own;
  const { action } = note.record;
  const { target } = action;
  const names = variableNames(world.scenario);
  const name = note.processLabel ?? target;
  const led = leadershipText(world, note, events, say);
  switch (action.kind) {
    case "kill_process":
    case "exit_process":
      return note.isLeaderProcess
        ? leaderLost(world, note, events, say)
        : processKilled(world, note, events, { say, nameOf });
    case "crash_node":
    case "pause_node":
      return electedLost(world, note, events, say) ?? nodeLost(world, note, events, say);
    case "restart_node":
    case "resume_node":
    case "heal_all":
    case "heal_link":
    case "heal_links":
    case "rejoin":
    case "unclog_link":
      return readConfiguration(world.nodes) === undefined
        ? reunited(note, events, say)
        : caughtUp(world, note, events, say);
    case "cut_link":
    case "partition":
    case "cut_links":
    case "split":
      return cut(world, note, events, say);
    case "propose":
      return written(world, note, events, say) ?? proposed(world, note, events, { say, names });
    case "force":
      return proposed(world, note, events, { say, names });
    case "burst":
    case "herd":
      if (hasVariablesServer(world)) return proposedMany(world, note, events, { say, names });
      return final(`${say("done", { action: actionText(world, action) })}${led}`);
    case "rollback":
    case "freeze":
    case "release":
      return ordered(world, note, events, { say, names });
    case "campaign":
    case "transfer_leadership":
      return stoodForElection(world, note, events, say);
    case "suspend_process":
      return stopped(world, note, events, { say, lost: say("suspended", { name }) });
    case "resume_process":
      return final(say("runs_again", { name }));
    case "hang_process":
      return stopped(world, note, events, { say, lost: say("hangs", { name }) });
    case "clog_link":
      return final(`${say("clogged", { link: target })}${led}`, "warning");
    case "storage":
      return final(storageText(target, action.state, say), action.state === "ok" ? "neutral" : "warning");
    default:
      return acknowledged(world, note, events);
  }
}

/** For an action without a sentence of its own. The leader is named only where the action could have cost it its place. */
function acknowledged(world: World, note: InputNote, events: readonly DomainEvent[]): OutcomeText {
  const { action } = note.record;
  const spec = world.actions.find(action.kind);
  const done = say("done", { action: actionText(world, action) });
  const led = leadershipText(world, note, events, say);
  const tone = toneAfter(world, note);
  if (tone === "bad" && (spec?.family === "node" || spec?.family === "network"))
    return final(`${done} ${majorityText(world, say)}`, tone);
  if (spec === undefined || (spec.role !== "order" && spec.family !== "load" && spec.target !== "agent"))
    return final(`${done}${led}`, tone);
  // "Done" would be wrong for a command that only starts something.
  const who = isScripted(world, note) ? "script" : "you";
  const processName = (): string => note.processLabel ?? action.target;
  const text =
    spec.narration === undefined
      ? done
      : `${withTitles(world.scenario, describeInput(action, world.actions, { who, processName }))}.`;
  const hasCostLeader =
    (spec.family === "node" || spec.family === "network") &&
    events.some(({ name }) => name === "raft.leader_elected");
  return { ...final(hasCostLeader ? `${text}${led}` : text, tone), isAcknowledgement: true };
}

/** An action without a sentence of its own is never good: it has broken something, or it has only been carried out. */
function toneAfter(world: World, { record: { action }, number }: InputNote): OutcomeTone {
  const spec = world.actions.find(action.kind);
  const end = spec?.end?.(action);
  const isOwnCure = end !== undefined && isSameAction(end, action);
  const hasBroken = world.outages.items.some(({ inputSeq, isOver }) => inputSeq === number && !isOver);
  return hasBroken || (spec?.role === "fault" && !isOwnCure) ? faultTone(world) : "neutral";
}

function nodeLost(world: World, note: InputNote, events: readonly DomainEvent[], say: Say): OutcomeText {
  const { kind, target } = note.record.action;
  if (note.leaderNode !== undefined && target === world.nodes[note.leaderNode]?.name)
    return leaderLost(world, note, events, say);
  const lost = say(kind === "crash_node" ? "node_crashed" : "node_paused", { node: target });
  return final(
    `${lost} ${majorityText(world, say)}${placementText(world, note, events, say)}`,
    faultTone(world),
  );
}

function storageText(node: string, state: string, say: Say): string {
  switch (state) {
    case "full":
      return say("disk_full", { node });
    case "read_only":
      return say("disk_read_only", { node });
    case "stuck":
      return say("disk_stuck", { node });
    case "slow":
      return say("disk_slow", { node });
    default:
      return say("disk_sound", { node });
  }
}
