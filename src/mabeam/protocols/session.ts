/**
 * A session: one attempt to decide one proposal, in a process of its own. A protocol is a blocking function over it.
 *
 * Invariant: every wait goes through `receive`, so a session ends at its deadline, and within a tick of its proposal
 * being closed, whatever its protocol is doing.
 */

import { type Blocking, type Context, exit, type Pid, receiveWithin, type Term } from "#beam/kernel/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import { type Phase, sessionStatus, TICK_US, traceStatus } from "../coordination/index.ts";
import type { Proposal } from "../variables/index.ts";
import type { Range } from "./amendment.ts";
import {
  type Answer,
  type Ballot,
  COORDINATOR,
  type Sender,
  stateOf,
  unseal,
  type Values,
} from "./messages.ts";
import type { ProtocolSettings } from "./settings.ts";

export const SESSION_RESULT = "session_result";
/** Follows the result of a standby's session. */
export const STANDBY = "standby";

export type SessionSpec = {
  readonly proposal: Proposal;
  readonly settings: ProtocolSettings;
  /** Within which each change may be amended; null for a variable that is not a number. */
  readonly ranges: readonly (Range | null)[];
  readonly engine: Pid;
  /** It runs beside the proposal's first session, and shows no phases and has no result until it is activated. */
  readonly isStandby?: true;
};

export type Conclusion<Result = Term> = {
  readonly verdict: "accepted" | "rejected";
  readonly values: Values;
  readonly ballots: readonly Ballot[];
  readonly result: Result;
};

/** `superseded`: another session decided first, or the proposal's base version has passed. */
export type SessionResult =
  | { readonly status: "decided"; readonly conclusion: Conclusion }
  | { readonly status: "timed_out" | "cancelled" | "superseded" };

export interface Session extends SessionSpec, Sender {
  readonly agents: readonly string[];
  /** The smallest majority of the agents. */
  readonly majority: number;
  leftUs(): number;
  activate(): void;
  beginPhase(phase: Pick<Phase, "label" | "needed" | "unit">): void;
  report(reached: number, awaited: readonly string[]): void;
  /** The next answer, or undefined when the node's clock reaches `untilUs`. */
  receive(untilUs: number): Blocking<(Answer & { readonly from: string }) | undefined>;
  end(result: SessionResult): never;
}

export function openSession(ctx: Context, spec: SessionSpec): Session {
  const { proposal, engine } = spec;
  const { id, number, protocol, electorate } = proposal;
  const agents = electorate.map(({ agent }) => agent);
  const startUs = ctx.now();
  const deadlineUs = startUs + proposal.deadlineTicks * TICK_US;
  let phases: readonly Phase[] = [];
  let isActive = false;

  function activate(): void {
    isActive = true;
    phases = sessionStatus(ctx, number)?.phases ?? [];
    record(ctx, "protocol.session_started", { proposal: id, number, protocol, participants: agents.length });
  }

  function trace(awaited: readonly string[]): void {
    if (isActive) traceStatus(ctx, number, { phases, awaited });
  }

  function end(result: SessionResult): never {
    if (!isActive) return exit("normal");
    const { status } = result;
    const durationUs = ctx.now() - startUs;
    record(ctx, "protocol.session_ended", { proposal: id, number, protocol, status, durationUs });
    trace([]);
    ctx.send(engine, [SESSION_RESULT, id, result, ...(spec.isStandby ? [STANDBY] : [])]);
    return exit("normal");
  }

  return {
    ...spec,
    name: COORDINATOR,
    agents,
    majority: Math.floor(agents.length / 2) + 1,
    leftUs: () => deadlineUs - ctx.now(),
    activate,
    beginPhase(phase) {
      phases = [...phases, { ...phase, startUs: ctx.now(), reached: 0 }];
      trace(agents);
    },
    report(reached, awaited) {
      phases = phases.map((phase, at) => (at === phases.length - 1 ? { ...phase, reached } : phase));
      trace(awaited);
    },
    *receive(untilUs) {
      for (;;) {
        const state = stateOf(ctx, proposal);
        if (state === "expired" || ctx.now() >= deadlineUs) end({ status: "timed_out" });
        if (state !== "open") end({ status: state === "withdrawn" ? "cancelled" : "superseded" });
        const leftUs = Math.min(untilUs, deadlineUs) - ctx.now();
        if (leftUs <= 0) return undefined;
        const message = yield* receiveWithin(Math.ceil(Math.min(leftUs, TICK_US)));
        const envelope = Array.isArray(message) ? unseal(ctx, COORDINATOR, message) : undefined;
        if (envelope?.body.type === "answer") return { ...envelope.body, from: envelope.from };
      }
    },
    end,
  };
}

/** Drops the answers that arrive meanwhile. */
export function* pause(ctx: Context, session: Session, durationUs: number): Blocking<void> {
  const untilUs = ctx.now() + durationUs;
  while (ctx.now() < untilUs) yield* session.receive(untilUs);
}
