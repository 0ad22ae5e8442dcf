import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { whyImpossible } from "#beam/world/impossible-action.ts";
import { measureImpacts } from "./model/crash-impact.ts";
import { addChild, moveProcess, removeProcess, updateProcess } from "./model/edit-tree.ts";
import { readTree, readTreeText } from "./model/read-tree.ts";
import { processesOf } from "./model/tree.ts";
import { ownTree } from "./scenarios/index.ts";

const value = (result) => (result.ok ? result.value : expect.fail(result.error));
const impactsOf = (tree) =>
  Object.fromEntries(measureImpacts(ownTree, value(readTree(tree))).map(({ id, ...rest }) => [id, rest]));

test("crash counts multiply along the ancestors, and a temporary child never brings the application down", () => {
  const impacts = impactsOf({
    intensity: 2,
    children: [
      { id: "a" },
      { id: "t", restart: "temporary" },
      { id: "s", strategy: "rest_for_one", intensity: 4, children: [{ id: "x" }, { id: "y" }, { id: "z" }] },
      { id: "d", strategy: "dynamic", intensity: 1, children: [{ id: "w" }] },
    ],
  });
  expect(impacts.Application).toMatchObject({ crashes: 1, outcome: "application_down" });
  expect(impacts.a).toEqual({ restarts: ["a"], stops: [], crashes: 3, outcome: "application_down" });
  expect(impacts.y).toEqual({ restarts: ["y", "z"], stops: [], crashes: 15, outcome: "application_down" });
  expect(impacts.t).toEqual({ restarts: [], stops: ["t"], crashes: 1, outcome: "not_restarted" });
  expect(impacts.d).toMatchObject({ restarts: ["d"], stops: ["w"] });
  expect(impacts.w).toMatchObject({ crashes: 2, outcome: "not_restarted" });
});

test("dependents crash too and use up the restarts; a slow start lets the period pass", () => {
  const impacts = impactsOf({
    children: [{ id: "db" }, { id: "jobs", dependsOn: ["db"] }, { id: "slow", startMs: 3_000 }],
  });
  expect(impacts.db).toMatchObject({ restarts: ["db", "jobs"], crashes: 2 });
  expect(impacts.slow.outcome).toBe("survives");
});

test("a dependency on a later sibling keeps the application from starting", () => {
  expect(impactsOf({ children: [{ id: "a", dependsOn: ["b"] }, { id: "b" }] }).a.outcome).toBe("not_started");
});

test("a plan may name a process of the user's tree however late it starts, and no other", () => {
  const text = JSON.stringify({ children: [{ id: "slow", startMs: 3_000 }, { id: "last" }] });
  const resources = { file: new TextEncoder().encode(text) };
  const { world } = new Run({ scenario: ownTree, seed: 1, parameters: { tree: "file" }, resources });
  expect(whyImpossible(world, { kind: "hang_process", target: "n1:last" })).toBeUndefined();
  expect(whyImpossible(world, { kind: "hang_process", target: "n1:lost" })).toContain('nearest is "n1:last"');
});

test("a worker crashes at its rate", () => {
  const text = JSON.stringify({ intensity: 1_000, children: [{ id: "w", crashesPerMinute: 600 }] });
  const resources = { file: new TextEncoder().encode(text) };
  const run = new Run({ scenario: ownTree, seed: 1, parameters: { tree: "file" }, resources });
  run.advance(60_000_000, Number.POSITIVE_INFINITY);
  const starts = run.world.nodes[0]?.names.get("w")?.serial ?? 0;
  expect(Math.abs(starts - 600)).toBeLessThan(75);
  expect(run.checks.firstViolation).toBeUndefined();
});

test.each([
  ["{", "not valid JSON"],
  ['{\n"children": [\n{"id": "a"},\n]}', "not valid JSON: line 4, column 1"],
  ['{"id":{"toString":1},"children":[]}', 'the "id" of the root'],
  [`{"id":${"[".repeat(5_000)}${"]".repeat(5_000)},"children":[]}`, 'the "id" of the root'],
  ['{"children":[{"id":"缓存"},{"id":"a","dependsOn":["数据库"]}]}', "a depends on 数据库, which is not"],
  ["[]", "not a supervision tree"],
  ['{"children":[{"id":"a","startms":1}]}', 'a: a worker has no field "startms"; did you mean startMs?'],
  ['{"children":[{"id":"a","dependsOn":["b"]}]}', "a depends on b, which is not in the tree"],
  ['{"strategy":"all","children":[]}', "strategy must be one of"],
  ['{"period":0,"children":[]}', "period must be a whole number from 1"],
  ['{"children":[3]}', 'child 1 must be an object with an "id"'],
  [JSON.stringify({ children: new Array(500).fill({ id: "a" }) }), "more than 500 processes"],
  [`${'{"id":"s","children":['.repeat(30)}${"]}".repeat(30)}`, "more than 20 levels"],
])("refused: %#", (text, reason) => {
  expect(readTreeText(text)).toEqual({ ok: false, error: expect.stringContaining(reason) });
});

test("edits keep dependencies consistent", () => {
  const ids = (tree) => processesOf(tree).map(({ spec }) => spec.id);
  const tree = value(readTree({ children: [{ id: ":db" }, { id: "{Job, 1}", dependsOn: [":db"] }] }));
  const renamed = value(updateProcess(tree, "db", { id: "Repo" }));
  expect(renamed.children[1]).toMatchObject({ id: "Job_1", dependsOn: ["Repo"] });
  expect(updateProcess(tree, "db", { id: "Job_1" }).ok).toBe(false);
  expect(value(removeProcess(renamed, "Repo")).children).toMatchObject([{ dependsOn: [] }]);
  const grown = value(addChild(tree, "Application", "supervisor"));
  expect(ids(value(moveProcess(grown, "Supervisor", -1)))).toEqual([
    "Application",
    "db",
    "Supervisor",
    "Job_1",
  ]);
});
