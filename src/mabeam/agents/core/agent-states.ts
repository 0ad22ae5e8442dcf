/**
 * The store of agents' learned state, separate from their processes. State is saved after every task and when an agent stops, and
 * restored when it restarts. It is checkpointed to the node's disk, so that a node crash loses little.
 *
 * The store is a fenced resource: it refuses a save by an earlier incarnation, or one made with an older version of a variable
 * than a previous save.
 *
 * Invariant: the incarnation and tokens of an agent's saved state never decrease. A save is accepted only
 * once its tokens are durable (`raiseFence`).
 */

import {
  type Context,
  getDoubleWritten,
  isDamaged,
  isTagged,
  type Module,
  type Term,
} from "#beam/kernel/index.ts";
import {
  type CallResult,
  cast,
  defineServer,
  type InitResult,
  type NoreplyResult,
  noreply,
  reply,
  started,
} from "#beam/otp/index.ts";
import { reportError } from "#foundation/errors/index.ts";
import { tryPersist, writeUnlessRefused } from "#foundation/service/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import type { BatchCursor, PackedModel } from "#ml/learning/index.ts";
import type { AppliedValue } from "../../coordination/index.ts";
import type { Plain } from "./plain.ts";

/** Name of the module, of the registered process and of its table. */
export const AGENT_STATES = "agent_states";

/** Everything an agent needs to go on where it was. */
export type SavedAgent = {
  readonly agent: string;
  readonly incarnation: number;
  readonly model: Plain<PackedModel>;
  readonly cursor: Plain<BatchCursor>;
  /** Number of training steps and tasks that the model has had. */
  readonly steps: number;
  readonly tasks: number;
  readonly lastLoss: number | null;
  readonly lastAccuracy: number | null;
  readonly applied: { readonly [variable: string]: AppliedValue };
};

/** What a starting agent gets: its last state and where it was found. */
export type Restored = { readonly saved: SavedAgent; readonly from: "memory" | "disk" };

/** One in this many saves of an agent goes to disk, so a node crash loses at most this many tasks. */
const CHECKPOINT_EVERY = 5;

type StoreState = {
  readonly saves: { readonly [agent: string]: number };
  /** Each agent's newest save, while its tokens wait for the disk. A restarted agent goes on from it. */
  readonly waiting?: { readonly [agent: string]: SavedAgent };
};

function init(ctx: Context): InitResult<StoreState> {
  ctx.tableNew(AGENT_STATES);
  return started({ saves: {} });
}

/** Requests the held-out accuracy of each of the node's agents that has measured it. */
export const ACCURACIES = "accuracies";

function handleCall(ctx: Context, request: Term, _from: unknown, state: StoreState): CallResult<StoreState> {
  if (request === ACCURACIES) {
    const agents = ctx.tableEntries(AGENT_STATES).map(([, saved]) => saved as SavedAgent);
    return reply(
      agents.flatMap(({ lastAccuracy }) => lastAccuracy ?? []),
      state,
    );
  }
  if (!isTagged(request, "load")) return reply(undefined, state);
  const agent = request[1] as string;
  const inMemory = newestSave(ctx, state, agent);
  if (inMemory !== undefined) return reply({ saved: inMemory, from: "memory" }, state);
  const onDisk = savedOnDisk(ctx, agent);
  return reply(onDisk === undefined ? undefined : { saved: onDisk, from: "disk" }, state);
}

function handleCast(ctx: Context, request: Term, state: StoreState): NoreplyResult<StoreState> {
  if (!isTagged(request, "save")) return noreply(state);
  const saved = request[1] as SavedAgent;
  const { agent } = saved;
  const status = admit(ctx, saved, newestSave(ctx, state, agent));
  if (status === "stale") {
    record(ctx, "agent.save_refused", { agent, incarnation: saved.incarnation });
    return noreply(state);
  }
  const { [agent]: _replaced, ...others } = state.waiting ?? {};
  const waiting = status === "unsynced" ? { ...others, [agent]: saved } : others;
  if (status === "durable") ctx.tablePut(AGENT_STATES, agent, saved);
  const saves = (state.saves[agent] ?? 0) + 1;
  if (saves % CHECKPOINT_EVERY === 1 || request[2] === true)
    writeUnlessRefused(ctx, () => ctx.diskPut(savedAgentKey(agent), saved));
  return noreply({
    saves: { ...state.saves, [agent]: saves },
    ...(Object.keys(waiting).length > 0 && { waiting }),
  });
}

function newestSave(ctx: Context, { waiting }: StoreState, agent: string): SavedAgent | undefined {
  return waiting?.[agent] ?? (ctx.tableGet(AGENT_STATES, agent) as SavedAgent | undefined);
}

function admit(
  ctx: Context,
  saved: SavedAgent,
  before: SavedAgent | undefined,
): ReturnType<typeof raiseFence> {
  if (before !== undefined && isOutOfDate(saved, before)) return "stale";
  return raiseFence(ctx, saved.agent, saved.applied);
}

function isOutOfDate(saved: SavedAgent, before: SavedAgent): boolean {
  if (saved.incarnation < before.incarnation) return true;
  return Object.entries(before.applied).some(
    ([variable, { token }]) => (saved.applied[variable]?.token ?? 0) < token,
  );
}

/** The last checkpoint; undefined when there is none, or a crash has damaged it: then the agent learns anew. */
function savedOnDisk(ctx: Context, agent: string): SavedAgent | undefined {
  const saved = ctx.diskGet(savedAgentKey(agent));
  if (isDamaged(saved))
    reportError(ctx, "deserialization_failed", `The checkpoint of ${agent} on disk is damaged`, { agent });
  return isDamaged(saved) ? undefined : (saved as SavedAgent | undefined);
}

/** The key of an agent's checkpoint on its node's disk. */
export function savedAgentKey(agent: string): string {
  return `agent_state:${agent}`;
}

/** Saves an agent's state; `isDurable` writes it to disk at once, whatever the pace of checkpoints. */
export function saveAgent(ctx: Context, saved: SavedAgent, isDurable = false): void {
  cast(ctx, AGENT_STATES, ["save", saved, isDurable]);
}

/** The module of the store; list it in a scenario's code. */
export const agentStatesModule: Module = defineServer<StoreState>(AGENT_STATES, {
  init,
  handleCall,
  handleCast,
});

// The highest fencing tokens that a store has seen of an agent, in a double-written record of their own. A crash can damage
// or undo the agent's checkpoint, but not this record once it is synced.

type Tokens = { readonly [variable: string]: number };

/** Raises the agent's record to these tokens. `stale`: it has a higher one. `unsynced`: a crash could still lose them. */
function raiseFence(
  ctx: Context,
  agent: string,
  applied: { readonly [variable: string]: AppliedValue },
): "stale" | "unsynced" | "durable" {
  const key = `agent_fence:${agent}`;
  const known = (getDoubleWritten(ctx, key) ?? {}) as Tokens;
  if (Object.entries(known).some(([variable, token]) => (applied[variable]?.token ?? 0) < token))
    return "stale";
  const tokens = Object.entries(applied).map(([variable, { token }]) => [variable, token] as const);
  const isRaised = tokens.some(([variable, token]) => token !== known[variable]);
  if (isRaised && !tryPersist(ctx, key, Object.fromEntries(tokens))) return "unsynced";
  return ctx.diskIsSynced(key) ? "durable" : "unsynced";
}
