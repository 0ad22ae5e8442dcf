/** The command believes only as much of a confined process as fits the lab. */

import { expect, it } from "vitest";
import type { LabInfo } from "#analysis/labs/results.ts";
import { parseMessage } from "./protocol.ts";
import { reportOf } from "./report.ts";

const LAB = {
  id: "echo",
  checks: [{ id: "answers", kind: "progress", title: "Every request is answered." }],
  stages: [
    { id: "calm", title: "Calm", points: 30, seeds: 2 },
    { id: "storm", title: "Storm", points: 70, seeds: 2 },
  ],
} as unknown as LabInfo;

const run = { inputs: [], untilUs: 5, hash: "ab" };
const failure = {
  check: "answers",
  cause: "No.",
  seed: 1,
  atUs: 5,
  faults: [],
  episodes: 0,
  episodesBeforeShrinking: 0,
  run,
};
const calm = { id: "calm", seedsPassed: 2, budget: null, failure: null };
const storm = { id: "storm", seedsPassed: 1, budget: null, failure };

function report(stages: readonly unknown[]) {
  const message = parseMessage(JSON.stringify({ type: "result", score: 100, stages }));
  return message?.type === "result" ? reportOf(LAB, { seed: 1 }, message.stages) : undefined;
}

it("computes the score from the lab's points", () => {
  const claims = { points: 1_000, earned: 1_000, passed: true };
  expect(
    report([
      { ...calm, ...claims },
      { ...storm, ...claims },
    ]),
  ).toMatchObject({
    score: 30,
    stages: [{ earned: 30 }, { earned: 0, passed: false, failure: { kind: "progress" } }],
  });
});

it.each([
  ["a stage is missing", [calm]],
  ["a stage is repeated", [calm, calm]],
  ["a stage passed without all its seeds", [calm, { ...storm, failure: null }]],
  ["the check is not the lab's", [calm, { ...storm, failure: { ...failure, check: "other" } }]],
  ["a field has another type", [calm, { ...storm, failure: { ...failure, cause: {} } }]],
])("has no result if %s", (_why, stages) => {
  expect(report(stages)).toBeUndefined();
});

it("takes neither files nor terminal commands from the process", () => {
  const forged = { ...run, scenario: "other", parameters: { code: "x" }, attachments: { x: "code" } };
  const cause = `\u001b]0;title\u0007\n${"x".repeat(5_000)}`;
  const kept = report([calm, { ...storm, failure: { ...failure, cause, run: forged } }])?.stages[1]?.failure;
  expect(kept?.cause).toMatch(/^\uFFFD\]0;title\uFFFD x{1,600}…$/);
  expect(kept?.run).toMatchObject({ scenario: "lab-echo", parameters: { stage: "storm" } });
  expect(JSON.stringify(kept?.run)).not.toContain("code");
});

it.each(["", "null", "{", '{"type":"result"}'])("does not take %j for a message", (line) => {
  expect(parseMessage(line)).toBeUndefined();
});
