/** The version of Node that the project needs, and the launchers' refusal of older ones. */

import { spawnSync } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";

const needed = Number(/^>=(\d+)$/.exec(JSON.parse(readFileSync("package.json", "utf8")).engines.node)?.[1]);

it("the README and the workflows name the version in package.json", () => {
  expect(readFileSync("README.md", "utf8")).toContain(`Node ${needed} or newer.`);
  const workflows = globSync(".github/workflows/*.yml").map((file) => readFileSync(file, "utf8"));
  expect(new Set(workflows.join("").match(/node-version: .*/g))).toEqual(
    new Set([`node-version: ${needed}`]),
  );
});

it.each([
  ["tools/start.mjs", "24.11.0"],
  ["tools/test/test.mjs", "25.9.0"],
])("%s refuses Node %s before it does anything", (launcher, version) => {
  const pretend = `data:text/javascript,Object.defineProperty(process.versions,"node",{value:"${version}"})`;
  const args = ["--import", pretend, launcher];
  const env = { ...process.env, PORT: "none" };
  expect(spawnSync(process.execPath, args, { encoding: "utf8", env })).toMatchObject({
    status: 1,
    stdout: "",
    stderr: expect.stringContaining(`needs Node ${needed} or newer; this is Node ${version}.`),
  });
});
