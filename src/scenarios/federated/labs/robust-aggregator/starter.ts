/** A federated aggregator. This one learns from the first trainer only. */

import {
  address,
  call,
  defineServer,
  defineSolution,
  type LabConfig,
  reply,
  serverChild,
  started,
} from "mabeam-live";

type Vector = readonly number[];
type State = { readonly trainers: readonly string[]; readonly model: Vector };

// You will also need these. Import the function from "mabeam-live".
//   yield* tryCall(ctx, server, request, 20_000)   gives { ok: true, value }, or { ok: false } after 20 ms
//   ctx.diskGet(key), ctx.diskPut(key, value)      the disk, which survives a crash
const aggregator = defineServer<State>("aggregator", {
  init: (_ctx, { trainers, size }: LabConfig<{ trainers: string[]; size: number }>) =>
    started({ trainers, model: new Array<number>(size).fill(0) }),

  *handleCall(ctx, _round: "round", _from, state) {
    // Your task: ask all the trainers, and combine their updates.
    const trainer = address("trainer", state.trainers[0] as string);
    const [, update] = (yield* call(ctx, trainer, ["train", state.model])) as ["ok", Vector];
    const model = state.model.map((weight, i) => weight + (update[i] as number));
    return reply(["ok", model], { ...state, model });
  },
});

export default defineSolution("robust-aggregator", {
  modules: [aggregator],
  start: (config) => serverChild(aggregator, config),
});
