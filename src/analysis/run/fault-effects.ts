/**
 * The user's newest fault or cure, and the events after it that its story line tells. Unlike `InputEffects` it outlasts
 * later commands, such as a request for a prediction.
 *
 * Invariant: bounded; the earliest events are kept, so that a step keeps its time.
 */

import type { EventName } from "../../engine/kernel/index.ts";
import type { DomainEvent } from "../../engine/world/domain-log.ts";
import { type Action, fieldOf, isSameAction } from "../../engine/world/faults/action.ts";
import type { ActionSet } from "../../engine/world/faults/action-set.ts";
import type { ActionSpec } from "../../engine/world/faults/action-spec.ts";
import type { World } from "../../engine/world/world.ts";
import type { InputNote } from "./input-note.ts";

export interface FaultEffects {
  readonly note: InputNote;
  readonly steps: ActionSpec["steps"];
  readonly events: readonly DomainEvent[];
}

const KEPT_PER_NAME = 200;
const TOLD = new Set<EventName>([
  "raft.pre_vote_started",
  "raft.election_started",
  "raft.leader_elected",
  "otp.child_restarted",
  "variables.proposal_decided",
]);
const TOLD_NAMESPACES = /^(placement|health)\.\w+$/;

/**
 * An action's role as a user sees it. Its spec's role says whether the nemesis may draw it: a proposal is a fault there, and
 * making an agent Byzantine is not.
 */
export function roleOf(action: Action, actions: ActionSet): "fault" | "cure" | "order" {
  if (action.kind === "set_agent_behaviour")
    return fieldOf(action, "behaviour") === "correct" ? "cure" : "fault";
  if (action.kind === "set_coordinator_behaviour")
    return fieldOf(action, "handling") === "count" ? "cure" : "fault";
  const spec = actions.find(action.kind);
  if (spec === undefined || (spec.family === "load" && spec.steps === undefined)) return "order";
  // Some faults are ended by the same action with harmless values, such as a loss of 0%.
  const end = spec.end?.(action);
  return end !== undefined && isSameAction(end, action) ? "cure" : spec.role;
}

/** Undefined for a command, and for what the scenario's script does. */
export function startedBy(note: InputNote, { scenario, actions }: World): FaultEffects | undefined {
  const isUsers = note.number > (scenario.script?.length ?? 0);
  const { action } = note.record;
  if (!isUsers || roleOf(action, actions) === "order") return undefined;
  return { note, steps: actions.find(action.kind)?.steps, events: [] };
}

export function withEffect(effects: FaultEffects, event: DomainEvent): FaultEffects {
  const { name, data } = event;
  const isTold =
    name === "variables.vote_cast"
      ? data.agent === effects.note.record.action.target
      : TOLD.has(name) || TOLD_NAMESPACES.test(name) || Object.hasOwn(effects.steps ?? {}, name);
  if (!isTold || effects.events.filter((one) => one.name === name).length >= KEPT_PER_NAME) return effects;
  return { ...effects, events: [...effects.events, event] };
}
