/**
 * The coordinator's server. It runs on every node, follows the Raft log and publishes it to the node's agents. The one beside the
 * leader drives the training. It keeps nothing of value: after a crash or a failover the open round is grown again.
 */

import { type Context, isTagged, type Module, type Term } from "#beam/kernel/index.ts";
import { defineServer, noreply, started } from "#beam/otp/index.ts";
import { handleLogMessage, type LogStep, openLog, tickLog } from "#foundation/consensus/index.ts";
import { asService, HEALTHY } from "#foundation/service/index.ts";
import { COMMIT_TIMEOUT_US, type CoordinatorState, drive, IDLE, isActive, onAnswer } from "./drive.ts";
import { announce } from "./events.ts";
import type { Agreed } from "./machine.ts";
import { BOOSTING } from "./names.ts";
import { AGREED_ROW, type Answer } from "./protocol.ts";

const TICK_US = { active: 100_000, standby: 500_000 } as const;
/** Longer than an election and a takeover together. */
const STALL_US = 5_000_000;

const server = defineServer<CoordinatorState>(BOOSTING, {
  init(ctx: Context) {
    ctx.tableNew(BOOSTING);
    const log = openLog(ctx, BOOSTING, { topics: [BOOSTING], retryUs: COMMIT_TIMEOUT_US });
    const team = { holders: [], takeovers: 0, standings: {} };
    return started(
      tick(ctx, { ...IDLE, ...team, log, agreed: null, progressUs: ctx.now(), isStalled: false }),
    );
  },
  handleCast: (_ctx, _request, state) => noreply(state),
  handleInfo: (ctx, message, state) => noreply(drive(ctx, handle(ctx, message, state))),
});

export const COORDINATOR: Module = asService<CoordinatorState>(server, {
  health: (_ctx, { isStalled }) =>
    isStalled ? { status: "degraded", reason: "training has stalled" } : HEALTHY,
});

function handle(ctx: Context, message: Term, state: CoordinatorState): CoordinatorState {
  if (message === "tick") return tick(ctx, state);
  if (isTagged(message, BOOSTING) && message[1] === "answer")
    return onAnswer(ctx, state, message[2] as Answer);
  const step = handleLogMessage(ctx, state.log, message);
  return step === undefined ? state : onLog(ctx, step, state);
}

function tick(ctx: Context, state: CoordinatorState): CoordinatorState {
  ctx.sendAfter(isActive(state) ? TICK_US.active : TICK_US.standby, ctx.self, "tick");
  // A standby cannot see the levels of a long round. Without a leader, the consensus service reports the trouble.
  const isStalled = isActive(state) && ctx.now() - state.progressUs > STALL_US;
  const { log } = tickLog(ctx, state.log);
  return isStalled === state.isStalled && log === state.log ? state : { ...state, log, isStalled };
}

function onLog(ctx: Context, { log, news }: LogStep, state: CoordinatorState): CoordinatorState {
  if (news === undefined || (news.kind === "leader" && log.isLeader === state.log.isLeader))
    return { ...state, log };
  const next = { ...state, ...IDLE, log, progressUs: ctx.now() };
  if (news.kind === "leader") return next;
  const notice = news.body as readonly Term[];
  const agreed = (
    news.kind === "state" ? (news.body as Record<string, Term>)[BOOSTING] : notice[1]
  ) as Agreed;
  if (agreed.step === state.agreed?.step) return { ...state, log };
  ctx.tablePut(BOOSTING, AGREED_ROW, agreed);
  if (news.kind === "notice" && log.isLeader) announce(ctx, agreed, String(notice[2]));
  // The active coordinator knows of takeovers that are not committed yet.
  const isAhead = log.isLeader && state.holders.length > 0;
  return { ...next, agreed, ...(!isAhead && { holders: agreed.holders, takeovers: agreed.takeovers }) };
}
