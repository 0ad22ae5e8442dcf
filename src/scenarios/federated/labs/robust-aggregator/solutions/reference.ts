/** Federated learning with the coordinate-wise trimmed mean, which two poisoners cannot move beyond the honest values. */

import {
  address,
  defineServer,
  defineSolution,
  type LabConfig,
  reply,
  serverChild,
  started,
  tryCall,
} from "mabeam-live";

const TIMEOUT_US = 20_000;
const POISONERS = 2;

type Vector = readonly number[];
type State = { readonly trainers: readonly string[]; readonly model: Vector };

function trimmedMean(values: Vector): number {
  const kept = [...values].sort((a, b) => a - b).slice(POISONERS, values.length - POISONERS);
  return kept.reduce((total, value) => total + value / kept.length, 0);
}

const aggregator = defineServer<State>("aggregator", {
  init(ctx, { trainers, size }: LabConfig<{ trainers: string[]; size: number }>) {
    const saved = ctx.diskGet("model") as Vector | undefined;
    return started({ trainers, model: saved ?? new Array<number>(size).fill(0) });
  },

  *handleCall(ctx, _round: "round", _from, state) {
    const updates: Vector[] = [];
    for (const trainer of state.trainers) {
      const answer = yield* tryCall(ctx, address("trainer", trainer), ["train", state.model], TIMEOUT_US);
      if (answer.ok) updates.push((answer.value as ["ok", Vector])[1]);
    }
    const model = state.model.map(
      (weight, i) => weight + trimmedMean(updates.map((update) => update[i] as number)),
    );
    ctx.diskPut("model", model);
    return reply(["ok", model], { ...state, model });
  },
});

export default defineSolution("robust-aggregator", {
  modules: [aggregator],
  start: (config) => serverChild(aggregator, config),
});
