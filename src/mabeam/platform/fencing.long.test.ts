// After a crash, a delayed save with old tokens reaches the store before the agent has saved again.

import { expect, test } from "vitest";
import { DAMAGED } from "#beam/kernel/damaged.ts";
import { sendFromOutside } from "#beam/kernel/index.ts";
import { openTuned } from "#testing/testkit/sim/tuned-platform.ts";
import { AGENT_STATES, savedAgentKey } from "../agents/core/index.ts";

const FAULTS = ["at 3 s: force learning_rate = 0.02", "at 5 s: crash n2", "at 6 s: restart n2"];

async function opened() {
  const { run, at } = await openTuned([], { parameters: { nodes: 3 }, faults: FAULTS });
  const node = run.world.nodes[1];
  const stored = () => [...(node.tables.get(AGENT_STATES)?.rows.values() ?? [])][0];
  at(2.9);
  const old = stored();
  const saveAtRestart = (saved) => {
    let nowUs = 6_000_000;
    for (; !node.up || !node.tables.has(AGENT_STATES); nowUs += 100) run.advance(nowUs, Infinity);
    sendFromOutside(node, AGENT_STATES, ["$gen_cast", ["save", saved, false]], 0);
    run.advance(nowUs + 20_000, Infinity);
  };
  return { run, at, node, stored, old, saveAtRestart };
}

test("a damaged checkpoint lets no old save in", async () => {
  const { at, node, stored, old, saveAtRestart } = await opened();
  at(5.5);
  node.disk.put(savedAgentKey(old.agent), DAMAGED);
  saveAtRestart(old);
  expect(stored()?.applied.learning_rate.version === 1).toBe(false);
  at(14);
  expect(stored().applied.learning_rate.version).toBeGreaterThan(1);
});

test("the invariant does not excuse lost tokens", async () => {
  const { run, at, node, old, saveAtRestart } = await opened();
  at(5.5);
  for (const key of [savedAgentKey(old.agent), `agent_fence:${old.agent}`]) node.disk.delete(key);
  saveAtRestart(old);
  expect(run.checks.firstViolation?.checker).toBe("variables_tokens_never_go_back");
});

test.each(["stuck", "full"])("a higher token is not accepted while the disk is %s", async (mode) => {
  const { run, node, stored, old } = await opened();
  const newer = { ...old, applied: { ...old.applied, momentum: { ...old.applied.momentum, token: 9_999 } } };
  const isAcceptedOn = (diskMode) => {
    node.disk.become(diskMode, 0, node.nowUs);
    node.disk.settle(node.nowUs);
    sendFromOutside(node, AGENT_STATES, ["$gen_cast", ["save", newer, true]], 0);
    run.advance(run.world.nowUs + 20_000, Infinity);
    return stored().applied.momentum.token === 9_999;
  };
  expect([mode, "ok"].map(isAcceptedOn)).toEqual([false, true]);
});
