/**
 * The round coordinator. It runs on every node and follows the Raft log; the one on the leader's node asks the agents.
 *
 * Invariant: a step counts at most one answer of each agent, and only answers to that step.
 */

import { type Context, isTagged, type Module, type Term } from "#beam/kernel/index.ts";
import { type ChildSpec, defineServer, namedServer, noreply, started } from "#beam/otp/index.ts";
import {
  handleLogMessage,
  type LogClient,
  type LogStep,
  openLog,
  submitOnce,
  tickLog,
} from "#foundation/consensus/index.ts";
import { asReceived } from "#foundation/hooks/index.ts";
import { asService, HEALTHY } from "#foundation/service/index.ts";
import { localView } from "../coordination/index.ts";
import { agentsUp } from "../variables/index.ts";
import {
  type Agreed,
  ANSWER_RULES,
  type Answer,
  COUNTS_LATE_ANSWERS,
  type RoundProtocol,
} from "./protocol.ts";

const TICK_US = { active: 50_000, standby: 250_000 } as const;
const COMMIT_TIMEOUT_US = 1_000_000;
const STALL_DEADLINES = 3;
/** Enough for an election, so that short deadlines do not report every failover. */
const STALL_MIN_US = 3_000_000;

export type OpenStep<V extends Term, A extends Term> = {
  readonly openedUs: number;
  /** As `agent#incarnation`, so that a restarted agent is asked again. */
  readonly asked: readonly string[];
  readonly answers: readonly Answer<A>[];
  /** Set once the step is closed, while its outcome is on the way into the log. */
  readonly outcome: { readonly value: V; readonly sentUs: number } | null;
};

export type CoordinatorState<V extends Term = Term, A extends Term = Term> = {
  readonly log: LogClient;
  readonly agreed: Agreed<V> | null;
  readonly open: OpenStep<V, A> | null;
  /** When this process started or last saw a step committed. */
  readonly progressUs: number;
  readonly isStalled: boolean;
};

type Protocol = RoundProtocol<Term, Term>;

export function coordinatorChild(name: string): ChildSpec {
  return namedServer(name);
}

/** A user's request `[name, "configure", settings]` changes some settings. */
export function coordinatorModule(protocol: Protocol): Module {
  const server = defineServer<CoordinatorState>(protocol.name, {
    init(ctx: Context) {
      const log = openLog(ctx, protocol.name, { topics: [protocol.name], retryUs: COMMIT_TIMEOUT_US });
      const idle = { log, agreed: null, open: null };
      return started(tick(ctx, protocol, { ...idle, progressUs: ctx.now(), isStalled: false }));
    },
    handleCast: (_ctx, _request, state) => noreply(state),
    handleInfo: (ctx, message, state) => noreply(drive(ctx, protocol, handle(ctx, protocol, message, state))),
  });
  return asService<CoordinatorState>(server, {
    health: (_ctx, { isStalled }) =>
      isStalled ? { status: "degraded", reason: "rounds have stalled" } : HEALTHY,
  });
}

function handle(ctx: Context, protocol: Protocol, message: Term, state: CoordinatorState): CoordinatorState {
  if (message === "tick") return tick(ctx, protocol, state);
  const step = handleLogMessage(ctx, state.log, message);
  if (step !== undefined) return onLog(ctx, protocol, step, state);
  const isAnswer = isTagged(message, protocol.name) && message[1] === "answer";
  return isAnswer ? withAnswer(ctx, protocol, state, message[2] as Answer<Term>) : state;
}

function hasFinished(protocol: Protocol, agreed: Agreed<Term> | null): boolean {
  return agreed !== null && protocol.isFinished?.(agreed.value, agreed.settings) === true;
}

function tick(ctx: Context, protocol: Protocol, state: CoordinatorState): CoordinatorState {
  const isFinished = hasFinished(protocol, state.agreed);
  ctx.sendAfter(state.log.isLeader && !isFinished ? TICK_US.active : TICK_US.standby, ctx.self, "tick");
  const patienceUs = Math.max(STALL_MIN_US, STALL_DEADLINES * Math.max(protocol.deadlineUs, protocol.minUs));
  const isStalled = !isFinished && ctx.now() - state.progressUs > patienceUs;
  const { log } = tickLog(ctx, state.log);
  return isStalled === state.isStalled && log === state.log ? state : { ...state, log, isStalled };
}

function onLog(
  ctx: Context,
  protocol: Protocol,
  { log, news }: LogStep,
  state: CoordinatorState,
): CoordinatorState {
  if (news === undefined) return { ...state, log };
  const { kind, body } = news;
  if (kind === "leader") return { ...state, log, open: null };
  const agreed = (
    kind === "state" ? (body as Record<string, Term>)[protocol.name] : (body as readonly Term[])[1]
  ) as Agreed<Term>;
  const next = { ...state, log, agreed };
  const hasResumed = hasFinished(protocol, state.agreed) && !hasFinished(protocol, agreed);
  if (agreed.step === state.agreed?.step)
    return hasResumed ? { ...next, open: null, progressUs: ctx.now() } : next;
  if (kind === "notice" && log.isLeader) protocol.announce(ctx, agreed);
  return { ...next, open: null, progressUs: ctx.now(), isStalled: false };
}

function withAnswer(
  ctx: Context,
  { name }: Protocol,
  state: CoordinatorState,
  answer: Answer<Term>,
): CoordinatorState {
  const { open, agreed } = state;
  if (open === null || open.outcome !== null) return state;
  if (answer.step !== agreed?.step && !ctx.hasDefect(COUNTS_LATE_ANSWERS)) return state;
  if (open.answers.some(({ agent }) => agent === answer.agent)) return state;
  const received = asReceived(ctx, ANSWER_RULES.valuesIn(ctx), answer, name);
  if (received === undefined) return state;
  const answers = [...open.answers, received].sort((a, b) => (a.agent < b.agent ? -1 : 1));
  return { ...state, open: { ...open, answers } };
}

/** Does whatever the open step needs next: ask, close, or submit its outcome again. */
function drive(ctx: Context, protocol: Protocol, state: CoordinatorState): CoordinatorState {
  const { agreed } = state;
  if (!state.log.isLeader || agreed === null || hasFinished(protocol, agreed)) return state;
  const nowUs = ctx.now();
  const open = state.open ?? { openedUs: nowUs, asked: [], answers: [], outcome: null };
  const commit = (value: Term): CoordinatorState => {
    // The step number makes a repeated `advance` harmless.
    const log = submitOnce(ctx, state.log, [protocol.name, "advance", agreed.step, value]);
    return { ...state, log, open: { ...open, outcome: { value, sentUs: nowUs } } };
  };
  if (open.outcome !== null)
    return nowUs - open.outcome.sentUs > COMMIT_TIMEOUT_US ? commit(open.outcome.value) : state;

  const running = agentsUp(localView(ctx));
  const names = running.map(({ agent }) => agent);
  const invited = protocol.invite?.(agreed.value, names, agreed.settings) ?? names;
  const missing = running.filter(
    ({ agent }) => invited.includes(agent) && !open.answers.some((answer) => answer.agent === agent),
  );
  if (nowUs - open.openedUs >= Math.max(protocol.minUs, missing.length > 0 ? protocol.deadlineUs : 0)) {
    const value = protocol.conclude(ctx, agreed, open.answers);
    return value === undefined ? { ...state, open: null } : commit(value);
  }
  const asked = [...open.asked];
  for (const { agent, incarnation, node } of missing) {
    if (asked.includes(`${agent}#${incarnation}`)) continue;
    asked.push(`${agent}#${incarnation}`);
    const request = { ...agreed, id: `${ctx.nodeName}@${open.openedUs}`, replyTo: ctx.self };
    ctx.send({ name: agent, node }, [protocol.name, "request", request]);
  }
  if (open === state.open && asked.length === open.asked.length) return state;
  return { ...state, open: { ...open, asked } };
}
