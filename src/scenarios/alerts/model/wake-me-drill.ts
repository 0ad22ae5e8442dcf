/**
 * The drill of `wake-me`: degrades servers at random times, receives the alerts, and scores each rule.
 *
 * Invariants
 * - Degradations depend only on the seed, so every threshold faces the same ones.
 * - The first alert during or just after a degradation is a detection, a repeat is ignored, and any other is a false alarm.
 */

import {
  type Context,
  type EventsOf,
  isTagged,
  type Module,
  type Node,
  type Ref,
  type Term,
} from "#beam/kernel/index.ts";
import { type ChildSpec, cast, defineServer, noreply, serverStateOf, started } from "#beam/otp/index.ts";
import { type Alert, readAlertServers } from "#foundation/alerts/index.ts";
import { type Catalogue, record } from "#foundation/telemetry/index.ts";
import { type Illness, SERVERS } from "./wake-me-shop.ts";

export const DRILL = "drill";

export const DRILL_EVENTS = {
  "drill.cured": {
    description: "an ill server was ended and started afresh before its illness was over by itself",
    importance: 3,
    measurements: ["afterUs"],
    metadata: ["server"],
  },
} as const satisfies Catalogue;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof DRILL_EVENTS> {}
}

export type DrillPlan = {
  /** Each period of this length contains one degradation, at a random time. */
  readonly everyUs: number;
  readonly lastsUs: number;
  /** How long a degradation stays visible in the metrics after it has ended. */
  readonly traceUs: number;
};

export type RuleScore = {
  readonly found: number;
  /** The total time from degradation to alert, over all detected degradations. */
  readonly delayUs: number;
  /** False alarms. */
  readonly falseCalls: number;
};

type Current = {
  readonly server: string;
  readonly fromUs: number;
  /** Monitors the degraded server, because a restart ends the degradation. */
  readonly monitor: Ref;
  readonly foundBy: readonly string[];
};

export type DrillState = DrillPlan & {
  /** Degradations so far, including the current one. */
  readonly begun: number;
  /** The degradation that is active or still visible, and the rules that have detected it. */
  readonly current: Current | null;
  readonly scores: Readonly<Record<string, RuleScore>>;
};

export const NO_SCORE: RuleScore = { found: 0, delayUs: 0, falseCalls: 0 };

const PERCENT = [6, 20] as const;
const EXTRA_US = [300_000, 1_500_000] as const;

const drillModule = defineServer<DrillState>(DRILL, {
  init(ctx, plan: DrillPlan) {
    ctx.sendAfter(1, ctx.self, "next");
    return started({ ...plan, begun: 0, current: null, scores: {} });
  },
  handleInfo(ctx, message, state) {
    if (message === "next") return noreply(planned(ctx, state));
    if (isTagged(message, "begin")) return noreply(begun(ctx, state, message[1] as string));
    if (isTagged(message, "end")) ended(ctx, state, message[1] as number);
    if (isTagged(message, "forget") && state.current?.fromUs === message[1])
      return noreply({ ...state, current: null });
    if (isTagged(message, "DOWN")) cured(ctx, state, message);
    if (isTagged(message, "alert_raised")) return noreply(called(state, message[1] as Alert, ctx.now()));
    return noreply(state);
  },
});

/** The end of each period stays free, so that a degradation has left the metrics before the next begins. */
function planned(ctx: Context, state: DrillState): DrillState {
  const { everyUs, lastsUs, traceUs } = state;
  const latest = Math.max(0, everyUs - lastsUs - traceUs - 1);
  const server = SERVERS[ctx.drawBetween("server", 0, SERVERS.length - 1)] ?? SERVERS[0];
  ctx.sendAfter(ctx.drawBetween("begin", 0, latest), ctx.self, ["begin", server]);
  ctx.sendAfter(everyUs, ctx.self, "next");
  return state;
}

function begun(ctx: Context, state: DrillState, server: string): DrillState {
  const { lastsUs, traceUs } = state;
  const illness: Illness = {
    percent: ctx.drawBetween("percent", ...PERCENT),
    extraUs: ctx.drawBetween("extra", ...EXTRA_US),
  };
  const fromUs = ctx.now();
  cast(ctx, server, ["ill", illness]);
  ctx.sendAfter(lastsUs, ctx.self, ["end", fromUs]);
  ctx.sendAfter(lastsUs + traceUs, ctx.self, ["forget", fromUs]);
  const current = { server, fromUs, monitor: ctx.monitor(server), foundBy: [] };
  return { ...state, begun: state.begun + 1, current };
}

function ended(ctx: Context, { current }: DrillState, fromUs: number): void {
  if (current?.fromUs !== fromUs) return;
  ctx.demonitor(current.monitor, { flush: true });
  cast(ctx, current.server, ["ill", null]);
}

function cured(ctx: Context, { current }: DrillState, [, monitor, , , reason]: readonly Term[]): void {
  if (current === null || monitor !== current.monitor || reason === "noproc") return;
  record(ctx, "drill.cured", { server: current.server, afterUs: ctx.now() - current.fromUs });
}

function called(state: DrillState, { rule }: Alert, nowUs: number): DrillState {
  const { current, scores } = state;
  const { found, delayUs, falseCalls } = scores[rule] ?? NO_SCORE;
  if (current === null)
    return { ...state, scores: { ...scores, [rule]: { found, delayUs, falseCalls: falseCalls + 1 } } };
  if (current.foundBy.includes(rule)) return state;
  const score = { found: found + 1, delayUs: delayUs + nowUs - current.fromUs, falseCalls };
  const next = { ...current, foundBy: [...current.foundBy, rule] };
  return { ...state, current: next, scores: { ...scores, [rule]: score } };
}

export function drillChild(plan: DrillPlan): ChildSpec {
  return {
    id: DRILL,
    start: ["gen_server", "start_link", [DRILL, plan as Term, { name: DRILL, costUs: 0 }]],
  };
}

/** The state of the drill's process; undefined while it is down. */
export function readDrill(nodes: readonly Node[]): DrillState | undefined {
  for (const node of nodes) {
    const pid = node.up ? node.names.get(DRILL) : undefined;
    const process = pid === undefined ? undefined : node.find(pid);
    const server = process === undefined ? undefined : serverStateOf(process);
    if (server?.module === DRILL) return server.state as unknown as DrillState;
  }
  return undefined;
}

export interface DrillSample {
  readonly drill: DrillState | undefined;
  /** The rules that have an open alert. */
  readonly firing: readonly string[];
}

export function sampleDrill(nodes: readonly Node[]): DrillSample {
  const firing = readAlertServers(nodes).flatMap(({ book }) => book.open.map(({ rule }) => rule));
  return { drill: readDrill(nodes), firing };
}

export const DRILL_MODULES: readonly Module[] = [drillModule];
