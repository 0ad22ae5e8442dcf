// Each kind of check, with words that the facts bear out and words that they do not.
import { expect, test } from "vitest";
import { readCheck } from "./check.ts";
import type { Facts } from "./facts.ts";
import { whyFalse } from "./judge-claim.ts";

const FACTS: Facts = {
  scenario: "example",
  outcome: "n2 leads after 523\u00a0ms, with 13 of 15 votes.",
  shows: [
    "1,200 waiting",
    "error 2.46 %",
    "Three restarts",
    "1\u00a0379 failed of 2\u00a0000\u00a0000",
    "vector 1 200",
    "3 waits of 100 ms",
  ],
  story: ["Restarted b.", "Restarted b.", "Gave up after 3.5 s."],
  charts: { "queue/length": 40 },
  results: [
    { id: "calls/wait", title: "Wait", unit: "ms", kind: "mean", value: 1_500 },
    { id: "failed/is told", title: "Failed", unit: "%", kind: "final", value: 0.2 },
    { id: "telemetry_measurements/cart.items", title: "cart.items", unit: "", kind: "final", value: 4 },
    { id: "price/price", title: "Price", unit: "", kind: "final", value: null },
  ],
  invariants: ["one_leader", "durable"],
  violated: ["durable"],
};

function holds(words: string, text: string): boolean {
  const check = readCheck(text, words);
  if (!check.ok) throw new Error(check.error);
  return whyFalse(check.value, words, FACTS) === undefined;
}

test.each([
  [
    "outcome: after # ms",
    ["523 ms", "about 500 ms", "at least 523", "less than 600"],
    ["524 ms", "23 ms", "about 400", "more than 523", "at most 500"],
  ],
  ["outcome: leads * # of # votes", ["13 of 15", "thirteen of fifteen"], ["3 of 15", "15 of 13", "13 of 1"]],
  ["chart: telemetry_measurements/cart.items", ["4"], ["5"]],
  ["shows: # waiting", ["1,200", "1200"], ["200", "1"]],
  ["shows: # failed", ["1,379", "1379", "1\u00a0379", "1 379", "more than 1000"], ["379", "at most 500"]],
  ["shows: failed of #", ["2,000,000", "2 000 000"], ["2"]],
  ["shows: # waits of # ms", ["3 100 ms waits", "3\u00a0100 ms waits"], ["3 101 ms waits"]],
  ["shows: vector # #", ["1 200"], ["1 201"]],
  ["shows: error #%", ["2.5%", "2.46 %", "2%"], ["2.4%", "46%"]],
  ["shows: # restarts", ["3", "three"], ["two"]],
  ["count: restarted b", ["twice", "2 restarts"], ["three restarts", "no restart"]],
  ["count: restarted a", ["no restart"], ["once"]],
  ["chart: queue/length", ["40 messages"], ["41 messages"]],
  ["result: calls/wait", ["1500", "1500 ms", "at most 2 s"], ["at most 1 s", "at least 2 s", "2 ms"]],
  ["result: price/price", [], ["0", "at most 5"]],
])("%s", (text, right, wrong) => {
  expect([...right, ...wrong].filter((words) => holds(words, text))).toEqual(right);
});

test.each([
  ["story: gave up", true],
  ["shows: 1 379 failed", true],
  ["shows: 1,379 failed", true],
  ["shows: 379 failed", false],
  ["story: n2 leads", false],
  ["not story: restarted a", true],
  ["not story: restarted b", false],
  ["outcome: 3 of 15", false],
  ["outcome: 13 of 1", false],
  ["story: after 3", false],
  ["result: calls/wait = 1500", true],
  ["result: calls/wait = 1.5 s", true],
  ["result: calls/wait = 2 s", false],
  ["result: calls/wait>1499", true],
  ["result: calls/wait > 1500", false],
  ["result: calls/wait >= 1500 ms", true],
  ["result: calls/wait ≥ 2 s", false],
  ["result: calls/wait < 1.5 s", false],
  ["result: calls/wait <= 1.5 s", true],
  ["not result: calls/wait ≤ 1 s", true],
  ["result: failed/is told = 0", false],
  ["result: failed/is told < 1%", true],
  ["result: price/price = 0", false],
  ["not result: calls/wiat > 0", false],
  ["invariants: durable", true],
  ["invariants: one_leader", false],
  ["invariants: hold", false],
  ["not invariants: one_leeder", false],
])("%s is %s", (text, expected) => {
  expect(holds("so it is", text)).toBe(expected);
});

test.each([
  ["result: calls/wait", "calls wait", "as in “result: calls/wait > 0”"],
  ["result: calls/wait > 1 s", "calls wait 3 s", "does not read 3 in “calls wait 3 s”: leave out"],
  ["result: calls/wait == 0", "calls wait", "is not a comparison"],
  ["result: calls/wait > long", "calls wait", "is not a comparison"],
])("“%s” is refused for “%s”", (text, words, cause) => {
  expect(readCheck(text, words).error).toContain(cause);
});
