/**
 * The state machine `variables`: how a set of agents agrees on universal variables, entry by entry of a replicated log.
 *
 * Two quorums are at work and must not be confused. The servers' majority puts entries into the log and makes them
 * durable; the agents' rule, a pure function of the log prefix, decides what the entries mean.
 *
 * Invariants
 * - Pure and total: any term is answered, nothing but the log decides.
 * - Versions of a variable are 1, 2, 3 … without gap; version k + 1 was proposed against version k, or takes it back.
 */

import { unreachable } from "../../../engine/base/index.ts";
import type { Module } from "../../../engine/kernel/index.ts";
import type { AppliedEntry, StateMachine } from "../../foundation/consensus/index.ts";
import { applyActivate, applyRollback } from "./apply-activation.ts";
import { applyAgentDown, applyAgentUp } from "./apply-agents.ts";
import { applyExpire, applyWithdraw } from "./apply-closing.ts";
import { applyConclude } from "./apply-conclude.ts";
import { applyDeclare, applyFreeze, applyOpen } from "./apply-open.ts";
import { applyAck, applyHealth } from "./apply-reports.ts";
import { applyVote } from "./apply-vote.ts";
import { MACHINE_BUGS, type MachineBug, machineNameOf } from "./bugs.ts";
import type { BatchCommand, VariablesCommand } from "./command.ts";
import { done, type Notice, type NoticeEvent, type Outcome, type Place, refuse } from "./outcome.ts";
import { parseCommand } from "./parse-command.ts";
import { NO_VARIABLES, type VariablesState } from "./replicated-state.ts";

/** One step of the machine. */
export function applyEntry(
  state: VariablesState,
  entry: AppliedEntry,
  seededBug?: MachineBug,
  { functions, review }: Pick<Place, "functions" | "review"> = {},
): Outcome {
  const command = parseCommand(entry.command);
  if (!command.ok) return refuse(state, "malformed", command.error);
  return applyCommand(state, command.value, {
    index: entry.index,
    seededBug,
    functions,
    review,
    hasDefect: entry.hasDefect,
  });
}

function applyCommand(state: VariablesState, command: VariablesCommand, place: Place): Outcome {
  switch (command.kind) {
    case "batch":
      return applyBatch(state, command, place);
    case "declare":
      return applyDeclare(state, command, place);
    case "open":
      return applyOpen(state, command, place);
    case "vote":
      return applyVote(state, command, place);
    case "conclude":
      return applyConclude(state, command, place);
    case "expire":
      return applyExpire(state, command, place);
    case "withdraw":
      return applyWithdraw(state, command, place);
    case "activate":
      return applyActivate(state, command, place);
    case "ack":
      return applyAck(state, command, place);
    case "health":
      return applyHealth(state, command, place);
    case "rollback":
      return applyRollback(state, command, place);
    case "freeze":
      return applyFreeze(state, command);
    case "agent_up":
      return applyAgentUp(state, command, place);
    case "agent_down":
      return applyAgentDown(state, command, place);
    default:
      return unreachable(command);
  }
}

/** Per-agent notices, which come by the hundred in a large team. Consecutive ones are sent as one batch. */
const PER_AGENT: readonly NoticeEvent[] = ["voted", "acked", "agent_up", "agent_down", "evidence"];

function applyBatch(before: VariablesState, { commands }: BatchCommand, place: Place): Outcome {
  let state = before;
  const notices: Notice[] = [];
  for (const term of commands) {
    const command = parseCommand(term);
    if (!command.ok || command.value.kind === "batch") continue;
    const outcome = applyCommand(state, command.value, place);
    state = outcome.state;
    for (const notice of outcome.notices) {
      if (!PER_AGENT.includes(notice.event)) notices.push(notice);
      else {
        const earlier = notices.at(-1)?.event === "batch" ? notices.pop()?.notices : undefined;
        notices.push({ event: "batch", notices: [...(earlier ?? []), notice], agents: state.agents });
      }
    }
  }
  return done(state, notices);
}

/** Creates the machine, optionally with one seeded bug. */
export function createVariablesMachine(
  seededBug?: MachineBug,
  added?: Pick<Place, "functions" | "review">,
): StateMachine<VariablesState> {
  return {
    name: machineNameOf(seededBug),
    initial: NO_VARIABLES,
    apply: (state, entry) => applyEntry(state, entry, seededBug, added),
  };
}

/** The modules of the correct machine and of each seeded-bug variant. List them in a scenario's code. */
export const VARIABLES_MACHINES: readonly Module[] = [undefined, ...MACHINE_BUGS].map((seededBug) => {
  const machine = createVariablesMachine(seededBug);
  return { name: machine.name, callbacks: machine };
});
