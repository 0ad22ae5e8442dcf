/**
 * A node's server for locks and barriers. It submits requests to the log for local processes and renews their leases while they
 * live. On the leader's node it also appends the ticks.
 *
 * Invariants
 * - Handlers never block, and every caller is answered by its deadline, whatever happens to the log.
 * - A process that dies or times out keeps nothing: its release is retried until the log has it.
 */

import { type Context, isTagged, type Module, type Pid, type Ref, type Term } from "#beam/kernel/index.ts";
import {
  type CallResult,
  type ChildSpec,
  defineServer,
  type From,
  type InitResult,
  type NoreplyResult,
  namedServer,
  noreply,
  reply,
  replyTo,
  started,
} from "#beam/otp/index.ts";
import { CONSENSUS, logTimeUs, submitAsync, subscribe } from "../consensus/index.ts";
import { record } from "../telemetry/index.ts";
import { BARRIER } from "./barrier-machine.ts";
import { type Claim, commandOf, ended, nextCommand, onAnswer, type Reaction, TICK_US } from "./claim.ts";
import { LOCK } from "./lock-machine.ts";

/** Name of the module, and the name every such server is registered under on its node. */
export const PRIMITIVES = "primitives";

/** Seeded bug: a lock's holder is not told when its lease expires. */
export const LOCK_IGNORES_LEASE = "lock_ignores_lease";

/** How far a machine has ticked, and when this node has heard of it. */
type Ticking = { readonly machine: string; readonly tick: number; readonly heardUs: number };

export type PrimitivesState = {
  readonly claims: readonly Claim[];
  readonly claimed: number;
  readonly isLogLeader: boolean;
  readonly ticking: readonly Ticking[];
  readonly consensus: Ref | null;
  readonly beatDueUs: number;
  readonly timer: Ref | null;
  readonly timerDueUs: number;
};

function init(ctx: Context): InitResult<PrimitivesState> {
  const ticking = [LOCK, BARRIER].map((machine) => ({ machine, tick: 0, heardUs: ctx.now() }));
  const idle = { claims: [], claimed: 0, isLogLeader: false, ticking, consensus: null };
  const untimed = { beatDueUs: ctx.now(), timer: null, timerDueUs: Number.POSITIVE_INFINITY };
  return started(armed(ctx, beat(ctx, { ...idle, ...untimed })));
}

/** The periodic work, every `TICK_US`: renew, retry and tick. */
function beat(ctx: Context, state: PrimitivesState): PrimitivesState {
  let next: PrimitivesState = { ...state, beatDueUs: ctx.now() + TICK_US };
  if (next.consensus === null) {
    subscribe(ctx);
    next = { ...next, consensus: ctx.monitor(CONSENSUS) };
  }
  if (next.isLogLeader) for (const ticking of next.ticking) tick(ctx, ticking);
  return { ...next, claims: next.claims.map((claim) => asked(ctx, claim)) };
}

/** Submits the next tick, unless another server already has or the last one is too recent. */
function tick(ctx: Context, { machine, tick: known, heardUs }: Ticking): void {
  if (ctx.now() - heardUs < TICK_US) return;
  const session = `${ctx.self.toString()} ${machine} ${ctx.nodeIncarnation}`;
  const sequence = Math.floor(ctx.now() / TICK_US);
  submitAsync(ctx, {
    session,
    sequence,
    command: [machine, "tick", known],
    tag: ["tick", machine],
    timeoutUs: TICK_US,
  });
}

function asked(ctx: Context, claim: Claim): Claim {
  const { id: session, sequence } = claim;
  const issuedUs = claim.askedUs === null ? logTimeUs(ctx) : claim.issuedUs;
  const tag = ["claim", session, sequence];
  submitAsync(ctx, { session, sequence, command: commandOf(claim), tag, timeoutUs: TICK_US, issuedUs });
  return claim.askedUs === null ? { ...claim, askedUs: ctx.now(), issuedUs } : claim;
}

type Request = readonly [
  verb: "claim" | "release",
  machine: Claim["machine"],
  name: string,
  detail: Term,
  timeoutUs: number,
];

function handleCall(
  ctx: Context,
  request: Term,
  from: From,
  state: PrimitivesState,
): CallResult<PrimitivesState> {
  const [verb, machine, name, detail, timeoutUs] = request as unknown as Request;
  const deadlineUs = ctx.now() + timeoutUs;
  if (verb === "release") {
    const claim = state.claims.find(
      (one) => one.phase === "held" && one.name === name && one.token === detail,
    );
    if (claim === undefined) return reply(["error", "not_holder"], state);
    return noreply(armed(ctx, replaced(state, claim, asked(ctx, ended(claim, from, deadlineUs)))));
  }
  const pid = from[0] as Pid;
  const claim: Claim = {
    id: `${ctx.self.toString()} ${ctx.nodeIncarnation} ${state.claimed + 1}`,
    machine,
    name,
    detail: detail as boolean | number,
    pid,
    ref: ctx.monitor(pid),
    phase: "asking",
    isKnown: false,
    from,
    deadlineUs,
    token: 0,
    leaseUntilUs: 0,
    sequence: 1,
    askedUs: null,
    issuedUs: 0,
  };
  return noreply(
    armed(ctx, { ...state, claimed: state.claimed + 1, claims: [...state.claims, asked(ctx, claim)] }),
  );
}

function handleInfo(ctx: Context, message: Term, state: PrimitivesState): NoreplyResult<PrimitivesState> {
  if (isTagged(message, "timeout")) return noreply(message[1] === state.timer ? ticked(ctx, state) : state);
  if (isTagged(message, CONSENSUS)) return noreply(armed(ctx, onConsensus(ctx, state, message)));
  if (!isTagged(message, "DOWN")) return noreply(state);
  if (message[1] === state.consensus) return noreply({ ...state, consensus: null, isLogLeader: false });
  const orphan = state.claims.find(({ ref }) => ref === message[1]);
  return noreply(orphan === undefined ? state : replaced(state, orphan, asked(ctx, ended(orphan))));
}

function onConsensus(
  ctx: Context,
  state: PrimitivesState,
  [, kind, first, second]: readonly Term[],
): PrimitivesState {
  if (kind === "leader") return { ...state, isLogLeader: first === true };
  // Other state machines on the same log send notices too.
  if (kind === "notice")
    return isTagged(second, LOCK) || isTagged(second, BARRIER) ? noticed(ctx, state, second) : state;
  if (kind !== "answer") return state;
  const [about, name, sequence] = first as readonly [string, string, number];
  const [outcome, answer] = second as readonly [string, readonly [string, Term]];
  const claim = state.claims.find((one) => one.id === name && one.sequence === sequence);
  if (outcome !== "ok") {
    // The log was unreachable for so long that the session expired. Every command here is safe to submit again.
    const isForgotten = (answer as Term) === "session_expired" && claim !== undefined;
    return isForgotten ? replaced(state, claim, nextCommand(claim)) : state;
  }
  if (about === "tick") return answer[0] === "ok" ? state : heardTick(ctx, state, name, Number(answer[1]));
  return claim === undefined ? state : reacted(ctx, state, claim, onAnswer(claim, answer, ctx.now()));
}

function heardTick(ctx: Context, state: PrimitivesState, machine: string, tickNow: number): PrimitivesState {
  const ticking = state.ticking.map((one) =>
    one.machine === machine && tickNow > one.tick ? { machine, tick: tickNow, heardUs: ctx.now() } : one,
  );
  return { ...state, ticking };
}

/** Executes a reaction: replies to the process once or notifies it of its loss, and submits the next command. */
function reacted(ctx: Context, state: PrimitivesState, claim: Claim, reaction: Reaction): PrimitivesState {
  const { claim: after, answer, isLost } = reaction;
  if (answer !== undefined && claim.from !== null) replyTo(ctx, claim.from, answer);
  const { name: lock, pid, token } = after ?? claim;
  if (after?.phase === "held" && claim.phase !== "held") record(ctx, "lock.acquired", { lock, pid, token });
  if (isLost === true) lost(ctx, claim);
  if (after === undefined) ctx.demonitor(claim.ref, { flush: true });
  return replaced(state, claim, after?.phase === "ending" ? asked(ctx, after) : after);
}

/** The holder hears `["primitives", "lock_lost", name, token]`. */
function lost(ctx: Context, { name: lock, pid, token }: Claim): void {
  record(ctx, "lock.lost", { lock, pid, token });
  ctx.send(pid, [PRIMITIVES, "lock_lost", lock, token]);
}

function noticed(ctx: Context, state: PrimitivesState, notice: readonly Term[]): PrimitivesState {
  const [machine, what, name, about, detail] = notice;
  if (what === "tick") return heardTick(ctx, state, machine as string, name as number);
  if (what === "granted") {
    const next = state.claims.find(({ id, phase }) => id === about && phase === "waiting");
    return next === undefined ? state : replaced(state, next, asked(ctx, nextCommand(next)));
  }
  if (what === "freed") {
    record(ctx, "lock.freed", { lock: name as string, token: about as number, cause: detail as string });
    return state;
  }
  return machine === BARRIER ? passed(ctx, state, notice) : state;
}

/** A barrier has opened or is broken: each of its members here is told. */
function passed(
  ctx: Context,
  state: PrimitivesState,
  [, what, name, ids, detail]: readonly Term[],
): PrimitivesState {
  const members = ids as readonly string[];
  const barrier = name as string;
  if (state.isLogLeader && what === "opened")
    record(ctx, "barrier.opened", { barrier, parties: members.length });
  if (state.isLogLeader && what === "broken")
    record(ctx, "barrier.broken", { barrier, waiting: members.length - 1 });
  const answer: Term = what === "opened" ? ["ok", detail] : ["error", "broken"];
  return state.claims
    .filter(({ id, phase }) => members.includes(id) && phase !== "ending")
    .reduce((next, claim) => reacted(ctx, next, claim, { claim: undefined, answer }), state);
}

function replaced(state: PrimitivesState, claim: Claim, by: Claim | undefined): PrimitivesState {
  return { ...state, claims: state.claims.flatMap((one) => (one === claim ? (by ?? []) : [one])) };
}

function ticked(ctx: Context, state: PrimitivesState): PrimitivesState {
  const nowUs = ctx.now();
  let next: PrimitivesState = { ...state, timer: null, timerDueUs: Number.POSITIVE_INFINITY };
  for (const claim of next.claims) {
    const isOver =
      claim.phase === "held" && claim.leaseUntilUs <= nowUs && !ctx.hasDefect(LOCK_IGNORES_LEASE);
    if (isOver) lost(ctx, claim);
    else if (claim.deadlineUs > nowUs) continue;
    else if (claim.from !== null) replyTo(ctx, claim.from, ["error", "timeout"]);
    next = replaced(next, claim, asked(ctx, ended(claim)));
  }
  return armed(ctx, next.beatDueUs <= nowUs ? beat(ctx, next) : next);
}

/** Makes sure the timer fires in time. One that fires too early finds nothing due and goes on. */
function armed(ctx: Context, state: PrimitivesState): PrimitivesState {
  let dueUs = state.beatDueUs;
  for (const { deadlineUs, phase, leaseUntilUs } of state.claims)
    dueUs = Math.min(dueUs, deadlineUs, phase === "held" && leaseUntilUs > ctx.now() ? leaseUntilUs : dueUs);
  if (dueUs >= state.timerDueUs) return state;
  if (state.timer !== null) ctx.cancelTimer(state.timer);
  const delayUs = Math.max(0, dueUs - ctx.now());
  return { ...state, timer: ctx.startTimer(delayUs, ctx.self, "tick"), timerDueUs: dueUs };
}

export const primitivesModule: Module = defineServer<PrimitivesState>(PRIMITIVES, {
  init,
  handleCall,
  handleInfo,
});

/** Locks and barriers of a node, to be put under its root supervisor after the consensus server. */
export function primitivesChild(): ChildSpec {
  return namedServer(PRIMITIVES);
}
