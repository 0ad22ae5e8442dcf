// @vitest-environment happy-dom
import "fake-indexeddb/auto";
import { expect, test, vi } from "vitest";
import { attach } from "#worker/attachments/attach.ts";
import { runStore, uiStore } from "../hooks.ts";
import { hasFile } from "./database.ts";
import { followRuns } from "./saved-runs.ts";
import { listWork } from "./saved-work.ts";

followRuns({ runHash: () => "#/run/boosting?seed=1" });

/** The only frame of a paused run, whose data file no link carries. */
function showRun(id, branchOrder) {
  const data = attach(`${id}.csv`, `name\n${id}`);
  const each = (value) => Object.fromEntries(branchOrder.map((name, index) => [name, value(name, index)]));
  const run = { scenario: "boosting", seed: 1, scenarioTitle: id, parameters: { data }, playing: false };
  const timeline = {
    runId: id,
    nowUs: 0,
    inputs: [],
    branch: "main",
    branchOrder,
    branches: each((name, index) => ({
      name,
      parent: branchOrder[index - 1] ?? null,
      forkUs: 0,
      frontierUs: 0,
    })),
    recipes: each(() => ({ forkSteps: 0, inputs: [], left: { nowUs: 0, steps: 0 } })),
  };
  runStore.setState({ assigns: { run, timeline }, opened: { scenario: "boosting", seed: 1, id } });
  return data;
}

test.each([
  ["one branch", ["main"]],
  ["two branches", ["main", "b2"]],
])("a run with %s and its file are saved, although the Playground covers it", async (id, branches) => {
  uiStore.setState({ playground: "draft" });
  const file = showRun(id, branches);

  await vi.waitFor(async () => expect(await hasFile(file)).toBe(true), { timeout: 20_000 });
  const saved = (await listWork()).entries.find(({ ids }) => ids[0].key === id);
  expect(saved?.item).toMatchObject({ value: { data: { link: "#/run/boosting?seed=1" } } });
});
