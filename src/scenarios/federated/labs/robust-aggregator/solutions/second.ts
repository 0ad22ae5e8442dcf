/** Multi-Krum: scores each update by its distance to its nearest neighbours, drops the two worst, and averages the rest. */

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

type Vector = readonly number[];
type State = { readonly trainers: readonly string[]; readonly model: Vector };

const POISONERS = 2;

const sum = (values: Vector): number => values.reduce((total, value) => total + value, 0);
const distance = (a: Vector, b: Vector): number => sum(a.map((value, i) => (value - (b[i] as number)) ** 2));

function trusted(updates: readonly Vector[]): readonly Vector[] {
  const kept = updates.length - POISONERS;
  const scored = updates.map((update) => {
    const distances = updates.map((other) => distance(update, other)).sort((a, b) => a - b);
    return { update, score: sum(distances.slice(0, kept - 1)) };
  });
  scored.sort((a, b) => a.score - b.score);
  return scored.slice(0, kept).map(({ update }) => update);
}

const aggregator = defineServer<State>("aggregator", {
  init(ctx, { trainers, size }: LabConfig<{ trainers: string[]; size: number }>) {
    const model = (ctx.diskGet("model") ?? new Array<number>(size).fill(0)) as Vector;
    return started({ trainers, model });
  },

  *handleCall(ctx, _round: "round", _from, state) {
    const updates: Vector[] = [];
    for (const trainer of state.trainers) {
      const answer = yield* tryCall(ctx, address("trainer", trainer), ["train", state.model], 15_000);
      if (answer.ok) updates.push((answer.value as ["ok", Vector])[1]);
    }
    const good = trusted(updates);
    const step = state.model.map((_, i) => sum(good.map((update) => update[i] as number)) / good.length);
    const model = state.model.map((weight, i) => weight + (step[i] as number));
    ctx.diskPut("model", model);
    return reply(["ok", model], { ...state, model });
  },
});

export default defineSolution("robust-aggregator", {
  modules: [aggregator],
  start: (config) => serverChild(aggregator, config),
});
