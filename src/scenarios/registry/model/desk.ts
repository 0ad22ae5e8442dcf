/**
 * A singleton role, with one candidate per node. The candidate that gets the name works, and the others wait for its exit and
 * retry. One that loses the name hands its work over.
 */

import {
  type Blocking,
  type Context,
  type EventsOf,
  isTagged,
  type Pid,
  type Term,
} from "#beam/kernel/index.ts";
import {
  type ChildSpec,
  defineServer,
  type NoreplyResult,
  namedServer,
  noreply,
  started,
} from "#beam/otp/index.ts";
import { PROCESS_REGISTRY, register } from "#foundation/registry/index.ts";
import { record } from "#foundation/telemetry/index.ts";

export const DESKS = ["archive", "cashier", "post"] as const;
const NAMESPACE = "desks";
const WORK_EVERY_US = 250_000;
/** Candidates also retry periodically, because a partition does not notify them that the holder is unreachable. */
const TRY_EVERY_US = 1_200_000;
/** Candidates do not all come at once. */
const FIRST_TRY_US = [300_000, 900_000] as const;
const NEXT_TRY_US = [100_000, 500_000] as const;

export const DESK_EVENTS = {
  "desk.taken": {
    description: "A candidate registered a desk's name and started its work.",
    importance: 3,
    measurements: [],
    metadata: ["desk"],
  },
  "desk.handed_over": {
    description: "A name conflict was resolved; the losing process handed over its work.",
    importance: 3,
    measurements: ["done"],
    metadata: ["desk", "to"],
  },
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof DESK_EVENTS> {}
}

/**
 * `done` counts pieces of work, including those handed over. `holder` is the monitored process that has the name, as far as
 * this candidate knows; work that arrives late is forwarded to it.
 */
export type Desk = {
  readonly desk: string;
  readonly isHolder: boolean;
  readonly holder: Pid | null;
  readonly done: number;
};

/** The periodic attempt, which also schedules the next one. */
function* regularAttempt(ctx: Context, state: Desk): Blocking<NoreplyResult<Desk>> {
  ctx.sendAfter(TRY_EVERY_US, ctx.self, "try");
  return yield* attempt(ctx, state);
}

function* attempt(ctx: Context, state: Desk): Blocking<NoreplyResult<Desk>> {
  if (state.isHolder) return noreply(state);
  const result = yield* register(ctx, { namespace: NAMESPACE, key: state.desk });
  if (result.ok) {
    record(ctx, "desk.taken", { desk: state.desk });
    return noreply({ ...state, isHolder: true, holder: null });
  }
  return noreply(
    isTagged(result.error, "already_registered") ? watching(ctx, state, result.error[1] as Pid) : state,
  );
}

function watching(ctx: Context, state: Desk, holder: Pid): Desk {
  if (state.holder !== holder) ctx.monitor(holder);
  return { ...state, holder };
}

function lost(ctx: Context, state: Desk, winner: Pid): Desk {
  ctx.send(winner, ["take_over", state.done]);
  record(ctx, "desk.handed_over", { desk: state.desk, done: state.done, to: winner });
  return watching(ctx, { ...state, isHolder: false, done: 0 }, winner);
}

export const deskModule = defineServer<Desk>("desk", {
  init(ctx, desk: string) {
    ctx.sendAfter(ctx.drawBetween("first try", ...FIRST_TRY_US), ctx.self, "try");
    ctx.sendAfter(WORK_EVERY_US, ctx.self, "work");
    return started({ desk, isHolder: false, holder: null, done: 0 });
  },
  handleInfo(ctx, message: Term, state) {
    if (isTagged(message, "DOWN")) {
      ctx.sendAfter(ctx.drawBetween("next try", ...NEXT_TRY_US), ctx.self, "again");
      return noreply({ ...state, holder: null });
    }
    if (message === "again") return attempt(ctx, state);
    if (message === "try") return regularAttempt(ctx, state);
    if (message === "work") {
      ctx.sendAfter(WORK_EVERY_US, ctx.self, "work");
      return noreply(state.isHolder ? { ...state, done: state.done + 1 } : state);
    }
    if (isTagged(message, "take_over") && state.holder !== null) {
      ctx.send(state.holder, message);
      return noreply(state);
    }
    if (isTagged(message, "take_over"))
      return noreply({ ...state, done: state.done + (message[1] as number) });
    const isLost = isTagged(message, PROCESS_REGISTRY) && message[1] === "name_lost";
    return noreply(isLost ? lost(ctx, state, message[4] as Pid) : state);
  },
});

export function deskChild(desk: string): ChildSpec {
  return namedServer(desk, desk, "desk");
}
