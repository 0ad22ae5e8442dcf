import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { passedStages } from "./test-resume.mjs";
import { runStages } from "./test-runner.mjs";

function stage(name, count, ending = "") {
  const write = count ? `require("fs").writeFileSync(process.argv[1], '${JSON.stringify(count)}');` : "";
  const script = `console.log("out of ${name}"); console.error("err of ${name}"); ${write} ${ending}`;
  return { name, args: ["-e", script] };
}

let checkout = "";
beforeEach(() => {
  checkout = mkdtempSync(join(tmpdir(), "mabeam-stages-"));
});
afterEach(() => {
  rmSync(checkout, { recursive: true });
  vi.unstubAllEnvs();
});

const printed = (...stages) => runAll(stages, false);
const resumed = (...stages) => runAll(stages, true);

async function runAll(stages, resume) {
  let text = "";
  const code = await runStages(stages, {
    verbose: false,
    resume,
    passed: passedStages(checkout),
    print: (more) => (text += more),
  });
  return { code, text: text.replace(/ *\d+\.\d s/g, " T") };
}

const GOOD = { passed: 3, failed: 0, skipped: 0 };

describe("the test runner", () => {
  it("prints one line for each stage that passes", async () => {
    expect(await printed(stage("lint", GOOD), stage("unit", { ...GOOD, skipped: 2 }))).toEqual({
      code: 0,
      text: "lint T  3 passed, 0 failed\nunit T  3 passed, 0 failed, 2 skipped\n T in all\n6 passed, 0 failed\n",
    });
  });

  it("prints all output of a stage that fails, and runs the stages after it", async () => {
    const { code, text } = await printed(stage("unit", { ...GOOD, failed: 2 }), stage("page", GOOD));
    expect(code).toBe(1);
    expect(text).toContain("out of unit\nerr of unit\n");
    expect(text).not.toContain("of page");
    expect(text).toMatch(/\n6 passed, 2 failed\n$/);
  });

  it.each([
    ["writes no count", stage("unit", undefined)],
    ["crashes after writing its count", stage("unit", GOOD, "process.exitCode = 3;")],
  ])("fails a stage that %s", async (_, broken) => {
    const { code, text } = await printed(broken);
    expect(code).toBe(1);
    expect(text).toMatch(/err of unit\n[\s\S]*\n0 passed, 1 failed\n$/);
  });
});

it("lists the slowest files of all stages, slowest first", async () => {
  const { text } = await printed(
    stage("unit", { ...GOOD, msByFile: { a: 900, b: 30_000 } }),
    stage("page", { ...GOOD, msByFile: { c: 2_000 } }),
  );
  expect(text).toContain("Slowest files:\n T  b\n T  c\n T  a\n");
});

describe("resuming", () => {
  const BAD = { ...GOOD, failed: 1 };

  it("skips the stages that passed, and runs those that failed", async () => {
    await printed(stage("lint", GOOD), stage("unit", BAD));
    const { code, text } = await resumed(stage("lint", BAD), stage("unit", GOOD));
    expect(code).toBe(0);
    expect(text).toContain("lint   earlier  3 passed, 0 failed\nunit T  3 passed, 0 failed\n");
  });

  it.each([
    ["a changed test file", () => writeFileSync(join(checkout, "a.test.ts"), "new")],
    ["another test setting", () => vi.stubEnv("FAST_CHECK_RUNS", "3")],
    ["a failure without --resume", () => printed(stage("lint", BAD))],
  ])("forgets a pass after %s", async (_, change) => {
    writeFileSync(join(checkout, "a.test.ts"), "old");
    await printed(stage("lint", GOOD));
    await change();
    expect((await resumed(stage("lint", BAD))).code).toBe(1);
  });
});
