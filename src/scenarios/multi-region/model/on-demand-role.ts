/** An on-demand agent: it warms up after every start, trains only for a request, and reports how long it has run. */

import { type Context, isTagged, type Pid, type Ref } from "#beam/kernel/index.ts";
import { type AgentRole, type AgentState, computeThen, roleState } from "#mabeam/platform/index.ts";
import { DISPATCHER } from "./names.ts";

/** `[USAGE, Usage]` to the dispatcher, which may answer `[INVOKE, request]`. */
export const USAGE = "usage";
export const INVOKE = "invoke";
const WARM = "warm";

/** Up to this much running time before a stop goes unbilled. */
const REPORT_EVERY_US = 200_000;

export interface OnDemandSettings {
  readonly agents: readonly string[];
  readonly coldStartUs: number;
  readonly idleTimeoutUs: number;
  /** 0: requests come only from the user. */
  readonly burstEveryUs: number;
  readonly clientNode: number;
}

/** Cumulative, so that a lost or repeated report does no harm. */
export type Usage = {
  readonly agent: string;
  readonly pid: Pid;
  readonly ranUs: number;
  readonly isWarm: boolean;
  readonly request: number | null;
  readonly finished: number | null;
  /** A suspended agent goes on reporting, but does not train. */
  readonly isSuspended?: true;
};

export type OnDemand = Pick<Usage, "isWarm" | "request" | "finished"> & {
  readonly startedUs: number;
  readonly timer: Ref;
};

const STATE = roleState<OnDemand>("onDemand");

/** Undefined for an agent that is always on. */
export const onDemandOf: (agent: AgentState) => OnDemand | undefined = STATE.live;

export function onDemandRole({ agents, coldStartUs, clientNode }: OnDemandSettings): AgentRole {
  const arm = (ctx: Context): Ref => ctx.startTimer(REPORT_EVERY_US, ctx.self, USAGE);
  const report = (ctx: Context, agent: AgentState, role: OnDemand): AgentState => {
    const { isWarm, request, finished } = role;
    const ranUs = ctx.now() - role.startedUs;
    const usage: Usage = { agent: agent.spec.id, pid: ctx.self, ranUs, isWarm, request, finished };
    ctx.send({ name: DISPATCHER, node: clientNode }, [
      USAGE,
      agent.isSuspended ? { ...usage, isSuspended: true } : usage,
    ]);
    return STATE.withLive(agent, role);
  };
  return {
    onStart(ctx, agent) {
      if (!agents.includes(agent.spec.id)) return agent;
      const role = { isWarm: false, request: null, finished: null, startedUs: ctx.now(), timer: arm(ctx) };
      const flops = (coldStartUs * agent.spec.config.flopsPerSecond) / 1_000_000;
      return computeThen(ctx, report(ctx, agent, role), flops, WARM);
    },
    onMessage(ctx, message, agent) {
      const role = onDemandOf(agent);
      if (role === undefined) return undefined;
      if (message === WARM) return report(ctx, agent, { ...role, isWarm: true });
      if (isTagged(message, "timeout") && message[1] === role.timer)
        return report(ctx, agent, { ...role, timer: arm(ctx) });
      if (!isTagged(message, INVOKE)) return undefined;
      const isNew = role.request === null && message[1] !== role.finished;
      return isNew ? STATE.withLive(agent, { ...role, request: Number(message[1]) }) : agent;
    },
    mayTrain: (_ctx, agent) => onDemandOf(agent)?.request !== null,
    afterTask(ctx, agent) {
      const role = onDemandOf(agent);
      return role === undefined
        ? agent
        : report(ctx, agent, { ...role, request: null, finished: role.request });
    },
  };
}
