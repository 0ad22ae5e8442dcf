import { expect, it } from "vitest";
import { type Context, receiveWithin } from "#beam/kernel/index.ts";
import { CALM_NETWORK } from "#testing/testkit/raft/cluster.ts";
import { ServiceCluster } from "#testing/testkit/raft/service-cluster.ts";
import { awaitBarrier, primitivesChild } from "./index.ts";
import { PRIMITIVE_MODULES } from "./testkit/modules.ts";

const ARRIVALS_MS = [50, 75, 180, 60, 200];

function* arrive(ctx: Context, afterMs: number) {
  yield* receiveWithin(afterMs * 1_000, () => false);
  const sinceUs = ctx.now();
  const met = yield* awaitBarrier(ctx, "round", ARRIVALS_MS.length);
  if (met.ok) ctx.emit("waited", (ctx.now() - sinceUs) / 1_000);
}

/** Of two rounds on the same barrier, in order of arrival. */
function waitsMs(nodes: number): number[][] {
  const cluster = new ServiceCluster({
    seed: 1,
    size: nodes,
    timing: { machine: "primitives_machine" } as object,
    modules: PRIMITIVE_MODULES,
    children: [primitivesChild()],
    functions: { arrive },
  });
  cluster.pass(2_000_000);
  return [0, 1].map((round) => {
    for (const [party, afterMs] of ARRIVALS_MS.entries()) cluster.ask(party % nodes, "arrive", afterMs);
    cluster.pass(1_000_000);
    return (cluster.told("waited").slice(round * ARRIVALS_MS.length) as number[]).sort((a, b) => b - a);
  });
}

it("parties wait for the straggler: 435 ms in all", () => {
  for (const waits of waitsMs(1)) expect(waits.map(Math.round)).toEqual([150, 140, 125, 20, 0]);
});

it("on five nodes each party waits at most one commit longer", () => {
  const commitMs = (4 * CALM_NETWORK.maxUs) / 1_000;
  for (const waits of waitsMs(5)) {
    expect(waits).toHaveLength(5);
    const total = waits.reduce((sum, ms) => sum + ms, 0);
    expect(total).toBeGreaterThan(435);
    expect(total).toBeLessThan(435 + 5 * commitMs);
  }
});
