/**
 * Test clients of the variables: processes that read, propose and roll back, one operation at a time, and record each request and
 * outcome for observers. Versions in a history start at 0, as in the model.
 *
 * Invariants
 * - All random choices come from the node's own streams.
 * - A proposal ends when this node knows its outcome. One that is abandoned is recorded as unknown.
 * - An operation that was refused or not decided changes nothing, and is recorded as failed.
 */

import {
  type Blocking,
  type Context,
  emit,
  isTagged,
  type Module,
  receiveWithin,
  type Term,
} from "#beam/kernel/index.ts";
import { type ChildSpec, defineServer, type NoreplyResult, noreply, started } from "#beam/otp/index.ts";
import type { Invoked, Json, Returned } from "#beam/world/client-events.ts";
import { changeOf, findProposal, type Proposal, variableOf } from "../variables/index.ts";
import { localView, propose, rollBack } from "./client.ts";
import { read } from "./reads.ts";

export const VARIABLE_CLIENT = "variable_client";

export type VariableClientConfig = {
  readonly name: string;
  readonly variable: string;
  /** Values it proposes, drawn evenly in hundredths between these. */
  readonly values: readonly [low: number, high: number];
  /** Mean pause between two operations. */
  readonly thinkUs: number;
};

/** What observers see of a client. `asked`: a read is under way; then `seen` is what the last one found. */
export type VariableClientState = {
  readonly config: VariableClientConfig;
  readonly client: string;
  readonly sequence: number;
  readonly asked: boolean;
  readonly seen: number;
};

type Wish = Pick<Invoked, "op" | "value"> & { readonly proposal?: string };
type Ended = Pick<Returned, "outcome" | "result">;

const THINK_MIN_US = 10_000;
const POLL_US = 50_000;
/** A proposal is abandoned after this many polls, which is longer than any deadline of the scenarios with clients. */
const POLLS_MAX = 400;
const FAILED: Ended = { outcome: "failed", result: null };
const UNKNOWN: Ended = { outcome: "unknown", result: null };

function init(ctx: Context, config: VariableClientConfig) {
  ctx.send(ctx.self, "think");
  const client = `${config.name}@${ctx.nodeIncarnation}.${ctx.self.serial}`;
  return started<VariableClientState>({ config, client, sequence: 1, asked: false, seen: 0 });
}

/** Thinking, requesting and waiting are separate turns, so that observers see a request before its answer. */
function* handleInfo(
  ctx: Context,
  message: Term,
  state: VariableClientState,
): Blocking<NoreplyResult<VariableClientState>> {
  const { config, client, sequence: id } = state;
  if (message === "think") {
    yield* receiveWithin(THINK_MIN_US + ctx.drawBetween("think", 0, 2 * config.thinkUs), () => false);
    const wish = choose(ctx, config);
    if (wish === undefined) {
      ctx.send(ctx.self, "think");
      return noreply(state);
    }
    const { op, value } = wish;
    emit(ctx, "client.invoked", { client, id, op, key: config.variable, value });
    ctx.send(ctx.self, ["do", wish]);
    return noreply({ ...state, asked: op === "read" });
  }
  if (!isTagged(message, "do")) return noreply(state);
  const wish = message[1] as Wish;
  const { outcome, result } = yield* perform(ctx, config, wish);
  emit(ctx, "client.returned", { client, id, outcome, result });
  ctx.send(ctx.self, "think");
  const isRead = wish.op === "read" && outcome === "ok";
  const seen = isRead ? (result as { readonly version: number }).version + 1 : 0;
  return noreply({ ...state, sequence: id + 1, asked: false, seen });
}

/** Chooses mostly reads, some proposals and an occasional rollback; undefined until the variable exists. */
function choose(ctx: Context, { variable, values }: VariableClientConfig): Wish | undefined {
  const known = variableOf(localView(ctx), variable);
  if (known === undefined) return undefined;
  const kind = ctx.drawBetween("op", 1, 10);
  if (kind <= 7) return { op: "read", value: null };
  const newest = known.history.at(-1);
  if (kind === 10 && newest?.proposal != null && newest.rollback === null) {
    const change = changeOf(findProposal(localView(ctx), newest.proposal) ?? { changes: [] }, variable);
    if (change !== undefined) {
      const value = { base: known.version - 1, to: change.baseVersion - 1 };
      return { op: "rollback", value, proposal: newest.proposal };
    }
  }
  const [low, high] = values;
  const value = ctx.drawBetween("value", Math.round(100 * low), Math.round(100 * high)) / 100;
  return { op: "propose", value: { base: known.version - 1, value } };
}

function* perform(
  ctx: Context,
  config: VariableClientConfig,
  { op, value, proposal }: Wish,
): Blocking<Ended> {
  const { variable } = config;
  if (op === "read") {
    const [kind, found] = yield* read(ctx, variable, "linearizable");
    if (kind !== "ok") return FAILED;
    return { outcome: "ok", result: { version: found.version - 1, value: found.value } };
  }
  if (proposal !== undefined) {
    const [kind] = yield* rollBack(ctx, proposal);
    if (kind !== "ok") return kind === "refused" ? FAILED : UNKNOWN;
    return yield* versionFrom(ctx, variable, proposal);
  }
  const { base, value: wanted } = value as { readonly base: number; readonly value: number };
  const changes = [{ variable, value: wanted, baseVersion: base + 1 }];
  const [kind, id] = yield* propose(ctx, { changes, proposer: config.name });
  if (kind !== "ok") return kind === "refused" ? FAILED : UNKNOWN;
  for (let i = 0; i < POLLS_MAX; i++) {
    const ended = endOf(findProposal(localView(ctx), id), variable);
    if (ended !== undefined) return ended;
    yield* receiveWithin(POLL_US, () => false);
  }
  return UNKNOWN;
}

/** Waits for the version that rolled the proposal back. */
function* versionFrom(ctx: Context, variable: string, proposal: string): Blocking<Ended> {
  for (let i = 0; i < POLLS_MAX; i++) {
    const history = variableOf(localView(ctx), variable)?.history ?? [];
    const back = history.find((one) => one.proposal === proposal && one.rollback !== null);
    if (back !== undefined) return { outcome: "ok", result: { ok: true, version: back.version - 1 } };
    yield* receiveWithin(POLL_US, () => false);
  }
  return UNKNOWN;
}

/** What became of a proposal; undefined while it is open. */
function endOf(proposal: Proposal | undefined, variable: string): Ended | undefined {
  const version = proposal === undefined ? 0 : (changeOf(proposal, variable)?.version ?? 0);
  if (version > 0) return { outcome: "ok", result: { ok: true, version: version - 1 } as Json };
  const isOver = proposal !== undefined && proposal.state !== "open" && proposal.state !== "accepted";
  return isOver ? FAILED : undefined;
}

/** The process of a client; list it in a scenario's code. */
export const VARIABLE_CLIENT_MODULE: Module = defineServer<VariableClientState>(VARIABLE_CLIENT, {
  init,
  handleInfo,
});

/** The client of a node as a child of a supervisor. */
export function variableClientChild(config: VariableClientConfig): ChildSpec {
  const options = { name: VARIABLE_CLIENT, label: config.name };
  return { id: VARIABLE_CLIENT, start: ["gen_server", "start_link", [VARIABLE_CLIENT, config, options]] };
}
