import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";
import { nodeCommand, simulationNode } from "./test-node.mjs";

const THIS = { path: process.execPath, version: process.versions.node };
const OLD = { path: "old", version: "20.19.0" };
const NEW = { path: "new", version: "24.0.0" };

function cannotFetch() {
  throw new Error("There is no micromamba.");
}

it.each([
  ["a fetched Node in place of an old one", { own: OLD, fetchFaster: () => THIS.path }, THIS],
  ["a Node that is new enough", { own: NEW, fetchFaster: () => THIS.path }, NEW],
  ["the old Node if none can be fetched", { own: OLD, fetchFaster: cannotFetch }, OLD],
  ["the old Node if the fetched one does not start", { own: OLD, fetchFaster: () => "./missing" }, OLD],
  ["the Node that is named", { own: NEW, named: THIS.path }, THIS],
])("simulations run in %s", (_title, options, expected) => {
  expect(simulationNode({ named: "", ...options })).toEqual(expected);
});

it("refuses a named Node that does not start", () => {
  expect(() => simulationNode({ named: "./missing" })).toThrow(/MABEAM_TEST_NODE .* "\.\/missing"/);
});

it("reads the suite's Node and the named one from the environment", () => {
  const script = `const { SUITE_NODE, simulationNode } = await import("./tools/test/test-node.mjs");
    console.log(JSON.stringify([SUITE_NODE, simulationNode()]));`;
  const env = { ...process.env, MABEAM_SUITE_NODE: JSON.stringify(NEW), MABEAM_TEST_NODE: THIS.path };
  const printed = execFileSync(THIS.path, ["--input-type=module", "-e", script], { env, encoding: "utf8" });
  expect(JSON.parse(printed)).toEqual([NEW, THIS]);
});

it("gives a Node only options that it knows", () => {
  expect(String(execFileSync(...nodeCommand(THIS, ["-p", "'started'"]))).trim()).toBe("started");
  expect(nodeCommand({ path: "node", version: "99.0.0" }, ["main.js"])).toEqual(["node", ["main.js"]]);
});
