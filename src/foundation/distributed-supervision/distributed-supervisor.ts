/**
 * The distributed supervisor of a node: a gen_server that renews the node's lease, follows the placements in the log, and
 * reconciles its running copies with them.
 *
 * Invariants
 * - Handlers never block: the keeper starts and stops the copies.
 * - It makes no cluster-wide decision itself. It submits requests to the log and carries out the results.
 */

import { nodeName } from "#beam/base/index.ts";
import { type Context, isTagged, type Module, type Pid, type Ref, type Term } from "#beam/kernel/index.ts";
import {
  type CallResult,
  cast,
  decideRestart,
  defineServer,
  enterRestart,
  type From,
  type InitResult,
  type NoreplyResult,
  noreply,
  reply,
  started,
  stopInit,
} from "#beam/otp/index.ts";
import { CONSENSUS, subscribe } from "../consensus/index.ts";
import { reportError } from "../errors/index.ts";
import { record } from "../telemetry/index.ts";
import { COPY_KEEPER } from "./copy-keeper.ts";
import { askForLease, endedOf, leaseAnswered, reportEnded, reportSilent, withoutLease } from "./lease.ts";
import {
  childOf,
  INITIAL_SESSION,
  NO_PLACEMENTS,
  type NodeRecord,
  type Placement,
  type PlacementState,
  withChild,
  withNode,
} from "./placement.ts";
import { PLACEMENT } from "./placement-machine.ts";
import {
  type Copy,
  DISTRIBUTED_SUPERVISOR,
  isGrantedStill,
  isWanted,
  mayRunCopies,
  PLACEMENT_BUGS,
  SUPERVISION_DEFAULTS,
  type SupervisionConfig,
  type SupervisionState,
  supervisionRefusal,
  wantedOf,
  watchedOf,
} from "./supervision-state.ts";

function init(ctx: Context, options: Partial<SupervisionConfig>): InitResult<SupervisionState> {
  const config = { ...SUPERVISION_DEFAULTS, ...options };
  const refusal = supervisionRefusal(config);
  if (refusal !== undefined) return stopInit(["bad_config", refusal]);
  const isBootstrap = ctx.now() < (config.bootstrapUs ?? 0);
  const state: SupervisionState = {
    config,
    defects: PLACEMENT_BUGS.filter((seededBug) => ctx.hasDefect(seededBug)),
    node: ctx.node,
    session: `${PLACEMENT} ${ctx.self.toString()} ${ctx.nodeIncarnation}`,
    sequence: 0,
    granted: isBootstrap ? INITIAL_SESSION : null,
    leaseUntilUs: isBootstrap ? config.leaseUs : 0,
    hasLease: isBootstrap,
    placements: NO_PLACEMENTS,
    isLogLeader: false,
    watched: [],
    copies: [],
    consensus: null,
    beatDueUs: ctx.now(),
    timer: null,
    timerDueUs: Number.POSITIVE_INFINITY,
  };
  return started(armed(ctx, beat(ctx, state)));
}

/** The periodic work, every `renewUs`. */
function beat(ctx: Context, state: SupervisionState): SupervisionState {
  let next: SupervisionState = { ...state, beatDueUs: ctx.now() + state.config.renewUs };
  if (next.consensus === null) {
    subscribe(ctx, state.config.failoverUs === undefined ? undefined : [PLACEMENT]);
    next = { ...next, consensus: ctx.monitor(CONSENSUS) };
  }
  return reportEnded(ctx, reportSilent(ctx, askForLease(ctx, next)));
}

function handleCast(ctx: Context, request: Term, state: SupervisionState): NoreplyResult<SupervisionState> {
  return noreply(isTagged(request, "copy") ? settled(ctx, state, copyStarted(ctx, state, request)) : state);
}

function handleCall(
  _ctx: Context,
  _request: Term,
  _from: From,
  state: SupervisionState,
): CallResult<SupervisionState> {
  const { children } = state.placements;
  return reply(
    children.map(({ id, node, epoch, status }) => ({ id, node, epoch, status })),
    state,
  );
}

function handleInfo(ctx: Context, message: Term, state: SupervisionState): NoreplyResult<SupervisionState> {
  if (isTagged(message, "timeout")) return noreply(message[1] === state.timer ? ticked(ctx, state) : state);
  if (isTagged(message, CONSENSUS)) return noreply(settled(ctx, state, onConsensus(ctx, state, message)));
  if (!isTagged(message, "DOWN")) return noreply(state);
  const [, ref, , , reason] = message;
  if (ref === state.consensus) return noreply({ ...state, consensus: null, isLogLeader: false });
  return noreply(settled(ctx, state, copyEnded(ctx, state, ref as Ref, reason)));
}

function ticked(ctx: Context, state: SupervisionState): SupervisionState {
  const nowUs = ctx.now();
  let next: SupervisionState = { ...state, timer: null, timerDueUs: Number.POSITIVE_INFINITY };
  if (next.hasLease && next.leaseUntilUs <= nowUs) next = reconcile(ctx, withoutLease(ctx, next, "expired"));
  if (next.beatDueUs <= nowUs) next = beat(ctx, next);
  return armed(ctx, next);
}

/** Runs after every change: reconciles the copies, and reports at once any that have just ended. */
function settled(ctx: Context, before: SupervisionState, after: SupervisionState): SupervisionState {
  const next = reconcile(ctx, after);
  const isNew = endedOf(next).length > endedOf(before).length;
  return armed(ctx, isNew ? reportEnded(ctx, next) : next);
}

function onConsensus(ctx: Context, state: SupervisionState, message: readonly Term[]): SupervisionState {
  const [, kind, first, second] = message;
  switch (kind) {
    case "answer":
      return answered(ctx, state, first as Term, second as readonly Term[]);
    case "state":
      return informed(ctx, { ...state, placements: placementsIn(state, second as Term) });
    case "notice":
      return isTagged(second as Term, PLACEMENT) ? noticed(ctx, state, second as readonly Term[]) : state;
    case "leader": {
      const isNew = first === true && !state.isLogLeader;
      const watched = isNew ? [] : state.watched;
      const next = { ...state, isLogLeader: first === true, watched };
      return { ...next, watched: watchedOf(next, ctx.now()) };
    }
    default:
      return state;
  }
}

function answered(
  ctx: Context,
  state: SupervisionState,
  tag: Term,
  result: readonly Term[],
): SupervisionState {
  if (!Array.isArray(tag) || result[0] !== "ok") return state;
  return leaseAnswered(ctx, state, tag as [Term, Term, number], result[1] as unknown as [string, Term]);
}

function placementsIn({ config }: SupervisionState, machineState: Term): PlacementState {
  let part = machineState;
  for (const key of config.statePath) part = (part as { readonly [key: string]: Term } | undefined)?.[key];
  return (part as PlacementState | undefined) ?? NO_PLACEMENTS;
}

function noticed(
  ctx: Context,
  state: SupervisionState,
  [, what, ...rest]: readonly Term[],
): SupervisionState {
  if (what === "child") {
    const [id, child] = rest as [string, Placement | null];
    if (child?.status === "given_up" && state.isLogLeader)
      record(ctx, "placement.child_given_up", { id, moves: child.moves });
    const earlier = state.defects.includes("placement_keeps_epoch")
      ? childOf(state.placements, id)
      : undefined;
    const noted = child !== null && earlier !== undefined ? { ...child, epoch: earlier.epoch } : child;
    return { ...state, placements: withChild(state.placements, id, noted) };
  }
  const [node] = rest as [NodeRecord];
  if (!node.isUp && state.isLogLeader) {
    record(ctx, "placement.node_lost", { member: node.node, session: node.session });
    reportError(ctx, "network_error", `${nodeName(node.node)} cannot be reached`, {
      peer: nodeName(node.node),
    });
  }
  return informed(ctx, { ...state, placements: withNode(state.placements, node) });
}

/** After a change of the placements: resets the silence timers of renewed nodes, and drops the lease if its session has ended. */
function informed(ctx: Context, state: SupervisionState): SupervisionState {
  const watched = watchedOf(state, ctx.now());
  const next = { ...state, watched };
  const isEnded = next.granted !== null && isNewerSession(next) && !isGrantedStill(next);
  return isEnded ? withoutLease(ctx, next, "fenced") : next;
}

/** Whether the placements already know of the granted session; they may be behind the answer that granted it. */
function isNewerSession({ placements, node, granted }: SupervisionState): boolean {
  const session = placements.nodes.find((record) => record.node === node)?.session ?? -1;
  return granted !== null && session >= granted;
}

/** Makes sure the timer fires in time. One that fires too early finds nothing due and goes on. */
function armed(ctx: Context, state: SupervisionState): SupervisionState {
  const dueUs = Math.min(state.beatDueUs, state.hasLease ? state.leaseUntilUs : Number.POSITIVE_INFINITY);
  if (dueUs >= state.timerDueUs) return state;
  if (state.timer !== null) ctx.cancelTimer(state.timer);
  const delayUs = Math.max(0, dueUs - ctx.now());
  return { ...state, timer: ctx.startTimer(delayUs, ctx.self, "tick"), timerDueUs: dueUs };
}

// Reconciles a node's running copies of children with the agreed placement.
//
// Invariants
// - A child has one copy, listed until its exit is confirmed; the next epoch waits for that.
// - Without a lease nothing starts, and running copies are killed at once (but see `failoverUs`).

const INTENSITY = 3;
const PERIOD_S = 5;

/** Starts what is wanted and stops what is not. */
function reconcile(ctx: Context, state: SupervisionState): SupervisionState {
  const wanted = wantedOf(state);
  const kept = state.copies.flatMap((copy) => {
    if (wanted.some(({ id, epoch }) => id === copy.id && epoch === copy.epoch)) return [copy];
    return copy.phase === "finished" || copy.phase === "failed" ? [] : [stopped(ctx, state, copy)];
  });
  const missing = wanted.filter(({ id }) => !kept.some((copy) => copy.id === id));
  return { ...state, copies: [...kept, ...missing.map((child) => ordered(ctx, child))] };
}

function ordered(ctx: Context, { id, epoch, spec }: Placement): Copy {
  cast(ctx, COPY_KEEPER, ["start", spec, epoch]);
  return { id, epoch, spec, phase: "starting", pid: null, ref: null, restartsUs: [] };
}

/** Stops a copy: gracefully while the node holds its lease, otherwise at once. */
function stopped(ctx: Context, state: SupervisionState, copy: Copy): Copy {
  if (copy.pid === null) return copy;
  if (state.granted === null && state.defects.includes("placement_keeps_fenced_copies")) return copy;
  if (state.defects.includes("placement_stops_with_normal")) ctx.exit(copy.pid, "normal");
  else if (!mayRunCopies(state)) {
    if (!state.defects.includes("placement_ignores_lease")) ctx.exit(copy.pid, "kill");
    else return copy;
  } else if (copy.phase === "running") cast(ctx, COPY_KEEPER, ["stop", copy.pid]);
  return { ...copy, phase: "stopping" };
}

/** Handles the keeper's report that a copy has started or failed to start. */
function copyStarted(ctx: Context, state: SupervisionState, news: readonly Term[]): SupervisionState {
  const [, id, epoch, result] = news as readonly [string, string, number, Term];
  const copy = state.copies.find((one) => one.id === id && one.epoch === epoch && one.phase === "starting");
  const [outcome, pid] = (Array.isArray(result) ? result : [result, null]) as readonly Term[];
  if (copy === undefined) {
    if (outcome === "ok") ctx.exit(pid as Pid, "kill");
    return state;
  }
  if (outcome === "ignore") return replaced(state, copy, { ...copy, phase: "finished" });
  if (outcome !== "ok") return crashed(ctx, state, copy, ["start_failed", pid as Term]);
  const running: Copy = { ...copy, phase: "running", pid: pid as Pid, ref: ctx.monitor(pid as Pid) };
  record(ctx, "placement.copy_started", { id, epoch, pid: pid as Pid });
  return reconcile(ctx, replaced(state, copy, running));
}

/** Handles the exit of a monitored process. Returns the same state if it was not a copy. */
function copyEnded(ctx: Context, state: SupervisionState, ref: Ref, reason: Term): SupervisionState {
  const copy = state.copies.find((one) => one.ref === ref);
  if (copy === undefined) return state;
  const { id, epoch, pid } = copy;
  record(ctx, "placement.copy_stopped", { id, epoch, pid, reason });
  if (copy.phase === "stopping" || !isWanted(state, copy))
    return reconcile(ctx, replaced(state, copy, undefined));
  return crashed(ctx, state, copy, reason);
}

/** Handles a copy that exited by itself: restarts it here, or reports it to the cluster as finished or failed. */
function crashed(ctx: Context, state: SupervisionState, copy: Copy, reason: Term): SupervisionState {
  const gone: Copy = { ...copy, pid: null, ref: null };
  if (!isWanted(state, copy)) return reconcile(ctx, replaced(state, copy, undefined));
  const { restart = "permanent", intensity = INTENSITY, period = PERIOD_S } = copy.spec;
  if (decideRestart(restart, reason) === "let_go")
    return replaced(state, copy, { ...gone, phase: "finished" });
  const { restartsUs, exceeded } = enterRestart(copy.restartsUs, ctx.now(), { intensity, period });
  if (exceeded) return replaced(state, copy, { ...gone, phase: "failed" });
  cast(ctx, COPY_KEEPER, ["start", copy.spec, copy.epoch]);
  return replaced(state, copy, { ...gone, phase: "starting", restartsUs });
}

function replaced(state: SupervisionState, copy: Copy, by: Copy | undefined): SupervisionState {
  return { ...state, copies: state.copies.flatMap((one) => (one === copy ? (by ?? []) : [one])) };
}

export const distributedSupervisorModule: Module = defineServer<SupervisionState>(DISTRIBUTED_SUPERVISOR, {
  init,
  handleCall,
  handleCast,
  handleInfo,
});
