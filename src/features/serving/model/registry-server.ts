/**
 * A node's access to the model registry: it keeps a copy in a table, and submits the commands of agents and users.
 *
 * Invariant: a command keeps its sequence number when it is resubmitted, so it takes effect once.
 */

import { type Context, isTagged, type Module, type Ref, type Term } from "../../../engine/kernel/index.ts";
import { defineServer, noreply, started } from "../../../engine/otp/index.ts";
import {
  CONSENSUS,
  SESSION_WINDOW,
  submitAsync,
  subscribe,
} from "../../../platform/foundation/consensus/index.ts";
import type { ModelShape } from "../../../platform/mabeam/learning/index.ts";
import { flawedCopy } from "./flaws.ts";
import { type Flaw, MODEL_REGISTRY } from "./names.ts";
import type { Command, Registry, RegistryEvent } from "./registry.ts";

export const REGISTRY_ROW = "registry";
const TICK_US = 1_000_000;
const GIVE_UP_US = 10_000_000;

type Pending = { readonly sequence: number; readonly command: Command; readonly sinceUs: number };

export type RegistryServer = {
  readonly timer: Ref | null;
  readonly consensus: Ref | null;
  readonly isLeader: boolean;
  /** Log index of the copy: a restarted consensus server may replay older entries. */
  readonly index: number;
  readonly sequence: number;
  readonly pending: readonly Pending[];
  /** Why the user's last command was refused, if it was. */
  readonly refusal: string | null;
};

/** This node's copy; undefined until it has one. */
export function localRegistry(ctx: Context): Registry | undefined {
  return ctx.tableExists(MODEL_REGISTRY)
    ? (ctx.tableGet(MODEL_REGISTRY, REGISTRY_ROW) as Registry)
    : undefined;
}

/** Each process has a Raft session of its own. The answer is tagged with the sequence. */
export function submitCommand(ctx: Context, sequence: number, command: Command): void {
  const session = `${MODEL_REGISTRY}${ctx.self.toString()}`;
  submitAsync(ctx, {
    session,
    sequence,
    command: [MODEL_REGISTRY, command],
    tag: sequence,
    timeoutUs: TICK_US,
  });
}

export function createRegistryServer(shape: ModelShape): Module {
  return defineServer<RegistryServer>(MODEL_REGISTRY, {
    init(ctx) {
      ctx.tableNew(MODEL_REGISTRY);
      const unconnected = { timer: null, consensus: null, isLeader: false, index: 0 };
      return started(tick(ctx, { ...unconnected, sequence: 0, pending: [], refusal: null }));
    },
    handleInfo(ctx, message, state) {
      if (isTagged(message, CONSENSUS)) return noreply(onConsensus(ctx, state, message));
      if (isTagged(message, "timeout") && message[1] === state.timer) return noreply(tick(ctx, state));
      if (isTagged(message, "DOWN") && message[1] === state.consensus)
        return noreply({ ...state, consensus: null, isLeader: false });
      if (isTagged(message, "command")) return noreply(enqueue(ctx, state, message[1] as Command));
      if (!isTagged(message, "deploy_flawed")) return noreply(state);
      const stable = localRegistry(ctx)?.stable;
      if (stable == null)
        return noreply(refuse(ctx, state, "no version is live yet, so there is none to copy"));
      return noreply(enqueue(ctx, state, ["deploy", flawedCopy(stable, message[1] as Flaw, shape)]));
    },
  });
}

function enqueue(ctx: Context, state: RegistryServer, command: Command): RegistryServer {
  const isAgents = command[0] === "publish";
  // An agent tries again after its next task, with a newer model.
  if (isAgents && state.pending.length > 0) return state;
  const sequence = state.sequence + 1;
  if (sequence >= (state.pending[0]?.sequence ?? sequence) + SESSION_WINDOW)
    return refuse(ctx, state, `${SESSION_WINDOW} commands are already waiting for the Raft log`);
  submitCommand(ctx, sequence, command);
  const pending = [...state.pending, { sequence, command, sinceUs: ctx.now() }];
  return { ...state, sequence, pending, refusal: isAgents ? state.refusal : null };
}

function tick(ctx: Context, before: RegistryServer): RegistryServer {
  let state: RegistryServer = { ...before, timer: ctx.startTimer(TICK_US, ctx.self, "tick") };
  if (state.consensus === null) {
    subscribe(ctx, [MODEL_REGISTRY]);
    state = { ...state, consensus: ctx.monitor(CONSENSUS) };
  }
  for (const one of before.pending) {
    if (ctx.now() - one.sinceUs < GIVE_UP_US) submitCommand(ctx, one.sequence, one.command);
    else
      state = conclude(ctx, state, one, ["refused", "no answer from the Raft log; the outcome is unknown"]);
  }
  return state;
}

function onConsensus(
  ctx: Context,
  state: RegistryServer,
  [, kind, first, second]: readonly Term[],
): RegistryServer {
  switch (kind) {
    case "state":
      return keep(ctx, state, first as number, (second as Record<string, Term>)[MODEL_REGISTRY]);
    case "leader":
      return { ...state, isLeader: first === true };
    case "notice": {
      const [, registry, events] = second as readonly [string, Registry, readonly RegistryEvent[]];
      if (state.isLeader && (first as number) > state.index)
        for (const [name, data] of events) ctx.emit(name, data);
      return keep(ctx, state, first as number, registry);
    }
    case "answer": {
      const one = state.pending.find(({ sequence }) => sequence === first);
      return one !== undefined && isTagged(second, "ok") ? conclude(ctx, state, one, second[1]) : state;
    }
    default:
      return state;
  }
}

function keep(ctx: Context, state: RegistryServer, index: number, registry: Term): RegistryServer {
  if (index < state.index) return state;
  ctx.tablePut(MODEL_REGISTRY, REGISTRY_ROW, registry);
  return { ...state, index };
}

function conclude(ctx: Context, before: RegistryServer, one: Pending, answer: Term): RegistryServer {
  const state = { ...before, pending: before.pending.filter((other) => other !== one) };
  return isTagged(answer, "refused") && one.command[0] !== "publish"
    ? refuse(ctx, state, String(answer[1]))
    : state;
}

function refuse(ctx: Context, state: RegistryServer, reason: string): RegistryServer {
  ctx.emit("serving.refused", { reason });
  return { ...state, refusal: reason };
}
