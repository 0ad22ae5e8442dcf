/**
 * Load on a node's registry: 400 lookups and 20 writes a second for five seconds.
 *
 * The storm is the only writer of its names, so it knows every right answer and checks each one.
 */

import type { Blocking, Context, Module } from "#beam/kernel/index.ts";
import { defineServer, type NoreplyResult, noreply, started, stop } from "#beam/otp/index.ts";
import {
  findByMetadata,
  listEntries,
  lookup,
  register,
  registerAll,
  unregister,
  updateMetadata,
} from "#foundation/registry/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import { report } from "./fixture.ts";

/** Module and registered name, so that one storm runs at a time. */
export const LOOKUP_STORM = "lookup_storm";

const NAMESPACE = "storm";
const KEYS = Array.from({ length: 20 }, (_, index) => `name_${index}`);
const ROUNDS = 100;
const ROUND_US = 50_000;

type State = {
  readonly round: number;
  /** For each key, the version in its metadata; null while it is not registered. */
  readonly versions: readonly (number | null)[];
  readonly lookups: number;
  readonly failed: number;
  readonly stale: number;
  readonly writes: number;
};

function* registerNames(ctx: Context, state: State): Blocking<State> {
  const names = KEYS.map((key) => ({ namespace: NAMESPACE, key, metadata: { version: 0 } }));
  const results = yield* registerAll(ctx, names);
  return { ...state, versions: results.map(({ ok }) => (ok ? 0 : null)) };
}

/** Registers, updates or unregisters one name, and then searches for it by its old metadata. */
function* writeOne(ctx: Context, state: State): Blocking<State> {
  const index = ctx.drawBetween("storm", 0, KEYS.length - 1);
  const [key, before] = [KEYS[index] as string, state.versions[index] ?? null];
  const version = before !== null && state.round % 8 === 0 ? null : state.round;
  const metadata = { version };
  const result =
    before === null
      ? yield* register(ctx, { namespace: NAMESPACE, key, metadata })
      : version === null
        ? yield* unregister(ctx, NAMESPACE, key)
        : yield* updateMetadata(ctx, NAMESPACE, key, metadata);
  if (!result.ok) return state;
  const found = yield* findByMetadata(ctx, NAMESPACE, "version", before ?? -1);
  const stale = state.stale + Number(found.ok && found.value.some((entry) => entry.key === key));
  return { ...state, stale, writes: state.writes + 1, versions: state.versions.with(index, version) };
}

function* lookUpAll(ctx: Context, state: State): Blocking<State> {
  let { failed, stale } = state;
  for (const [index, key] of KEYS.entries()) {
    const found = yield* lookup(ctx, NAMESPACE, key);
    const version = state.versions[index] ?? null;
    if (found.ok) stale += Number(found.value.metadata["version"] !== version);
    else failed += Number(version !== null || found.error !== "not_found");
  }
  return { ...state, failed, stale, lookups: state.lookups + KEYS.length };
}

function* finish(ctx: Context, { versions, lookups, failed, stale, writes }: State): Blocking<void> {
  const listed = yield* listEntries(ctx, NAMESPACE);
  const held = listed.ok ? listed.value.map(({ key }) => key) : [];
  const lost = KEYS.filter((key, index) => versions[index] !== null && !held.includes(key)).length;
  const summary = `${lookups} lookups and ${writes} writes: ${failed} failed, ${stale} stale, ${lost} entries lost`;
  record(ctx, "registry.storm_finished", { lookups, failed, stale, lost, writes, summary });
  report(ctx, summary);
}

export const lookupStormModule: Module = defineServer<State>(LOOKUP_STORM, {
  init(ctx) {
    ctx.send(ctx.self, "round");
    return started({ round: 0, versions: [], lookups: 0, failed: 0, stale: 0, writes: 0 });
  },
  *handleInfo(ctx, message, state): Blocking<NoreplyResult<State>> {
    if (message !== "round") return noreply(state);
    const written = state.round === 0 ? yield* registerNames(ctx, state) : yield* writeOne(ctx, state);
    const next = { ...(yield* lookUpAll(ctx, written)), round: state.round + 1 };
    if (next.round < ROUNDS) {
      ctx.sendAfter(ROUND_US, ctx.self, "round");
      return noreply(next);
    }
    yield* finish(ctx, next);
    return stop("normal", next);
  },
});
