import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { failedStages } from "./test-failures.mjs";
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
    failures: failedStages(checkout),
    print: (more) => (text += more),
  });
  return { code, text: text.replace(/^running: .*\n/gm, "").replace(/ *\d+\.\d s/g, " T") };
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

/** A stage's last statement, which keeps it running until the file exists. */
const waitFor = (file: string) =>
  `const timer = setInterval(() => require("fs").existsSync(${JSON.stringify(file)}) && clearInterval(timer), 5);`;

it("runs a background stage beside the others", async () => {
  const signal = join(checkout, "signal");
  const waiting = { ...stage("lint", GOOD, waitFor(signal)), isBackground: true };
  const signalling = stage("unit", GOOD, `require("fs").writeFileSync(${JSON.stringify(signal)}, "");`);
  expect((await printed(waiting, signalling)).text).toMatch(/\n6 passed, 0 failed\n$/);
});

it("fails when a background stage fails after the others have passed, and prints its output", async () => {
  const signal = join(checkout, "signal");
  const failing = { ...stage("lint", { ...GOOD, failed: 1 }, waitFor(signal)), isBackground: true };
  let text = "";
  const code = await runStages([failing, stage("unit", GOOD)], {
    verbose: false,
    resume: false,
    passed: passedStages(checkout),
    failures: failedStages(checkout),
    print(more) {
      text += more;
      if (more.startsWith("unit")) writeFileSync(signal, "");
    },
  });
  expect(code).toBe(1);
  expect(text).toMatch(/out of lint\nerr of lint\n[\s\S]*\n6 passed, 1 failed\n$/);
});

it.each(["engines", "browser"])("looks for the browser of the stage %s before any stage starts", (name) => {
  const result = spawnSync(process.execPath, ["tools/test/test.mjs", "--stage", name], {
    env: { ...process.env, CHROMIUM_PATH: join(checkout, "missing") },
    encoding: "utf8",
  });
  expect(result).toMatchObject({
    status: 1,
    stdout: "",
    stderr: expect.stringContaining("CHROMIUM_PATH is"),
  });
});

it.each([
  ["a log, on lines of its own", undefined, /^running: unit \d+ s \(1 of 2 files, 1 failed\)\n$/],
  ["a terminal, on one line that fits", 36, /^\r.\[K(?=.{35}$)running: unit \d+ s \(1 of 2 files/],
])("shows a running stage's progress in %s", async (_, columns, line) => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  onTestFinished(() => void vi.useRealTimers());
  const [reported, seen] = [join(checkout, "reported"), join(checkout, "seen")];
  const report = `import("./tools/test/test-progress.mjs").then(({ default: Reporter }) => {
    const reporter = new Reporter();
    reporter.onTestRunStart(["a", "b"]);
    reporter.onTestModuleEnd({ ok: () => false });
    require("fs").writeFileSync(${JSON.stringify(reported)}, "");
  });`;
  const print = vi.fn();
  const options = {
    verbose: false,
    resume: false,
    passed: passedStages(checkout),
    failures: failedStages(checkout),
    print,
    columns,
  };
  const ending = runStages([stage("unit", GOOD, report + waitFor(seen))], options);
  await vi.waitUntil(() => existsSync(reported), { timeout: 100_000 });
  vi.advanceTimersToNextTimer();
  const [shown] = print.mock.lastCall;
  writeFileSync(seen, "");
  await ending;
  expect(shown).toMatch(line);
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
    ["a pass of only some files", () => printed({ ...stage("lint", GOOD), isPartial: true })],
    ["a pass that needed a retry", () => printed(stage("lint", { ...GOOD, retried: ["a"] }))],
  ])("forgets a pass after %s", async (_, change) => {
    writeFileSync(join(checkout, "a.test.ts"), "old");
    await printed(stage("lint", GOOD));
    await change();
    expect((await resumed(stage("lint", BAD))).code).toBe(1);
  });
});

it("passes with a retried test, and names it", async () => {
  const { code, text } = await printed(stage("page", { ...GOOD, retried: ["e2e/a.spec.ts › opens"] }));
  expect(code).toBe(0);
  expect(text).toContain("Passed only on a retry: e2e/a.spec.ts › opens\n");
});

it("--failed chooses the failed stages and files, also after an edit, until they pass", async () => {
  const file = join(checkout, "a.test.ts");
  const chosen = () => failedStages(checkout).select(["lint", "types", "unit"].map((name) => ({ name })));
  const bad = { ...GOOD, failed: 1 };
  await printed(
    stage("lint", GOOD),
    stage("types", bad),
    stage("unit", { ...bad, failedFiles: ["a.test.ts"] }),
  );
  writeFileSync(file, "fixed");
  expect(chosen()).toEqual([{ name: "types" }, { name: "unit", files: ["a.test.ts"] }]);
  rmSync(file);
  expect(chosen()).toEqual([{ name: "types" }, { name: "unit" }]);
  await printed(stage("unit", GOOD));
  expect(chosen()).toEqual([{ name: "types" }]);
});
