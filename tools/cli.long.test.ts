// The launcher as a shell runs it.

import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { spawnBinary } from "../src/testing/testkit/binary.ts";

/** The exit code when nobody reads either output. */
async function intoClosedPipe(command: string, input?: string): Promise<number> {
  const child = spawnBinary(command);
  onTestFinished(() => void child.kill());
  child.stdout.destroy();
  child.stderr.destroy();
  if (input !== undefined) child.stdin.write(input);
  const [code] = await once(child, "exit");
  return code;
}

test("--version names the package's version", () => {
  const { version } = JSON.parse(readFileSync("package.json", "utf8"));
  const printed = execFileSync(process.execPath, ["tools/cli.mjs", "--version"], { encoding: "utf8" });
  expect(printed).toContain(`mabeam ${version}+`);
});

test.each([
  ["list", 0],
  ["run two-halves --seed 9 --defect raft_small_quorum --until 3s", 1],
  ["run no-such-scenario", 2],
])("a closed pipe leaves the exit code of %s at %i", async (command, code) => {
  expect(await intoClosedPipe(command)).toBe(code);
});

test("a closed pipe stops a command that has work left, and not as a success", async () => {
  expect(await intoClosedPipe("conformance", "{}\n")).toBe(141);
  expect(await intoClosedPipe("campaign bottleneck --seeds 100000 --threads 1 --json")).toBe(141);
});
