/** The versions of Node that the project promises, and the launchers' refusal of the others. */

import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { describeRange, satisfies } from "./node-versions.mjs";

interface Locked {
  readonly engines?: { readonly node?: string };
  readonly optional?: boolean;
  readonly os?: readonly string[];
}

const promised: string = JSON.parse(readFileSync("package.json", "utf8")).engines.node;
const { "": project, ...locked }: Record<string, Locked> = JSON.parse(
  readFileSync("package-lock.json", "utf8"),
).packages;

it.each(["20.19.0", "20.20.2", "22.12.0", "24.0.0", "25.1.0", "26.10.0"])("accepts Node %s", (version) => {
  expect(satisfies(version, promised)).toBe(true);
});

it("`engines` promises exactly the versions that all locked packages support", () => {
  // An optional package that belongs to no system is a fallback, which nothing here needs.
  const needed = Object.values(locked).filter(({ optional, os }) => !optional || os);
  const ranges = [...new Set(needed.flatMap(({ engines }) => engines?.node ?? []))];
  const versions = Array.from({ length: 600 }, (_, i) => `${16 + Math.floor(i / 30)}.${i % 30}.0`);
  expect(versions.filter((version) => satisfies(version, promised))).toEqual(
    versions.filter((version) => ranges.every((range) => satisfies(version, range))),
  );
  expect(project?.engines?.node).toBe(promised);
});

it("the README promises the same versions", () => {
  expect(readFileSync("README.md", "utf8")).toContain(`Node ${describeRange(promised)}.`);
});

it.each([
  ["tools/start.mjs", "22.11.0"],
  ["tools/start.mjs", "20.18.3"],
  ["tools/test/test.mjs", "21.7.3"],
  ["tools/test/test.mjs", "23.11.0"],
])("%s refuses Node %s before it does anything", (launcher, version) => {
  const pretend = `data:text/javascript,Object.defineProperty(process.versions,"node",{value:"${version}"})`;
  const args = ["--import", pretend, launcher, "--stage", "lint"];
  const env = { ...process.env, PORT: "none" };
  expect(spawnSync(process.execPath, args, { encoding: "utf8", env })).toMatchObject({
    status: 1,
    stdout: "",
    stderr: expect.stringContaining(`needs Node ${describeRange(promised)}; this is Node ${version}.`),
  });
});
