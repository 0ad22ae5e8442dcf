/** The kubelet's part on a pod's own node: it runs the probes against the real Raft member, and reports to the control plane. */

import {
  type Blocking,
  type Context,
  emit,
  isTagged,
  type Module,
  type Pid,
  type Ref,
  type Term,
} from "#beam/kernel/index.ts";
import { defineServer, noreply, started, tryCall } from "#beam/otp/index.ts";
import { CONSENSUS, type LocalRead, readCurrent, transferLeadership } from "#foundation/consensus/index.ts";
import { extraNodeIndex, GEOGRAPHY, READINESS_CHECKS } from "#mabeam/platform/index.ts";
import type { PodStatus } from "./cluster.ts";
import { POD_SPEC } from "./containers.ts";
import { POD_STATUS } from "./control-plane.ts";
import { CONTROL_PLANE, KUBELET, KUBERNETES, type Probe, podName } from "./names.ts";
import { PROBE_TIMEOUT_SECONDS, type Settings, scaledUs } from "./settings.ts";

/** To the container's first process. */
export const SIGTERM = "sigterm";
/** Cast by an agent after each training task. */
export const TASK_DONE = "task_done";

const PROBE_TIMEOUT_US = scaledUs(PROBE_TIMEOUT_SECONDS);
const METRICS_WINDOW_US = 3_000_000;
const HAND_OVER_US = 200_000;

export type KubeletArgs = {
  readonly settings: Settings;
  readonly container: Pid;
  readonly startedUs: number;
};

type Kubelet = KubeletArgs & {
  readonly timer: Ref;
  /** Null until the control plane has sent the pod's spec. */
  readonly probe: Probe | null;
  readonly isReady: boolean;
  readonly isMember: boolean;
  readonly isTerminating: boolean;
  /** Consecutive failures. */
  readonly readinessFailures: number;
  readonly livenessFailures: number;
  readonly tasksUs: readonly number[];
};

function report(ctx: Context, state: Kubelet): Kubelet {
  const sinceUs = ctx.now() - METRICS_WINDOW_US;
  const tasksUs = state.tasksUs.filter((atUs) => atUs > sinceUs);
  const status: PodStatus = {
    ordinal: ctx.node,
    incarnation: ctx.nodeIncarnation,
    isReady: state.isReady,
    isMember: state.isMember,
    tasksPerSecond: sinceUs < state.startedUs ? null : (tasksUs.length * 1_000_000) / METRICS_WINDOW_US,
  };
  const node = extraNodeIndex(ctx, KUBERNETES) as number;
  ctx.send({ name: CONTROL_PLANE, node }, [POD_STATUS, status]);
  return { ...state, tasksUs };
}

function* askMember(ctx: Context): Blocking<LocalRead | undefined> {
  const answer = yield* tryCall(ctx, CONSENSUS, "read", PROBE_TIMEOUT_US);
  return answer.ok ? (answer.value as unknown as LocalRead) : undefined;
}

/** A read by read index returns only when this member has applied all that the leader had committed. */
function* isCaughtUp(ctx: Context): Blocking<boolean> {
  // The read takes two round trips, which are not scaled as the probe's timeout is.
  const timeoutUs = PROBE_TIMEOUT_US + 2 * (GEOGRAPHY.valuesIn(ctx)[0]?.longestRoundTripUs ?? 0);
  return (yield* readCurrent(ctx, { by: "read_index", timeoutUs }))[0] === "ok";
}

function* passesReadiness(ctx: Context, probe: Probe | null, isMember: boolean): Blocking<boolean> {
  if (probe !== "caught_up") return probe !== null;
  return (
    isMember && (yield* isCaughtUp(ctx)) && READINESS_CHECKS.valuesIn(ctx).every((passes) => passes(ctx))
  );
}

function* runProbes(ctx: Context, before: Kubelet): Blocking<Kubelet> {
  const { settings, probe } = before;
  const beganUs = ctx.now();
  const isMember = (yield* askMember(ctx)) !== undefined;
  const passes = yield* passesReadiness(ctx, probe, isMember);
  const readinessFailures = passes ? 0 : before.readinessFailures + 1;
  const isReady = passes || (before.isReady && readinessFailures < settings.failureThreshold);
  const isDelayed = beganUs - before.startedUs < scaledUs(settings.livenessDelaySeconds);
  const livenessFailures = isMember || isDelayed ? 0 : before.livenessFailures + 1;
  const waitUs = Math.max(0, beganUs + scaledUs(settings.probePeriodSeconds) - ctx.now());
  const timer = ctx.startTimer(waitUs, ctx.self, "probe");
  const state = report(ctx, { ...before, timer, isMember, isReady, readinessFailures, livenessFailures });
  if (livenessFailures < settings.failureThreshold || state.isTerminating) return state;
  emit(ctx, "k8s.liveness_failed", { pod: podName(ctx.node), failures: livenessFailures });
  return yield* terminate(ctx, state);
}

/** A leader hands over first, which spares the cluster an election timeout. */
function* terminate(ctx: Context, state: Kubelet): Blocking<Kubelet> {
  if (state.isTerminating) return state;
  const isLeader = (yield* askMember(ctx))?.role === "leader";
  const successor = ctx.connectedNodes().findLast((node) => node < state.settings.voters);
  if (isLeader && successor !== undefined) transferLeadership(ctx, successor);
  ctx.sendAfter(isLeader ? HAND_OVER_US : 0, state.container, SIGTERM);
  return { ...state, isTerminating: true };
}

function* handle(ctx: Context, message: Term, state: Kubelet): Blocking<Kubelet> {
  if (isTagged(message, "timeout") && message[1] === state.timer) return yield* runProbes(ctx, state);
  if (!isTagged(message, POD_SPEC) || message[1] !== ctx.nodeIncarnation) return state;
  const probe = message[2] as Probe | null;
  if (probe === null) return yield* terminate(ctx, state);
  return probe === "none" && !state.isReady
    ? report(ctx, { ...state, probe, isReady: true })
    : { ...state, probe };
}

export const kubeletModule: Module = defineServer<Kubelet>(KUBELET, {
  init(ctx, args: KubeletArgs) {
    const timer = ctx.startTimer(scaledUs(args.settings.probePeriodSeconds), ctx.self, "probe");
    const unknown = { probe: null, isReady: false, isMember: false, isTerminating: false };
    return started(
      report(ctx, { ...args, ...unknown, timer, readinessFailures: 0, livenessFailures: 0, tasksUs: [] }),
    );
  },
  handleCast: (ctx, request, state) =>
    noreply(request === TASK_DONE ? { ...state, tasksUs: [...state.tasksUs, ctx.now()] } : state),
  *handleInfo(ctx: Context, message: Term, state: Kubelet) {
    return noreply(yield* handle(ctx, message, state));
  },
});
