// The kind and the short label of an event's mark.
import { expect, test } from "vitest";
import { playFeatures, SMALL_SERVICE } from "#testing/testkit/sim/run-with-features.ts";
import { markOfEvent } from "./marks.ts";

const { world } = playFeatures({ ...SMALL_SERVICE, with: "serving" }, "").run;

test.each([
  ["serving.requests_failing", { count: 279 }, "alert", "279 requests failed in 1 s"],
  ["serving.requests_recovered", {}, "recovery", "Recovered"],
  ["alerts.raised", { title: "Service unhealthy", subject: "n1" }, "alert", "Service unhealthy"],
  ["raft.leader_elected", { term: 4, votes: 3 }, "election", "n2 leads term 4"],
])("%s is marked with its kind and a few words", (name, data, kind, label) => {
  const mark = markOfEvent({ name, data, node: 1, seq: 1, atUs: 0 }, String, world);
  expect(mark).toMatchObject({ kind, label });
});
