/** The events of this feature, and which of them a committed command stands for. */

import { type Context, type EventsOf, emit, isTagged, type Term } from "#beam/kernel/index.ts";
import type { Answered } from "#foundation/consensus/index.ts";
import type { Command } from "./machine.ts";
import { inWords } from "./names.ts";

export const ML_SESSION_EVENTS = {
  "ml_session.started": {
    description: "A session has been entered in the log.",
    importance: 2,
    measurements: ["id"],
    metadata: ["kind"],
  },
  "ml_session.ended": {
    description: "A session has completed, failed, timed out or been cancelled.",
    importance: 2,
    measurements: ["id"],
    metadata: ["status"],
  },
  "ml_session.agent_skipped": {
    description: "A session goes on without the model of a lost agent.",
    importance: 2,
    measurements: ["id"],
    metadata: ["agent"],
  },
  "ml_session.refused": {
    description: "A user's request was refused.",
    importance: 2,
    measurements: [],
    metadata: ["error", "reason"],
  },
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof ML_SESSION_EVENTS> {}
}

export function emitOutcome(ctx: Context, { request, command: logged, answer }: Answered): void {
  const command = (logged as readonly Term[])[1] as Command;
  const [, said, reason] = answer as readonly Term[];
  if (isTagged(answer, "refused")) {
    if (request !== null) emit(ctx, "ml_session.refused", { error: said, reason });
  } else if (command.verb === "start") {
    emit(ctx, "ml_session.started", { id: said as number, kind: inWords(command.session.kind) });
  } else if (command.verb === "end") {
    const { outcome } = command;
    const status = outcome.status === "failed" ? `failed, ${inWords(outcome.error)}` : outcome.status;
    emit(ctx, "ml_session.ended", { id: said as number, status });
  } else if (command.step.isSkipped) {
    emit(ctx, "ml_session.agent_skipped", { id: said as number, agent: command.step.agent });
  }
}
