// Which of a run's incidents the demo rewinds to.

import { expect, test } from "vitest";
import { factsOf } from "./facts.ts";

const record = (failed: number, earlier = []) => ({
  impact: { failed, harmedSeconds: 1 },
  endUs: 1,
  responses: [],
  earlier,
});

function harmOf(incident) {
  const data = { loop: {}, picture: { nodes: [] }, chart: {} };
  const overview = { data, prediction: null, requests: { clients: {} } };
  return factsOf({ assigns: { run: { incident }, overview } }).harm;
}

test("the harm is that of the incident with the most failed requests, and of the newest in a tie", () => {
  const [kill, surge] = [record(1), record(400)];
  expect(harmOf(record(3, [kill, surge]))).toBe(surge);
  expect(harmOf(record(3, [surge, record(5)]))).toBe(surge);
  for (const crash of [record(400, [kill, surge]), record(900, [kill, surge])])
    expect(harmOf(crash)).toBe(crash);
});
