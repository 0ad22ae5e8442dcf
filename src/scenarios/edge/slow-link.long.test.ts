// Checkpoints must leave room for the Raft log on a device's link.

import { expect, test } from "vitest";
import { Convergence, LOOK_EVERY_US } from "#analysis/campaign/convergence.ts";
import { Run } from "#analysis/run/run.ts";
import { AGENT_REPLICAS } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";

function play(parameters, seconds: number) {
  const run = new Run({ ...optionsFor("edge", 1, { outages: 0, ...parameters }), checks: false });
  const { world } = run;
  const convergence = new Convergence();
  const complaints = new Set<string>();
  while (world.nowUs < seconds * 1e6) {
    run.advance(world.nowUs + LOOK_EVERY_US, Number.POSITIVE_INFINITY);
    const complaint = convergence.look(world);
    if (complaint !== undefined) complaints.add(complaint.checker);
  }
  const holdersOf = (agent: string) =>
    world.nodes.filter(({ tables }) => tables.get(AGENT_REPLICAS)?.rows.has(agent)).map(({ name }) => name);
  return { complaints: [...complaints], holdersOf };
}

test("at 200 kbit/s every log keeps up, and the cloud keeps its checkpoints to itself", () => {
  const { complaints, holdersOf } = play({ bandwidthKbps: 200 }, 13);
  expect(complaints).toEqual([]);
  expect(holdersOf("agent_03")).toEqual(["n1", "n2"]);
  expect(holdersOf("agent_06")).toEqual([]);
});

test("a checkpoint that fits the link is replicated, and one that does not is not", () => {
  expect(play({}, 4).holdersOf("agent_06")).toEqual(["n1", "n2"]);
  expect(play({ bandwidthKbps: 500 }, 6).holdersOf("agent_06")).toEqual([]);
});
