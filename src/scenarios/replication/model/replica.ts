/**
 * A replica: a gen_server around one of the protocols, registered under the protocol's name. Several can share a node.
 *
 * A call `["sell", request]` gets `sold` or `sold_out` once the protocol decides, which may be never. A caller that gives up
 * casts `["withdraw", request]`, and may still be sold a unit.
 *
 * Invariants
 * - Handlers never wait.
 * - What a protocol must remember is on disk before its messages leave.
 */

import {
  type Context,
  getDoubleWritten,
  isTagged,
  type Module,
  putDoubleWritten,
  type Term,
} from "#beam/kernel/index.ts";
import {
  type ChildSpec,
  cast,
  defineServer,
  type InitResult,
  namedServer,
  noreply,
  reply,
  replyTo,
  started,
} from "#beam/otp/index.ts";
import { LAST_WRITE_WINS, MERGED_COUNTERS } from "./by-gossip.ts";
import { RAFT_LOG } from "./by-log.ts";
import { settled } from "./ledger.ts";
import { PAXOS } from "./paxos.ts";
import {
  AGREEMENT_BUGS,
  type AgreementConfig,
  type AgreementInput,
  type AgreementProtocol,
  type Answer,
} from "./protocol.ts";
import type { ReplicaState } from "./replica-state.ts";
import { TWO_PHASE_COMMIT } from "./two-phase-commit.ts";

/** Times in µs. */
export type ReplicaOptions = Pick<AgreementConfig, "members" | "stock"> &
  Partial<Pick<AgreementConfig, "beatUs" | "answerUs">>;

const DEFAULTS = { beatUs: 200_000, answerUs: 200_000 } as const;

type Callers = ReplicaState["callers"];

/** Replies to the callers that have an answer and returns those still waiting. */
function answered(ctx: Context, callers: Callers, answers: readonly Answer[]): Callers {
  if (answers.length === 0) return callers;
  const verdicts = new Map(answers);
  for (const [request, from] of callers) {
    const verdict = verdicts.get(request);
    if (verdict !== undefined) replyTo(ctx, from, verdict);
  }
  return callers.filter(([request]) => !verdicts.has(request));
}

function officeBy<S extends Term>(protocol: AgreementProtocol<S>): Module {
  const { name } = protocol;

  function init(ctx: Context, options: ReplicaOptions): InitResult<ReplicaState<S>> {
    const defects = AGREEMENT_BUGS.filter((seededBug) => ctx.hasDefect(seededBug));
    const config = { ...DEFAULTS, ...options, node: ctx.node, defects };
    const core = protocol.create(config, getDoubleWritten(ctx, name), ctx.now());
    const closed: ReplicaState<S> = {
      core,
      stock: options.stock,
      sold: 0,
      book: [],
      callers: [],
      sent: 0,
      timer: null,
      timerDueUs: Number.POSITIVE_INFINITY,
    };
    return started(advance(ctx, closed, { kind: "start" }));
  }

  /** One step of the protocol with everything that follows from it: write, send, answer. */
  function advance(ctx: Context, office: ReplicaState<S>, input: AgreementInput): ReplicaState<S> {
    const moment = { nowUs: ctx.now(), clockUs: ctx.systemTimeUs(), random: ctx.draw(name) };
    const { state: core, messages, answers } = protocol.step(office.core, input, moment);
    const durable = protocol.durableOf(core);
    if (durable !== protocol.durableOf(office.core)) putDoubleWritten(ctx, name, durable);
    for (const { to, body } of messages) cast(ctx, { name, node: to }, ["message", ctx.node, body]);
    const [sold, book] = [protocol.soldOf(core), protocol.bookOf(core)];
    // A withdrawn request may still have been sold a unit.
    const asked = office.callers.map(([request]) => request);
    const late = book === office.book ? [] : settled(asked, book, office.stock).answers;
    const callers = answered(ctx, office.callers, [...answers, ...late]);
    const sent = office.sent + messages.length;
    return armed(ctx, { ...office, core, sold, book, callers, sent });
  }

  /** Makes sure the timer fires in time. One that fires too early finds nothing due and goes on. */
  function armed(ctx: Context, office: ReplicaState<S>): ReplicaState<S> {
    const timerDueUs = protocol.dueUs(office.core);
    if (timerDueUs >= office.timerDueUs) return office;
    if (office.timer !== null) ctx.cancelTimer(office.timer);
    const timer = ctx.startTimer(Math.max(0, timerDueUs - ctx.now()), ctx.self, "tick");
    return { ...office, timer, timerDueUs };
  }

  return defineServer<ReplicaState<S>>(name, {
    init,
    handleCall(ctx, request: Term, from, office) {
      if (!isTagged(request, "sell")) return reply(["error", "unknown_request"], office);
      const callers = [...office.callers, [String(request[1]), from] as const];
      return noreply(advance(ctx, { ...office, callers }, { kind: "sell", request: String(request[1]) }));
    },
    handleCast(ctx, request: Term, office) {
      if (isTagged(request, "withdraw"))
        return noreply(advance(ctx, office, { kind: "withdraw", request: String(request[1]) }));
      if (!isTagged(request, "message")) return noreply(office);
      const [, from, body] = request as readonly Term[] as readonly [string, number, readonly Term[]];
      return noreply(advance(ctx, office, { kind: "message", from, body }));
    },
    handleInfo(ctx, message, office) {
      if (!isTagged(message, "timeout") || message[1] !== office.timer) return noreply(office);
      const fired = { ...office, timer: null, timerDueUs: Number.POSITIVE_INFINITY };
      return noreply(advance(ctx, fired, { kind: "tick" }));
    },
  });
}

export const REPLICA_MODULES: readonly Module[] = [
  officeBy(TWO_PHASE_COMMIT),
  officeBy(PAXOS),
  officeBy(RAFT_LOG),
  officeBy(LAST_WRITE_WINS),
  officeBy(MERGED_COUNTERS),
];

/** The child specification of a node's replica for this protocol. */
export function replicaChild(protocol: string, options: ReplicaOptions): ChildSpec {
  return namedServer(protocol, options);
}
