/**
 * The published model, as a state machine on the Raft log. It is the resource that the lock protects: it compares fencing
 * tokens, and leaves it to the lock holder to check that its model is the newer one.
 *
 * | command | answer |
 * |---|---|
 * | read, token | the published round. It raises the fence, so that no earlier holder can write between this and the write. |
 * | write, model | the outcome |
 */

import type { Term } from "#beam/kernel/index.ts";
import type { Applied, AppliedEntry, StateMachine } from "#foundation/consensus/index.ts";
import { type Fence, OPEN_FENCE, pass } from "#foundation/election/index.ts";
import { MODEL_STORE } from "./names.ts";
import { ALL_ON, isOff, type Switches, withSwitches } from "./switches.ts";

export type PublishedModel = {
  readonly agent: string;
  readonly round: number;
  readonly token: number;
  /** On the validation rows. */
  readonly score: number;
  readonly weights: Float32Array;
};

export type Write = Omit<PublishedModel, "weights"> & {
  /** `overwrote`: it was accepted in place of a newer model. */
  readonly outcome: "published" | "refused" | "overwrote";
  /** What the store had before it. */
  readonly fence: number;
  readonly replaced: number;
};

export type ModelStore = Switches & {
  readonly fence: Fence;
  readonly model: PublishedModel | null;
  /** The newest ones, oldest first. */
  readonly writes: readonly Write[];
  readonly counts: Readonly<Record<Write["outcome"], number>>;
};

const WRITES_KEPT = 20;

function apply(store: ModelStore, entry: AppliedEntry): Applied<ModelStore> {
  const [, verb, given] = entry.command as readonly Term[];
  if (verb === "write") return write(store, given as PublishedModel, isOff(store, "fencing", entry));
  const passed = pass(store.fence, Number(given));
  const state = passed.ok ? { ...store, fence: passed.value } : store;
  return { state, answer: store.model?.round ?? 0, notices: [] };
}

function write(store: ModelStore, model: PublishedModel, ignoresToken: boolean): Applied<ModelStore> {
  const { weights: _weights, ...header } = model;
  const replaced = store.model?.round ?? 0;
  const isAccepted = ignoresToken || pass(store.fence, model.token).ok;
  const outcome = !isAccepted ? "refused" : model.round < replaced ? "overwrote" : "published";
  const done: Write = { ...header, outcome, fence: store.fence.token, replaced };
  const state: ModelStore = {
    ...store,
    model: isAccepted ? model : store.model,
    writes: [...store.writes, done].slice(-WRITES_KEPT),
    counts: { ...store.counts, [outcome]: store.counts[outcome] + 1 },
  };
  return { state, answer: outcome, notices: [[MODEL_STORE, "written", done]] };
}

export const MODEL_STORE_MACHINE: StateMachine<Term> = withSwitches<ModelStore>({
  name: MODEL_STORE,
  initial: {
    ...ALL_ON,
    fence: OPEN_FENCE,
    model: null,
    writes: [],
    counts: { published: 0, refused: 0, overwrote: 0 },
  },
  apply,
});
