/** Ids with capitals and of any script, from the tree to plans and exports. */

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { attachText } from "#api/node/resources.ts";
import { inputsOfPlan } from "#api/run-setup.ts";
import { INPUT_LIMITS } from "#beam/base/index.ts";
import { writePlan } from "#beam/world/faults/plan-text.ts";
import { whyImpossible } from "#beam/world/impossible-action.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { acceptPlan } from "#worker/check-plan.ts";
import { faultFacade } from "#worker/fault-facade.ts";
import { exportOf } from "#worker/run-export.ts";
import { readTree } from "./model/read-tree.ts";
import { TreeNames } from "./model/tree-names.ts";
import { ownTree } from "./scenarios/index.ts";

const IDS = ["Blog.Repo", "cache", "Cache", "缓存", "数据库", "Größe", "Очередь", "कतार", "🚀", "etc."];
const text = JSON.stringify({ id: "App", intensity: 100, children: IDS.map((id) => ({ id })) });
const setup = { scenario: ownTree, seed: 1, parameters: { tree: attachText("tree.json", text) } };
const resources = { [setup.parameters.tree]: new TextEncoder().encode(text) };
const value = (result) => (result.ok ? result.value : expect.fail(result.error));

/** The target as the command line resolves it, or the error. The page must agree. */
function targetOf(action: string): string {
  const plan = `at 1 s: ${action}`;
  const inputs = inputsOfPlan(plan, setup, INPUT_LIMITS);
  expect(acceptPlan(new Run({ ...setup, resources }).world, value(faultFacade.read(plan)))).toEqual(inputs);
  return inputs.ok ? inputs.value[0].action.target : inputs.error;
}

test.each([
  ["kill n1:Blog.Repo", "n1:Blog.Repo"],
  ["KILL N1:BLOG.REPO.", "n1:Blog.Repo"],
  ["kill n1:cache", "n1:cache"],
  ["kill n1:Cache", "n1:Cache"],
  ["suspend n1:очередь for 1 s", "n1:Очередь"],
  ["hang n1:gro\u0308ße", "n1:Größe"],
  ["kill n1:Gr_e", "n1:Größe"],
  ["kill n1:child__2", "n1:数据库"],
  ["fail init of N1/Tree_Worker 2 times", "n1/tree_worker"],
  ["fail init of Tree_Worker 2 times", "tree_worker"],
  [
    "kill n1:CACHE",
    'line 1: "n1:CACHE" could mean "n1:cache" or "n1:Cache"; write the name in its exact case',
  ],
  ["kill n1:Blog.Rep", 'line 1: there is no process "n1:Blog.Rep"; the nearest is "n1:Blog.Repo"'],
])("%s means %s", (action, target) => expect(targetOf(action)).toBe(target));

test("every id survives a written plan, the run and its exports", () => {
  const inputs = IDS.map((id, i) => ({
    atUs: (i + 1) * 10_000,
    action: { kind: "kill_process", target: `n1:${id}`, reason: "kill" } as const,
  }));
  expect(value(inputsOfPlan(writePlan(inputs, ALL_ACTIONS), setup, INPUT_LIMITS))).toEqual(inputs);
  const run = new Run({ ...setup, resources, inputs });
  run.advance(1_000_000, Number.POSITIVE_INFINITY);
  expect(run.skipped).toEqual([]);
  expect(ownTree.summarize?.(run.world.nodes, run.world)).toMatchObject({
    running: ["App", ...IDS],
    assumptions: [],
  });
  for (const format of ["journal", "perfetto", "shiviz", "html"]) {
    const file = value(exportOf(run, format)).text;
    expect([format, IDS.filter((id) => !file.includes(id))]).toEqual([format, []]);
  }
});

test("the ASCII names in a journal of engine 4 hit the same processes", () => {
  const inputs = ["Gr_e", "child_", "child__2", "child__5"].map((name, i) => ({
    atUs: (i + 1) * 10_000,
    action: { kind: "kill_process", target: `n1:${name}`, reason: "kill" } as const,
  }));
  const run = new Run({ ...setup, resources, inputs });
  expect(inputs.flatMap(({ action }) => whyImpossible(run.world, action) ?? [])).toEqual([]);
  run.advance(100_000, Number.POSITIVE_INFINITY);
  const restarts = run.domain.since(0).filter(({ name }) => name === "otp.child_restarted");
  expect(restarts.map(({ data }) => data["id"])).toEqual(["Größe", "缓存", "数据库", "🚀"]);
});

test("an id keeps its name although engine 4 gave that name to another process", () => {
  const names = new TreeNames();
  value(readTree({ children: [{ id: "café" }, { id: "caf" }] }, names));
  expect([...names.aliases()]).toEqual([["caf_2", "caf"]]);
});

test.each([
  [["缓存", "数据库"], "数据库", "数据库", []],
  [["Größe", "Grüße"], "Gru\u0308ße", "Grüße", []],
  [[":a", ":b"], "b", "b", []],
  [["a b", "a_b"], "a_b", "a_b_2", ['The id "a b" is named a_b here.', 'The id "a_b" is named a_b_2 here.']],
  [["!", "?"], "?", "child__2", ['The id "!" is named child_ here.', 'The id "?" is named child__2 here.']],
  [["Größe", "Grüße"], "Gr_e_2", "Grüße", []],
  [["w", "w"], "w_2", "w_2", []],
])("among %j, a dependency on %j finds the second", (ids, written, name, assumptions) => {
  const tree = value(
    readTree({ children: [...ids.map((id) => ({ id })), { id: "jobs", dependsOn: [written] }] }),
  );
  expect(tree).toMatchObject({ children: [{}, { id: name }, { dependsOn: [name] }], assumptions });
  const again = value(readTree(tree));
  expect(again.children[2].dependsOn).toEqual([again.children[1].id]);
});

test("a dependency on a repeated id says which process it means", () => {
  const tree = value(readTree({ children: [{ id: "w" }, { id: "w" }, { id: "jobs", dependsOn: ["w"] }] }));
  expect(tree.children[2].dependsOn).toEqual(["w"]);
  expect(tree.assumptions).toEqual(['2 processes have the id "w"; a dependency on it means the first, w.']);
});
