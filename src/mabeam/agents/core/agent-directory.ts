/**
 * The agent directory of a node: its agents and their status, in a table that any process may read. It is the node's only list
 * of agents.
 *
 * Agents register during their own start, so a restarted agent's new pid is known before any process can look it up. A monitor
 * reports each agent's exit.
 *
 * Invariants
 * - An agent has at most one entry, and at most one live process in it.
 * - Incarnations of an agent only grow, and survive the node: they are on its disk.
 */

import { err, type Result } from "#beam/base/index.ts";
import {
  type Context,
  getDoubleWritten,
  isTagged,
  type Module,
  type Pid,
  putDoubleWritten,
  type Ref,
  type Term,
} from "#beam/kernel/index.ts";
import {
  type CallResult,
  defineServer,
  type InitResult,
  type NoreplyResult,
  noreply,
  reply,
  started,
} from "#beam/otp/index.ts";
import { reportError } from "#foundation/errors/index.ts";
import { writeUnlessRefused } from "#foundation/service/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import { FORGETS_INCARNATION } from "../../variables/index.ts";
import type { AgentSpec } from "./agent-spec.ts";
import { type AgentEvent, type AgentStatus, nextStatus } from "./lifecycle.ts";

/** Name of the module, of the registered process and of its table. */
export const AGENT_DIRECTORY = "agent_directory";

export type AgentEntry = {
  readonly spec: AgentSpec;
  readonly status: AgentStatus;
  readonly pid: Pid | null;
  /** How often it has been started, over the life of its node's disk. */
  readonly incarnation: number;
  /** Starts after a crash, since this directory was started. */
  readonly restarts: number;
  /** Why it last ended; null before. */
  readonly lastReason: Term;
};

/** An agent that was placed anew outranks every earlier copy of itself, however often that was restarted meanwhile. */
const INCARNATIONS_PER_EPOCH = 10_000;

type DirectoryState = {
  /** Monitors on live agents. */
  readonly watched: readonly { readonly ref: Ref; readonly agent: string }[];
};

function init(ctx: Context): InitResult<DirectoryState> {
  ctx.tableNew(AGENT_DIRECTORY);
  return started({ watched: [] });
}

function handleCall(
  ctx: Context,
  request: Term,
  _from: unknown,
  state: DirectoryState,
): CallResult<DirectoryState> {
  const [kind, subject, extra] = request as readonly Term[];
  switch (kind) {
    case "enter": {
      const spec = subject as AgentSpec;
      const ref = ctx.monitor(extra as Pid);
      const incarnation = enter(ctx, spec, extra as Pid);
      if (incarnation === null) {
        ctx.demonitor(ref);
        return reply(null, state);
      }
      const watched = [...state.watched.filter(({ agent }) => agent !== spec.id), { ref, agent: spec.id }];
      return reply(incarnation, { watched });
    }
    default:
      return reply(err("unknown_request"), state);
  }
}

function handleCast(ctx: Context, request: Term, state: DirectoryState): NoreplyResult<DirectoryState> {
  if (isTagged(request, "move")) move(ctx, request[1] as string, request[2] as AgentEvent);
  if (isTagged(request, "running")) {
    const [, agent, pid] = request;
    const entry = lookUpAgent(ctx, agent as string);
    if (entry?.pid === pid && move(ctx, agent as string, "started").ok) {
      const { incarnation, restarts } = entry as AgentEntry;
      record(ctx, "agent.started", { agent, pid, incarnation, restarts });
    }
  }
  return noreply(state);
}

function handleInfo(ctx: Context, message: Term, state: DirectoryState): NoreplyResult<DirectoryState> {
  if (!isTagged(message, "DOWN")) return noreply(state);
  const [, ref, , , reason] = message;
  const ended = state.watched.find((one) => one.ref === ref);
  if (ended === undefined) return noreply(state);
  noteEnd(ctx, ended.agent, reason);
  return noreply({ watched: state.watched.filter((one) => one !== ended) });
}

/** Registers an agent's process, and returns its incarnation. Null if the disk refuses it, for after a crash it would be used again. */
function enter(ctx: Context, spec: AgentSpec, pid: Pid): number | null {
  const key = incarnationKey(spec.id);
  const before = lookUpAgent(ctx, spec.id);
  const last = ctx.hasDefect(FORGETS_INCARNATION)
    ? (before?.incarnation ?? 0)
    : Math.max(Number(getDoubleWritten(ctx, key) ?? 0), (spec.epoch ?? 0) * INCARNATIONS_PER_EPOCH);
  const incarnation = last + 1;
  if (!writeUnlessRefused(ctx, () => putDoubleWritten(ctx, key, incarnation))) return null;
  const restarts = (before?.restarts ?? 0) + (before?.status === "failed" ? 1 : 0);
  const lastReason = before?.lastReason ?? null;
  put(ctx, { spec, status: "starting", pid, incarnation, restarts, lastReason });
  return incarnation;
}

function move(ctx: Context, agent: string, event: AgentEvent): Result<AgentStatus> {
  const entry = lookUpAgent(ctx, agent);
  if (entry === undefined) return err(`there is no agent ${agent} on ${ctx.nodeName}`);
  const status = nextStatus(entry.status, event);
  if (status.ok) put(ctx, { ...entry, status: status.value });
  return status;
}

function noteEnd(ctx: Context, agent: string, reason: Term): void {
  const entry = lookUpAgent(ctx, agent);
  if (entry === undefined) return;
  const isOrderly = reason === "normal" || reason === "shutdown" || isTagged(reason, "shutdown");
  const event = isOrderly ? "ended" : entry.status === "starting" ? "start_failed" : "crashed";
  const status = nextStatus(entry.status, event);
  put(ctx, { ...entry, pid: null, status: status.ok ? status.value : "failed", lastReason: reason });
  const { incarnation } = entry;
  if (event === "start_failed")
    reportError(ctx, "initialization_failed", `${agent} failed to start`, { agent, incarnation, reason });
  if (event === "crashed")
    reportError(ctx, "internal_error", `${agent} crashed`, { agent, incarnation, reason });
  record(ctx, isOrderly ? "agent.stopped" : "agent.failed", { agent, pid: entry.pid, incarnation, reason });
}

function put(ctx: Context, entry: AgentEntry): void {
  ctx.tablePut(AGENT_DIRECTORY, entry.spec.id, entry);
}

function incarnationKey(agent: string): string {
  return `agent_incarnation:${agent}`;
}

/** The entry of an agent of this node. Never waits. */
export function lookUpAgent(ctx: Context, agent: string): AgentEntry | undefined {
  if (!ctx.tableExists(AGENT_DIRECTORY)) return undefined;
  return ctx.tableGet(AGENT_DIRECTORY, agent) as AgentEntry | undefined;
}

/** All agents of this node, in order of their names. */
export function listAgents(ctx: Context): readonly AgentEntry[] {
  if (!ctx.tableExists(AGENT_DIRECTORY)) return [];
  const entries = ctx.tableEntries(AGENT_DIRECTORY).map(([, entry]) => entry as AgentEntry);
  return entries.sort((a, b) => (a.spec.id < b.spec.id ? -1 : 1));
}

/** The module of the directory; list it in a scenario's code. */
export const agentDirectoryModule: Module = defineServer<DirectoryState>(AGENT_DIRECTORY, {
  init,
  handleCall,
  handleCast,
  handleInfo,
});
