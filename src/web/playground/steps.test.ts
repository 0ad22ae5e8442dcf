import { expect, test } from "vitest";
import type { InputRecord } from "../../host/protocol.ts";
import { isStoredStep, repeatLabel, splitAtKill, stepsOf } from "./steps.ts";

const entry = (atUs: number, text: string): InputRecord => ({
  atUs,
  action: { kind: "console", target: "n1", text },
});
const kill: InputRecord = { atUs: 2, action: { kind: "kill_process", target: "<n1.7>", reason: "kill" } };
const place = { node: "n1", name: "Tally" };

test("a kill stays between its entries, and keeps its process while a reloaded run has not got to it", () => {
  const inputs = [entry(1, "a"), kill, entry(3, "b")];
  const steps = stepsOf(inputs, [{ atUs: 2, place }], []);
  expect(steps).toEqual(["a", { ...kill, place, untilNextUs: 1 }, "b"]);
  expect(stepsOf(inputs, [], steps)).toEqual(steps);
  expect(splitAtKill(steps)).toEqual([["a"], steps.slice(1)]);
  expect(repeatLabel(steps)).toBe("Run the 2 entries and the kill again");
  expect([...JSON.parse(JSON.stringify(steps)), { atUs: 2 }].map(isStoredStep)).toEqual([
    true,
    true,
    true,
    false,
  ]);
});

test("a missed kill is kept behind the same entries, and not in another session", () => {
  const missed = { ...kill, place, isMissed: true };
  expect(stepsOf([entry(1, "a"), entry(3, "b")], [], ["a", missed])).toEqual(["a", missed, "b"]);
  expect(stepsOf([entry(1, "other")], [], ["a", missed])).toEqual(["other"]);
});
