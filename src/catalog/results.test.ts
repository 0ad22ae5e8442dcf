// @module-tag slow
// The results that runs offer. Their ids are public: users' chapters and scripts name them.

import Papa from "papaparse";
import { expect, test } from "vitest";
import { writeSamplesCsv } from "#analysis/exports/telemetry.ts";
import { readResults } from "#analysis/run/results.ts";
import { Run } from "#analysis/run/run.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { SUMMARIES } from "./summaries.ts";

function play(id: string, seconds: number, parameters = {}, more = {}): Run {
  const { preset } = SUMMARIES.find((entry) => entry.id === id);
  const run = new Run({ ...optionsFor(id, 1, { ...preset, ...parameters }), checks: false, ...more });
  run.advance(seconds * 1e6, Number.POSITIVE_INFINITY);
  return run;
}

const valuesOf = ({ world }: Run) =>
  Object.fromEntries(readResults(world).map(({ id, value }) => [id, value]));

test("a bottleneck's results are those of queueing theory", () => {
  // The backlog grows by 100 a second, so a call that is sent after 2.5 s waits for more than 0.5 s.
  const values = valuesOf(play("bottleneck", 5, { callsPerSecond: 600, serviceMs: 2, timeoutMs: 500 }));
  expect(values["calls/answered"]).toBeCloseTo(2.5 * 600, -2);
  expect(values["calls/timed_out"]).toBeCloseTo(2 * 600, -2);
  expect(values["calls/wait"]).toBeCloseTo(5_000 / 6 / 2, -1);
});

test("a bounded mailbox drops the excess, and has the shorter wait", () => {
  const values = valuesOf(play("overload", 3, { callsPerSecond: 600, serviceMs: 2, waitingMax: 10 }));
  expect(values["dropped/drop_newest"]).toBeCloseTo(3 * 100 - 10, -1);
  expect(values["wait/drop_newest"]).toBeCloseTo(19, -1);
  expect(values["wait/keep_all"]).toBeCloseTo(3_000 / 6 / 2, -1);
});

test.each([
  ["who-gets-the-gpu", 4, ["price/price", "welfare/welfare ÷ optimum", "fairness/Jain's index"]],
  ["compute-market", 4, ["economy/price", "economy/efficiency", "economy/models_sold"]],
  ["federated", 2, ["federated/accuracy", "federated/rounds"]],
  ["learning-together", 2, ["together/accuracy", "together/alone_accuracy"]],
  ["hierarchical-consensus", 4, ["votes/decision_time", "votes/messages", "votes/fan_in"]],
])("%s has its results in a lean run too, and reading them changes no hash", (id, seconds, ids) => {
  const [sampled, lean] = [play(id, seconds), play(id, seconds, {}, { isLean: true })];
  expect(sampled.world.hash()).toBe(lean.world.hash());
  expect(valuesOf(lean)).toEqual(valuesOf(sampled));
  expect(valuesOf(lean)).toMatchObject(Object.fromEntries(ids.map((one) => [one, expect.any(Number)])));
});

test("a chart's count is a total, its level a final value, and its thresholds are no results", () => {
  const results = readResults(play("last-seats", 2).world);
  const resultOf = (id: string) => results.find((one) => one.id === id);
  expect(resultOf("sent/two_phase_commit")).toMatchObject({ kind: "total", unit: "" });
  expect(resultOf("sold/two_phase_commit")).toMatchObject({ kind: "final", unit: "tickets" });
  expect(resultOf("sold/seats")).toBeUndefined();
});

test("the samples' CSV has the results of each second after its released columns", () => {
  const { data, meta } = Papa.parse(writeSamplesCsv(play("bottleneck", 2)).trim(), { header: true });
  expect(meta.fields.join()).toBe(
    "time_s,events,processes,messages_waiting,messages_sent,messages_lost,commit_index," +
      "accuracy_mean,accuracy_low,accuracy_high,calls/timed_out,calls/wait,calls/answered",
  );
  const answered = [1, 2].map((seconds) => String(valuesOf(play("bottleneck", seconds))["calls/answered"]));
  expect(data.map((row) => row["calls/answered"])).toEqual(["", ...answered]);
});
