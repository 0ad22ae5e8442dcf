/**
 * A node's server for CRDT counters and registers. Reads and writes are local, even during a partition. Every `gossipUs` it
 * exchanges its full state with one other node.
 *
 * Local changes are on disk, under the actor's id, before they are gossiped, so a restart continues the count. A node with an
 * empty disk is a new actor.
 *
 * Invariant: handlers never block.
 */

import { type Context, isDamaged, isTagged, type Module, Raise, type Term } from "#beam/kernel/index.ts";
import {
  type CallResult,
  type ChildSpec,
  cast,
  defineServer,
  type From,
  type InitResult,
  type NoreplyResult,
  namedServer,
  noreply,
  reply,
  started,
} from "#beam/otp/index.ts";
import { record } from "../telemetry/index.ts";
import { GROWING_COUNTER } from "./counters.ts";
import { type Item, isKind, kindNamed, mergeItems } from "./kinds.ts";
import { countOf, NO_CLOCK, type VectorClock } from "./vector-clock.ts";

/** Name of the module, and the name every data server is registered under on its node. */
export const SHARED_DATA = "shared_data";

/** Disk key of the node's actor id and of its state at its last local change. */
const DISK_KEY = "shared_data/own";

/** `nodes`: indexes of all nodes that share the data, including this one. */
export type SharedDataConfig = {
  readonly nodes: readonly number[];
  readonly gossipUs: number;
  /** A change that the disk refuses is answered with an error. Otherwise the server crashes. */
  readonly survivesDiskErrors?: true;
};

export type SharedDataState = {
  readonly config: SharedDataConfig;
  readonly actor: string;
  /** Ascending by name. */
  readonly items: readonly Item[];
};

function init(ctx: Context, config: SharedDataConfig): InitResult<SharedDataState> {
  const stored = ctx.diskGet(DISK_KEY);
  const isKnown = stored !== undefined && !isDamaged(stored);
  const fresh = [`${ctx.nodeName}.${ctx.nodeIncarnation}.${ctx.self.serial}`, []];
  const [actor, items] = (isKnown ? stored : fresh) as readonly [string, readonly Item[]];
  if (isKnown) record(ctx, "shared_data.recovered", { items: items.length, actor });
  else persist(ctx, config, [actor, []]);
  ctx.startTimer(config.gossipUs, ctx.self, "gossip");
  return started({ config, actor, items: ctx.hasDefect("counter_forgets_on_restart") ? [] : items });
}

function persist(ctx: Context, { survivesDiskErrors }: SharedDataConfig, stored: Term): boolean {
  try {
    ctx.diskPut(DISK_KEY, stored);
    return true;
  } catch (raised) {
    if (raised instanceof Raise && survivesDiskErrors) return false;
    throw raised;
  }
}

function handleCall(
  ctx: Context,
  request: Term,
  _from: From,
  state: SharedDataState,
): CallResult<SharedDataState> {
  const [verb, name, kind, operation] = request as readonly [string, string, Term, readonly Term[]];
  const known = state.items.find((item) => item.name === name);
  if (verb === "read")
    return reply(
      known === undefined ? ["error", "not_found"] : ["ok", kindNamed(known.kind).valueOf(known.state)],
      state,
    );
  if (verb === "read_own") {
    const counts = known?.kind === "counter" ? (known.state as VectorClock) : NO_CLOCK;
    const { actor } = state;
    return reply(
      ["ok", { actor, own: countOf(counts, actor), total: GROWING_COUNTER.valueOf(counts) }],
      state,
    );
  }
  if (!isKind(kind)) return reply(["error", ["bad_operation", "a known kind of data"]], state);
  if (known !== undefined && known.kind !== kind) return reply(["error", ["other_kind", known.kind]], state);
  const type = kindNamed(kind);
  const changed = type.apply(known?.state ?? type.initial, state.actor, operation);
  if (!changed.ok) return reply(["error", ["bad_operation", changed.error]], state);
  const items = mergeItems([{ name, kind, state: changed.value }], state.items);
  if (!persist(ctx, state.config, [state.actor, items as unknown as Term]))
    return reply(["error", "storage_failed"], state);
  return reply(["ok", type.valueOf(changed.value)], { ...state, items });
}

function handleInfo(ctx: Context, message: Term, state: SharedDataState): NoreplyResult<SharedDataState> {
  if (!isTagged(message, "timeout")) return noreply(state);
  const { nodes, gossipUs } = state.config;
  ctx.startTimer(gossipUs, ctx.self, "gossip");
  const others = nodes.filter((node) => node !== ctx.node);
  if (others.length > 0) tell(ctx, others[ctx.draw("gossip") % others.length] as number, state, "ask");
  return noreply(state);
}

function tell(ctx: Context, to: number, { items }: SharedDataState, kind: "ask" | "answer"): void {
  cast(ctx, { name: SHARED_DATA, node: to }, ["heard", ctx.node, kind, items as unknown as Term]);
}

function handleCast(ctx: Context, request: Term, state: SharedDataState): NoreplyResult<SharedDataState> {
  if (!isTagged(request, "heard")) return noreply(state);
  const [, from, kind, heard] = request as unknown as readonly [string, number, string, readonly Item[]];
  const next = { ...state, items: mergedItems(ctx, state.items, heard) };
  if (kind === "ask") tell(ctx, from, next, "answer");
  return noreply(next);
}

function mergedItems(ctx: Context, items: readonly Item[], heard: readonly Item[]): readonly Item[] {
  if (ctx.hasDefect("counter_takes_last_heard"))
    return mergeItems(items, heard, (_kind, _own, theirs) => theirs);
  if (!ctx.hasDefect("counter_merges_by_adding")) return mergeItems(items, heard);
  return mergeItems(items, heard, (kind, a, b) => {
    if (kind !== "counter") return kindNamed(kind).merge(a, b);
    const counts = b as readonly (readonly [string, number])[];
    return counts.reduce((sum, [actor, by]) => {
      const added = kindNamed(kind).apply(sum, actor, ["add", by]);
      return added.ok ? added.value : sum;
    }, a);
  });
}

export const sharedDataModule: Module = defineServer<SharedDataState>(SHARED_DATA, {
  init,
  handleCall,
  handleCast,
  handleInfo,
});

/** The data server of a node, to be put under its root supervisor. */
export function sharedDataChild(config: SharedDataConfig): ChildSpec {
  return namedServer(SHARED_DATA, config);
}
