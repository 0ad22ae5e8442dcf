/**
 * The security console of a node: submits named users' requests one at a time, and its node's decisions on ballots and updates.
 * It keeps the node's copy of the policy and, where its node leads, reports denials.
 * It enforces nothing. If it dies, access control goes on, and its successor is given the open requests.
 */

import { type Context, emit, isTagged, type Module, type Term } from "#beam/kernel/index.ts";
import { defineServer, noreply, started } from "#beam/otp/index.ts";
import {
  type Answered,
  CONSENSUS,
  handleLogMessage,
  type LogClient,
  type LogStep,
  openLog,
  type Prepare,
  refusalIn,
  type SubmitResult,
  submitAsync,
  tickLog,
} from "#foundation/consensus/index.ts";
import { type AuditEntry, describeRequest } from "#foundation/security/audit/index.ts";
import { localView } from "#mabeam/coordination/index.ts";
import { agentsUp, changeOf, isUndecidedOrPending, type VariablesState } from "#mabeam/variables/index.ts";
import type { Decided } from "./access.ts";
import { commandFor, proposalIdOf, type Voting } from "./console-commands.ts";
import { keepPolicy } from "./local-policy.ts";
import { CONSOLE, type ConsoleRequest, RECORD, SECURITY, WAIT_MAX_US } from "./names.ts";
import type { Policy } from "./policy.ts";
import type { SecuredState } from "./state.ts";

const TICK_US = 250_000;

type Request = readonly [user: string, request: ConsoleRequest];

export type Console = {
  readonly log: LogClient;
  readonly outbox: Outbox;
  /** The request that ended last. `id` is that of its proposal, if it made one. */
  readonly finished: {
    readonly inputSeq: number;
    readonly id: string | null;
    readonly refusal: string | null;
  } | null;
};

export function consoleModule(voting: Voting): Module {
  return defineServer<Console>(CONSOLE, {
    init(ctx) {
      ctx.send(ctx.self, "tick");
      const log = openLog(ctx, CONSOLE, { topics: [SECURITY], timeoutUs: TICK_US, isOneAtATime: true });
      return started<Console>({ log, outbox: EMPTY_OUTBOX, finished: null });
    },
    handleInfo(ctx, message, state) {
      const prepare = preparing(ctx, voting);
      if (message === "tick") {
        ctx.sendAfter(TICK_US, ctx.self, "tick");
        const outbox = tickOutbox(ctx, state.outbox, TICK_US);
        return noreply(onLog(ctx, { ...state, outbox }, tickLog(ctx, state.log, prepare)));
      }
      const outbox = handleOutboxMessage(state.outbox, message);
      if (outbox !== undefined) return noreply({ ...state, outbox });
      const step = handleLogMessage(ctx, state.log, message, prepare);
      return noreply(step === undefined ? state : onLog(ctx, state, step));
    },
  });
}

function preparing(ctx: Context, voting: Voting): Prepare {
  return ({ message, sinceUs }, id) => {
    const [user, request] = message as Request;
    const view = localView(ctx);
    if (isReady(view, request)) return { command: commandFor(view, request, { user, ...id, ...voting }) };
    return ctx.now() - sinceUs < WAIT_MAX_US ? undefined : { refusal: "the variable did not become free" };
  };
}

/** A proposal would be refused while another is open on its variable, so it waits. */
function isReady(view: VariablesState, request: ConsoleRequest): boolean {
  if (!("variable" in request)) return true;
  const settings = [request, ...(request.also ?? [])];
  const isBusy = view.proposals.some(
    (one) =>
      isUndecidedOrPending(one.state) &&
      settings.some(({ variable }) => changeOf(one, variable) !== undefined),
  );
  return !isBusy && agentsUp(view).length > 0;
}

function onLog(ctx: Context, state: Console, { log, news, answers }: LogStep): Console {
  if (news?.kind === "state") keepPolicy(ctx, (news.body as SecuredState).security);
  if (news?.kind === "notice" && isTagged(news.body, SECURITY)) {
    const [, entry, policy] = news.body as readonly [string, AuditEntry | null, Policy];
    keepPolicy(ctx, policy);
    if (log.isLeader && entry?.outcome === "denied") {
      const { principal, reason } = entry;
      emit(ctx, "security.denied", { principal, request: describeRequest(entry), reason });
    }
  }
  return answers.reduce((next, one) => finish(ctx, next, one), { ...state, log });
}

function finish(ctx: Context, state: Console, { request, inputSeq, command, answer }: Answered): Console {
  const [principal] = request as Request;
  const reason = refusalIn(answer);
  if (reason !== undefined) emit(ctx, "security.failed", { principal, reason });
  return {
    ...state,
    finished: { inputSeq, id: proposalIdOf(command), refusal: reason ?? null },
  };
}

// The decisions of a node's receivers on their way into the audit log, one batch at a time. They have a Raft session of their
// own, so that no user's request that waits holds them up, and a repeated batch is recorded once.

/**
 * Bounds the memory of a node that is cut off from the quorum. Decisions that still wait are lost if the console or its node
 * dies.
 */
const WAITING_MAX = 1_000;

export type Outbox = {
  readonly sequence: number;
  readonly sent: readonly Decided[];
  readonly waiting: readonly Decided[];
};

const EMPTY_OUTBOX: Outbox = { sequence: 0, sent: [], waiting: [] };

/** Submits the batch that has no answer yet, or else the next one. */
function tickOutbox(ctx: Context, before: Outbox, timeoutUs: number): Outbox {
  const isNext = before.sent.length === 0 && before.waiting.length > 0;
  const outbox = isNext ? { sequence: before.sequence + 1, sent: before.waiting, waiting: [] } : before;
  const { sequence, sent: records } = outbox;
  if (records.length === 0) return outbox;
  const command = [SECURITY, { verb: RECORD, records }];
  submitAsync(ctx, {
    session: `audit${ctx.self.toString()}`,
    sequence,
    command,
    tag: [RECORD, sequence],
    timeoutUs,
  });
  return outbox;
}

/** Undefined for a message that is not for the outbox. */
function handleOutboxMessage(outbox: Outbox, message: Term): Outbox | undefined {
  if (isTagged(message, RECORD)) {
    const isFull = outbox.waiting.length >= WAITING_MAX;
    return isFull ? outbox : { ...outbox, waiting: [...outbox.waiting, message[1] as Decided] };
  }
  if (!isTagged(message, CONSENSUS) || message[1] !== "answer" || !isTagged(message[2], RECORD))
    return undefined;
  const [status] = message[3] as SubmitResult;
  return status === "ok" && message[2][1] === outbox.sequence ? { ...outbox, sent: [] } : outbox;
}
