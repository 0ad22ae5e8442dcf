/**
 * The flag server of a node: takes changes from an operator, keeps them on disk and exchanges them with its peers.
 *
 * The changes form a last-writer-wins map, ordered by the operator's stamp, so nodes converge in any order of delivery.
 */

import {
  type Context,
  getDoubleWritten,
  isTagged,
  type Module,
  type Node,
  sendFromOutside,
  type Term,
} from "#beam/kernel/index.ts";
import { type ChildSpec, defineServer, namedServer, noreply, started } from "#beam/otp/index.ts";
import { tryPersist } from "../service/index.ts";
import { FEATURE_FLAGS, type FlagValue, type FlagValues, writeFlags } from "./flag-table.ts";

type Change = readonly [value: FlagValue, atUs: number, inputSeq: number];
type Changes = Readonly<Record<string, Change>>;

/** The changes are in the table too, which outlives the server even when the disk takes no writes. */
const CHANGES = "$changes";
/** Repairs an exchange that a lossy link dropped. */
const GOSSIP_EVERY_US = 2_000_000;

/** To be called in the `init` of the node's root supervisor, so that no process ever runs without its flags. */
export function installFlags(ctx: Context, initial: FlagValues): void {
  ctx.tableNew(FEATURE_FLAGS, { access: "public" });
  writeFlags(ctx, initial);
  const changes = (getDoubleWritten(ctx, FEATURE_FLAGS) ?? {}) as Changes;
  ctx.tablePut(FEATURE_FLAGS, CHANGES, changes);
  writeFlags(ctx, valuesOf(changes));
}

export function flagServerChild(): ChildSpec {
  const name = FEATURE_FLAGS;
  return namedServer(name);
}

export function takesFlags(node: Node): boolean {
  return node.up && !node.paused && node.names.has(FEATURE_FLAGS);
}

/**
 * The operator's side: gives the values to every running node. The others get them from their peers. A node that was down
 * therefore runs with its old flags for one round trip after it starts.
 */
export function deployFlags(
  nodes: readonly Node[],
  values: FlagValues,
  atUs: number,
  inputSeq: number,
): void {
  const changes = Object.fromEntries(
    Object.entries(values).map(([id, value]) => [id, [value, atUs, inputSeq]]),
  );
  for (const node of nodes.filter(takesFlags))
    sendFromOutside(node, FEATURE_FLAGS, ["merge", changes], inputSeq);
}

function valuesOf(changes: Changes): FlagValues {
  return Object.fromEntries(Object.entries(changes).map(([id, [value]]) => [id, value]));
}

function known(ctx: Context): Changes {
  return ctx.tableGet(FEATURE_FLAGS, CHANGES) as Changes;
}

function isLater([, atUs, inputSeq]: Change, other: Change | undefined): boolean {
  return other === undefined || atUs > other[1] || (atUs === other[1] && inputSeq > other[2]);
}

function merge(ctx: Context, offered: Changes): void {
  const before = known(ctx);
  const news = Object.fromEntries(
    Object.entries(offered).filter(([id, change]) => isLater(change, before[id])),
  );
  if (Object.keys(news).length === 0) return;
  const changes = { ...before, ...news };
  ctx.tablePut(FEATURE_FLAGS, CHANGES, changes);
  tryPersist(ctx, FEATURE_FLAGS, changes);
  writeFlags(ctx, valuesOf(news));
}

function offer(ctx: Context, nodes: readonly number[]): void {
  const changes = known(ctx);
  if (Object.keys(changes).length === 0) return;
  for (const node of nodes) ctx.send({ name: FEATURE_FLAGS, node }, ["merge", changes]);
}

function handle(ctx: Context, message: Term): void {
  if (message === "gossip") {
    ctx.sendAfter(GOSSIP_EVERY_US, ctx.self, "gossip");
    offer(ctx, ctx.connectedNodes());
  }
  if (isTagged(message, "nodeup")) offer(ctx, ctx.connectedNodes());
  if (isTagged(message, "hello")) offer(ctx, [message[1] as number]);
  if (isTagged(message, "merge")) merge(ctx, (message[1] ?? {}) as Changes);
}

export const flagServerModule: Module = defineServer<null>(FEATURE_FLAGS, {
  init(ctx) {
    ctx.monitorNodes(true);
    ctx.sendAfter(GOSSIP_EVERY_US, ctx.self, "gossip");
    for (const node of ctx.connectedNodes()) ctx.send({ name: FEATURE_FLAGS, node }, ["hello", ctx.node]);
    return started(null);
  },
  handleInfo(ctx, message, state) {
    handle(ctx, message);
    return noreply(state);
  },
});
