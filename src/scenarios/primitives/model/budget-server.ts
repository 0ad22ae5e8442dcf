/**
 * A node's gate to the compute budget. It counts a task in the shared counter first and then gives the agent a permit for it,
 * so a crash between the two wastes a task and never adds one. Beside the Raft leader it also refills the budget.
 */

import {
  type Blocking,
  type Context,
  isTagged,
  type Module,
  type Pid,
  type Term,
} from "#beam/kernel/index.ts";
import { cast, defineServer, noreply, started } from "#beam/otp/index.ts";
import {
  handleLogMessage,
  type LogClient,
  type LogStep,
  openLog,
  submitOnce,
  tickLog,
} from "#foundation/consensus/index.ts";
import { count, readOwnCount } from "#foundation/shared-data/index.ts";
import type { Budget, ShareRequest } from "./budget-machine.ts";
import { BUDGET, PERIOD_US } from "./names.ts";
import { isOff } from "./switches.ts";

/**
 * The name of the shared counter. A crash loses the counts that a slow disk has not synced, so it can be too low. Votes and
 * trials are not counted.
 */
export const TASKS_SPENT = "tasks_spent";

const TICK_US = 250_000;

type Gate = {
  readonly log: LogClient;
  readonly budget: Budget | null;
  /** When this process first saw the current period. */
  readonly periodSinceUs: number;
  /** Longest first. */
  readonly waiting: readonly Pid[];
};

/** `[BUDGET, "permit", id]` comes when the budget allows it. Asking again meanwhile changes nothing. */
export function requestPermit(ctx: Context): void {
  cast(ctx, BUDGET, ["permit", ctx.self]);
}

function accountOf(actor: string, nodeIncarnation: number): string {
  return `${actor}#${nodeIncarnation}`;
}

export function budgetModule(nodes: number): Module {
  return defineServer<Gate>(BUDGET, {
    init(ctx) {
      const log = openLog(ctx, BUDGET, { topics: [BUDGET] });
      return started(tick(ctx, { log, budget: null, periodSinceUs: ctx.now(), waiting: [] }));
    },
    *handleCast(ctx: Context, request: Term, gate: Gate) {
      if (!isTagged(request, "permit")) return noreply(gate);
      const agent = request[1] as Pid;
      if (gate.waiting.some((other) => other.toString() === agent.toString())) return noreply(gate);
      return noreply(yield* serve(ctx, { ...gate, waiting: [...gate.waiting, agent] }, nodes));
    },
    *handleInfo(ctx: Context, message: Term, gate: Gate) {
      if (message === "tick") return noreply(yield* serve(ctx, tick(ctx, gate), nodes));
      const step = handleLogMessage(ctx, gate.log, message);
      return noreply(step === undefined ? gate : onLog(ctx, gate, step));
    },
  });
}

function tick(ctx: Context, gate: Gate): Gate {
  ctx.sendAfter(TICK_US, ctx.self, "tick");
  const { log } = tickLog(ctx, gate.log);
  // Half a tick early, or every period would be a tick too long.
  const isDue = log.isLeader && ctx.now() - gate.periodSinceUs >= PERIOD_US - TICK_US / 2;
  if (gate.budget === null || !isDue) return { ...gate, log };
  return { ...gate, log: submitOnce(ctx, log, [BUDGET, "refill", gate.budget.period], "refill") };
}

function onLog(ctx: Context, gate: Gate, { log, news }: LogStep): Gate {
  if (news === undefined || news.kind === "leader") return { ...gate, log };
  const { kind, body } = news;
  const budget = (kind === "state" ? (body as Record<string, Term>)[BUDGET] : (body as Term[])[1]) as Budget;
  const isSamePeriod = budget.period === (gate.budget?.period ?? budget.period);
  return { ...gate, log, budget, periodSinceUs: isSamePeriod ? gate.periodSinceUs : ctx.now() };
}

/** Gives out the permits that the node's share allows, and asks for more once half of it is spent. */
function* serve(ctx: Context, gate: Gate, nodes: number): Blocking<Gate> {
  const { budget } = gate;
  if (budget === null || gate.waiting.length === 0) return gate;
  const read = yield* readOwnCount(ctx, TASKS_SPENT);
  if (!read.ok) return gate;
  const { actor, total } = read.value;
  const account = accountOf(actor, ctx.nodeIncarnation);
  const share = budget.shares.find((one) => one.account === account);
  const left = (share?.upTo ?? 0) - read.value.own;
  const allowed = isOff(budget, "escrow", ctx) ? budget.limit - total : left;
  const waiting = gate.waiting.filter((agent) => ctx.isAlive(agent));
  let given = 0;
  for (const agent of waiting.slice(0, Math.max(0, allowed))) {
    if (!(yield* count(ctx, TASKS_SPENT)).ok) break;
    given++;
    ctx.send(agent, [BUDGET, "permit", `${account}:${read.value.own + given}`]);
  }
  const next = { ...gate, waiting: waiting.slice(given) };
  const own = read.value.own + given;
  const fullShare = Math.ceil(budget.perPeriod / nodes);
  if (share !== undefined && 2 * (share.wanted - own) > fullShare) return next;
  const request: ShareRequest = { node: ctx.node, account, own, wanted: own + fullShare };
  return { ...next, log: submitOnce(ctx, gate.log, [BUDGET, "ask", request], "ask") };
}
