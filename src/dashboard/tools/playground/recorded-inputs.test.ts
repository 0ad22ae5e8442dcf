// @vitest-environment happy-dom
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { InputRecord } from "#worker/protocol.ts";
import { upgradeLastRun } from "../../state/migrations/local-storage.ts";
import { fieldsOf } from "../../state/storage/stored-record.ts";
import { areQueuedAtStart, readInputs, recordOf, repeatLabel } from "./recorded-inputs.ts";

const entry = (atUs: number, text: string, target = "n1"): InputRecord => ({
  atUs,
  action: { kind: "console", target, text },
});
const kill: InputRecord = { atUs: 2, action: { kind: "kill_process", target: "<n1.7>", reason: "kill" } };
const placedKill = { ...kill, unanswered: 1, place: { node: "n1", name: "Tally" } };

test("a kill keeps its context in the storage, and while a rewound run has not got to it", () => {
  const inputs = [entry(1, "a"), kill, entry(3, "b", "n2")];
  const record = recordOf(inputs, [placedKill], []);
  expect(record).toEqual([inputs[0], placedKill, inputs[2]]);
  expect(recordOf(inputs, [], record)).toEqual(record);
  expect(readInputs([...JSON.parse(JSON.stringify(record)), { atUs: 2 }, null])).toEqual(record);
  expect(repeatLabel(record)).toBe("Run the 2 entries and the kill again");
});

test("a missed kill is kept behind the same entries, and not in another session", () => {
  const [a, missed, b] = [entry(1, "a"), { ...placedKill, whyMissed: "no" }, entry(3, "b")];
  expect(recordOf([a, b], [], [a, missed])).toEqual([a, missed, b]);
  expect(recordOf([entry(1, "other")], [], [a, missed])).toEqual([entry(1, "other")]);
});

test("only entries that came with the code are queued at the start", () => {
  const lists = [
    [entry(1, "a"), entry(2, "b")],
    [entry(9, "a")],
    [entry(1, "a", "n2")],
    [entry(1, "a"), kill],
  ];
  expect(lists.map(areQueuedAtStart)).toEqual([true, false, false, false]);
});

test("the entries and the kill that release 0.5.0 stored keep their order, process and distance", () => {
  const stored = JSON.parse(readFileSync("fixtures/released/0d05e623/local-storage.json", "utf8"));
  const { entries } = fieldsOf(upgradeLastRun(JSON.parse(stored["mabeam.playground.run.cloakroom.exs"])));
  expect(readInputs(entries)).toMatchObject([
    entry(1, "Cloakroom.Top.start_link()"),
    { atUs: 2 },
    { atUs: 105_001, action: { kind: "kill_process" }, unanswered: 0, place: { name: "Cloakroom" } },
    entry(605_002, 'Cloakroom.hang("blue")'),
  ]);
});

test("a kill that 0.5.0 offered again follows the run's own entries, and a missed kill stays missed", () => {
  expect(upgradeLastRun({ entries: ["a"], earlier: [kill] })).toMatchObject({
    earlier: [entry(1, "a"), kill],
  });
  expect(upgradeLastRun({ entries: [{ ...kill, isMissed: true }], earlier: [] })).toEqual({
    entries: [{ ...kill, unanswered: 0, whyMissed: "this run has no such process" }],
    earlier: [],
  });
  const current = { entries: [entry(1, "a")], earlier: [entry(1, "b"), placedKill] };
  expect(upgradeLastRun(current)).toBe(current);
});
