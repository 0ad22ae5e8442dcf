/**
 * The security console of a node: submits named users' requests one at a time, and where its node leads, reports denials.
 * It enforces nothing. If it dies, the requests in its queue are lost and access control goes on.
 */

import { type Context, isTagged, type Module, type Ref, type Term } from "../../../engine/kernel/index.ts";
import { defineServer, noreply, started } from "../../../engine/otp/index.ts";
import { CONSENSUS, submitAsync, subscribe } from "../../../platform/foundation/consensus/index.ts";
import { localView } from "../../../platform/mabeam/coordination/index.ts";
import {
  agentsUp,
  changeOf,
  isUndecidedOrPending,
  type VariablesState,
} from "../../../platform/mabeam/variables/index.ts";
import { type AuditEntry, describeRequest } from "../../../platform/security/audit/index.ts";
import { commandFor } from "./console-commands.ts";
import { CONSOLE, type ConsoleRequest, SECURITY } from "./names.ts";

const TICK_US = 250_000;
export const GIVE_UP_US = 15_000_000;

type Job = {
  readonly user: string;
  readonly request: ConsoleRequest;
  readonly sinceUs: number;
  /** Fixed at the first submission. */
  readonly command: Term;
};

export type Console = {
  readonly consensus: Ref | null;
  readonly isLeader: boolean;
  /** Of the first job. */
  readonly sequence: number;
  readonly jobs: readonly Job[];
  /** The job that ended last. `id` is that of its proposal, if it made one. */
  readonly finished: {
    readonly sinceUs: number;
    readonly id: string;
    readonly refusal: string | null;
  } | null;
};

export function consoleModule(deadlineTicks: number): Module {
  return defineServer<Console>(CONSOLE, {
    init(ctx) {
      ctx.send(ctx.self, "tick");
      return started<Console>({ consensus: null, isLeader: false, sequence: 1, jobs: [], finished: null });
    },
    handleInfo(ctx, message, before) {
      const state = handle(ctx, message, before);
      const isDue = message === "tick" || state.jobs[0] !== before.jobs[0];
      return noreply(isDue ? submitFirst(ctx, state, deadlineTicks) : state);
    },
  });
}

function handle(ctx: Context, message: Term, state: Console): Console {
  if (message === "tick") return tick(ctx, state);
  if (isTagged(message, CONSENSUS)) return onConsensus(ctx, message, state);
  if (isTagged(message, "DOWN") && message[1] === state.consensus)
    return { ...state, consensus: null, isLeader: false };
  if (!isTagged(message, CONSOLE)) return state;
  const job = {
    user: String(message[1]),
    request: message[2] as ConsoleRequest,
    sinceUs: ctx.now(),
    command: null,
  };
  return { ...state, jobs: [...state.jobs, job] };
}

function tick(ctx: Context, before: Console): Console {
  ctx.sendAfter(TICK_US, ctx.self, "tick");
  if (before.consensus === null) subscribe(ctx, [SECURITY]);
  const state = { ...before, consensus: before.consensus ?? ctx.monitor(CONSENSUS) };
  const [job] = state.jobs;
  if (job === undefined || ctx.now() - job.sinceUs < GIVE_UP_US) return state;
  return finish(
    ctx,
    state,
    job.command === null
      ? "the variable did not become free"
      : "no answer from the Raft log; the outcome is unknown",
  );
}

/** A proposal would be refused while another is open on its variable, so it waits. */
function isReady(view: VariablesState, request: ConsoleRequest): boolean {
  if (!("variable" in request)) return true;
  const isBusy = view.proposals.some(
    (one) => isUndecidedOrPending(one.state) && changeOf(one, request.variable) !== undefined,
  );
  return !isBusy && agentsUp(view).length > 0;
}

function sessionOf(ctx: Context): string {
  return `${CONSOLE}${ctx.self.toString()}`;
}

function submitFirst(ctx: Context, state: Console, deadlineTicks: number): Console {
  const { sequence, jobs } = state;
  const [job] = jobs;
  if (job === undefined || (job.command === null && !isReady(localView(ctx), job.request))) return state;
  const session = sessionOf(ctx);
  const command =
    job.command ??
    commandFor(localView(ctx), job.request, { user: job.user, session, sequence, deadlineTicks });
  submitAsync(ctx, { session, sequence, command, tag: sequence, timeoutUs: TICK_US });
  return { ...state, jobs: jobs.with(0, { ...job, command }) };
}

function onConsensus(ctx: Context, [, kind, first, second]: readonly Term[], state: Console): Console {
  if (kind === "leader") return { ...state, isLeader: first === true };
  if (kind === "notice" && state.isLeader && isTagged(second, SECURITY)) {
    const entry = second[1] as AuditEntry;
    const { principal, outcome, reason } = entry;
    if (outcome === "denied")
      ctx.emit("security.denied", { principal, request: describeRequest(entry), reason });
  }
  if (kind !== "answer" || first !== state.sequence || !isTagged(second, "ok")) return state;
  const answer = second[1];
  return finish(ctx, state, isTagged(answer, "refused") ? String(answer.at(-1)) : undefined);
}

function finish(ctx: Context, state: Console, reason: string | undefined): Console {
  const [job, ...jobs] = state.jobs;
  if (job === undefined) return state;
  if (reason !== undefined) ctx.emit("security.failed", { principal: job.user, reason });
  const finished = {
    sinceUs: job.sinceUs,
    id: `${sessionOf(ctx)}:${state.sequence}`,
    refusal: reason ?? null,
  };
  return { ...state, jobs, finished, sequence: state.sequence + 1 };
}
