/**
 * The service of `on-call`: a front end on n1 calls a server on each other node, and a probe checks each node itself. Both use
 * the same client and server code with different work.
 *
 * Invariant: a client knows only its replies. No state here reveals the fault.
 */

import { SECOND_US } from "#beam/base/index.ts";
import type { Context, Module, Node, Term } from "#beam/kernel/index.ts";
import { isTagged } from "#beam/kernel/index.ts";
import { sampleDurationUs } from "#beam/numeric/index.ts";
import { type ChildSpec, defineServer, noreply, serverStateOf, started } from "#beam/otp/index.ts";
import { ring } from "#foundation/alerts/index.ts";
import { feedEvent, type MetricDefinition } from "#foundation/telemetry/index.ts";

/** The server nodes, in index order. n1 runs the front end ("desk"). */
export const SERVER_NODES = ["n2", "n3", "n4", "n5"] as const;
export const SERVER = "server";
export const DESK = "desk";
export const PROBE = "probe";
const ECHO = "echo";

const MS_US = 1_000;
/** How long the record of a request is kept. */
const KEPT_US = 20 * SECOND_US;
/** How long a server works on a call. */
const WORK_US = [8 * MS_US, 16 * MS_US] as const;
export const CALL_TIMEOUT_US = SECOND_US;
const PROBE_TIMEOUT_US = SECOND_US / 2;

const ANSWERED = "desk.answered";

export const CALL_METRIC: MetricDefinition = {
  id: "desk.call_ms",
  title: "Time to an answer",
  hint: "As the desk sees it. A call without an answer is given up, and counts as long as it was waited for.",
  kind: "histogram",
  unit: "ms",
  event: ANSWERED,
  value: "tookUs",
  divideBy: MS_US,
  labels: ["server"],
};

/** The outcome of one request; `tookUs` is null if it timed out. */
export type Asked = { readonly sentUs: number; readonly tookUs: number | null };

type AskerPlan = {
  readonly name: string;
  /** The name of the process to call on each node. */
  readonly whom: string;
  readonly perSecond: number;
  readonly timeoutUs: number;
};

type Open = { readonly id: number; readonly node: number; readonly sentUs: number };

type AskerState = AskerPlan & {
  readonly count: number;
  readonly open: readonly Open[];
  /** For each node from n2 on, its recently completed requests, oldest first. */
  readonly settled: readonly (readonly Asked[])[];
};

const asker = defineServer<AskerState>("on_call_asker", {
  init(ctx, plan: AskerPlan) {
    ctx.sendAfter(1, ctx.self, "ask");
    return started({ ...plan, count: 0, open: [], settled: SERVER_NODES.map(() => []) });
  },
  handleCast: (ctx, message: Term, state) => noreply(settle(ctx, state, Number(message), true)),
  handleInfo(ctx, message, state) {
    if (message === "ask") return noreply(ask(ctx, state));
    if (isTagged(message, "give_up")) return noreply(settle(ctx, state, Number(message[1]), false));
    return noreply(state);
  },
});

/** Sends a request to a random node. Requests are a Poisson process. */
function ask(ctx: Context, state: AskerState): AskerState {
  const { name, whom, perSecond, timeoutUs, count: id } = state;
  const node = ctx.drawBetween("whom", 1, SERVER_NODES.length);
  ctx.cast({ name: whom, node }, [name, id]);
  // The server's name is included only so that it shows up in the causal trace of an alert.
  ctx.sendAfter(timeoutUs, ctx.self, ["give_up", id, SERVER_NODES[node - 1]]);
  const gap = { kind: "exponential", mean: SECOND_US / perSecond } as const;
  ctx.sendAfter(sampleDurationUs(gap, { nextUint32: () => ctx.draw("gap") }), ctx.self, "ask");
  return { ...state, count: id + 1, open: [...state.open, { id, node, sentUs: ctx.now() }] };
}

/** A reply that arrives after its request timed out is ignored. */
function settle(ctx: Context, state: AskerState, id: number, isAnswered: boolean): AskerState {
  const question = state.open.find((one) => one.id === id);
  if (question === undefined) return state;
  const { node, sentUs } = question;
  const tookUs = ctx.now() - sentUs;
  if (state.name === DESK) {
    feedEvent(ctx, ANSWERED, { server: SERVER_NODES[node - 1] as string, tookUs });
    ring(ctx, CALL_METRIC.id, tookUs / MS_US);
  }
  const asked: Asked = { sentUs, tookUs: isAnswered ? tookUs : null };
  const settled = state.settled.map((list, i) =>
    i === node - 1 ? [...list.filter((one) => one.sentUs > ctx.now() - KEPT_US), asked] : list,
  );
  return { ...state, open: state.open.filter((one) => one !== question), settled };
}

/** An injected message takes as long to handle as a call. */
const answerer = defineServer<boolean>("on_call_answerer", {
  init: (_ctx, isWorking: boolean) => started(isWorking),
  handleCast(ctx, message: Term, isWorking) {
    const [asked, id] = message as readonly [string, number];
    if (isWorking) ctx.spend(ctx.drawBetween("work", ...WORK_US));
    ctx.cast({ name: asked, node: 0 }, id);
    return noreply(isWorking);
  },
  handleInfo(ctx, _message, isWorking) {
    if (isWorking) ctx.spend(ctx.drawBetween("work", ...WORK_US));
    return noreply(isWorking);
  },
});

function child(module: string, name: string, argument: Term): ChildSpec {
  return { id: name, start: ["gen_server", "start_link", [module, argument, { name, costUs: 0 }]] };
}

export function deskChildren(callsPerSecond: number): readonly ChildSpec[] {
  const desk: AskerPlan = { name: DESK, whom: SERVER, perSecond: callsPerSecond, timeoutUs: CALL_TIMEOUT_US };
  const probe: AskerPlan = { name: PROBE, whom: ECHO, perSecond: 40, timeoutUs: PROBE_TIMEOUT_US };
  return [child("on_call_asker", DESK, desk), child("on_call_asker", PROBE, probe)];
}

export const SERVER_CHILDREN: readonly ChildSpec[] = [
  child("on_call_answerer", SERVER, true),
  child("on_call_answerer", ECHO, false),
];

/** The requests that the front end or the probe has recorded for a server; empty while n1 is down. */
export function readAsked(nodes: readonly Node[], who: string, server: string): readonly Asked[] {
  const [first] = nodes;
  const pid = first?.up === true ? first.names.get(who) : undefined;
  const process = pid === undefined ? undefined : first?.find(pid);
  const state = process === undefined ? undefined : serverStateOf(process)?.state;
  const { settled } = (state ?? { settled: [] }) as Pick<AskerState, "settled">;
  return settled[SERVER_NODES.indexOf(server as never)] ?? [];
}

export const ON_CALL_MODULES: readonly Module[] = [asker, answerer];
