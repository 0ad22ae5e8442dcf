/** Whose fault it is when a check has no result. Small programs stand in for the confined process. */

import { mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import type { LabInfo } from "#analysis/labs/results.ts";
import { checkConfined } from "./check-confined.ts";

const folder = realpathSync(mkdtempSync(join(tmpdir(), "mabeam-check-")));
afterAll(() => rmSync(folder, { recursive: true }));

const info = {
  id: "echo",
  checks: [{ id: "runs", kind: "safety", title: "It runs." }],
  stages: [{ id: "calm", title: "Calm", points: 100, seeds: 1 }],
} as unknown as LabInfo;

const STARTED = 'send({ type: "started" });';

function failing(cause: string, action: object = { kind: "crash", target: "n1" }): string {
  const run = { inputs: [{ atUs: 1, action }], untilUs: 5, hash: "ab" };
  const failure = {
    check: "runs",
    cause,
    seed: 1,
    atUs: 5,
    faults: [],
    episodes: 1,
    episodesBeforeShrinking: 1,
    run,
  };
  const stages = [{ id: "calm", seedsPassed: 0, budget: null, failure }];
  return `${STARTED} send(${JSON.stringify({ type: "result", stages })});`;
}

function reportAfter(script: string, entry = join(folder, "main.mjs"), wallStepS = 0) {
  let wallS = 0;
  // The wall clock stands still until the solution runs.
  let isRunning = false;
  const send = 'const send = (message) => fs.writeSync(1, JSON.stringify(message) + "\\n");';
  writeFileSync(join(folder, "main.mjs"), `import fs from "node:fs"; ${send} ${script}`);
  const lab = { info, file: { fileName: "echo.lab.ts", text: "" } };
  const limits = { timeoutS: 60, stallS: 60, memoryMb: 256 };
  return checkConfined(
    { lab, seeds: { seed: 1 }, limits, readWallS: () => (wallS += isRunning ? wallStepS : 0) },
    { fileName: "a.ts", text: "1" },
    () => {
      isRunning = true;
    },
    entry,
  );
}

it.each([
  ["crashes before the solution loads", "process.abort();"],
  ["is killed from outside", `${STARTED} process.kill(process.pid, "SIGKILL");`],
  ["has an uncaught exception", `${STARTED} throw new Error("bug");`],
  ["ends without a result", STARTED],
  ["sends a result that cannot be read", `${STARTED} send({ type: "result", stages: [{}] });`],
  ["reports an error of the simulator", `${STARTED} send({ type: "error", message: "bug" });`],
  [
    "runs a lab with a misspelt fault",
    failing('The run stopped with an error: stage calm: the fault "crsh n1": …'),
  ],
  [
    "runs a lab with a broken check",
    failing("The check a could not be evaluated: echo.lab.ts:3: not written yet"),
  ],
  [
    "runs a lab with a broken client",
    failing("The client threw: echo.lab.ts:3: ReferenceError: x is not defined"),
  ],
])("there is no score if the process %s", async (_what, script) => {
  expect(await reportAfter(script)).toMatchObject({
    score: null,
    stages: [],
    error: { kind: "grader-error" },
  });
});

it("there is no score if only the wall time runs out", async () => {
  const progress = 'send({ type: "progress", done: 0, total: 1, stage: "calm", phase: "running" });';
  const report = await reportAfter(`${STARTED} ${progress} setInterval(() => {}, 1000);`, undefined, 500);
  expect(report).toEqual({
    score: null,
    stages: [],
    error: { kind: "grader-error", message: "this machine was too busy to finish the check, in stage calm" },
  });
});

it("there is no score if the process cannot be started", async () => {
  const report = await reportAfter("", join(folder, "absent", "main.mjs"));
  expect(report).toMatchObject({ score: null, error: { kind: "grader-error" } });
});

it.each([
  ["crashes V8", `${STARTED} process.abort();`, "crashed"],
  ["does not load", `${STARTED} send({ type: "invalid", message: "syntax error" });`, "invalid"],
  [
    "throws",
    failing("The solution threw an error on n1: a.ts:3: ReferenceError: x is not defined"),
    undefined,
  ],
  ["trips a check", failing("The check a could not be evaluated: echo.lab.ts:3: TypeError: null"), undefined],
])("a solution that %s has 0 points", async (_what, script, kind) => {
  const { score, error } = await reportAfter(script);
  expect([score, error?.kind]).toEqual([0, kind]);
});

it("keeps every field of a fault, also lists", async () => {
  const action = { kind: "cut", target: "n1-n2", links: ["n1-n2", "n1-n3"], groups: [["n1"], ["n2"]] };
  const { stages } = await reportAfter(failing("Lost.", action));
  expect(stages[0]?.failure?.run.inputs).toEqual([{ atUs: 1, action }]);
});
