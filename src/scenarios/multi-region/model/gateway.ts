/** A node's entry point for the client: it commits writes through Raft, and passes on requests to start and stop agents. */

import { type Context, isTagged, type Module, type Pid, type Term } from "#beam/kernel/index.ts";
import { defineServer, noreply, started } from "#beam/otp/index.ts";
import { CONSENSUS, type StateMachine, submitAsync } from "#foundation/consensus/index.ts";
import { AGENT_MANAGER, LIFECYCLE } from "#mabeam/platform/index.ts";
import { ACKS_BEFORE_COMMIT, DISPATCHER, REGION_GATEWAY } from "./names.ts";
import type { OnDemandSettings } from "./on-demand-role.ts";

/** `[WRITE, id, client]` is answered with `[WRITTEN, id]` once it is committed, and otherwise not at all. */
export const WRITE = "write";
export const WRITTEN = "written";
/** `[SET_RUNNING, agent, isRunning]`. */
export const SET_RUNNING = "set_running";
/** `[UNAVAILABLE, agents]` answers a start that cannot be made, with all the on-demand agents that cannot be started. */
export const UNAVAILABLE = "unavailable";

export const WRITE_TIMEOUT_US = 1_000_000;

/** Counts the committed writes. */
export const writesMachine: StateMachine<Term> = {
  name: "client_writes",
  initial: 0,
  apply: (count) => ({ state: Number(count) + 1, answer: "ok", notices: [] }),
};

function handle(ctx: Context, message: Term, sequence: number, settings: OnDemandSettings): number {
  if (isTagged(message, WRITE)) {
    if (ctx.hasDefect(ACKS_BEFORE_COMMIT)) ctx.send(message[2] as Pid, [WRITTEN, message[1]]);
    const session = `${REGION_GATEWAY}${ctx.self.toString()}`;
    submitAsync(ctx, {
      session,
      sequence,
      command: [writesMachine.name],
      tag: message,
      timeoutUs: WRITE_TIMEOUT_US,
    });
    return sequence + 1;
  }
  if (isTagged(message, CONSENSUS) && isTagged(message[2], WRITE) && isTagged(message[3], "ok"))
    ctx.send(message[2][2] as Pid, [WRITTEN, message[2][1]]);
  if (isTagged(message, SET_RUNNING)) setRunning(ctx, String(message[1]), message[2] === true, settings);
  return sequence;
}

/** An agent that the user has suspended or retired is left alone, and one that should run but is silent cannot be helped. */
function setRunning(ctx: Context, agent: string, isRunning: boolean, settings: OnDemandSettings): void {
  if (!ctx.tableExists(AGENT_MANAGER)) return;
  if (ctx.tableGet(AGENT_MANAGER, agent) === (isRunning ? "stopped" : "running")) {
    ctx.send({ name: AGENT_MANAGER, node: ctx.node }, [
      LIFECYCLE,
      { verb: isRunning ? "start" : "stop", agent },
    ]);
    return;
  }
  const unavailable = settings.agents.filter((one) => ctx.tableGet(AGENT_MANAGER, one) !== "stopped");
  if (isRunning && unavailable.length < settings.agents.length)
    ctx.send({ name: DISPATCHER, node: settings.clientNode }, [UNAVAILABLE, unavailable]);
}

export function gatewayModule(settings: OnDemandSettings): Module {
  return defineServer<number>(REGION_GATEWAY, {
    init: () => started(1),
    handleInfo: (ctx, message, sequence) => noreply(handle(ctx, message, sequence, settings)),
  });
}
