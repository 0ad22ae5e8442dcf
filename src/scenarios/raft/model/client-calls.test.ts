import { expect, test } from "vitest";
import type { Json } from "#beam/world/client-events.ts";
import { clientCallsIn } from "./client-calls.ts";

type Row = readonly [
  op: string,
  value: Json,
  result: Json,
  callUs: number,
  returnUs: number,
  outcome?: string,
];

/** Each row has a client of its own. The outcomes are in the order of the returns. */
function outcomesOf(...rows: readonly Row[]): readonly string[] {
  const events = rows.flatMap(([op, value, result, callUs, returnUs, outcome = "ok"], i) => [
    { name: "client.invoked", atUs: callUs, data: { client: `c${i}`, id: 1, op, key: "r1", value } },
    { name: "client.returned", atUs: returnUs, data: { client: `c${i}`, id: 1, outcome, result } },
  ]);
  const sorted = events.map((event) => ({ ...event, node: 0, seq: 0 })).sort((a, b) => a.atUs - b.atUs);
  return clientCallsIn(sorted as never).map(({ outcome }) => outcome);
}

const first: Row = ["write", "a", "ok", 1, 2];

test.each<readonly [string, string, ...Row[]]>([
  ["overwritten before it began", "stale", ["write", "b", "ok", 3, 4]],
  ["replaced by a compare-and-set", "stale", ["cas", ["a", "b"], true, 3, 4]],
  ["left by a compare-and-set that failed", "answered", ["cas", ["x", "b"], false, 3, 4]],
  ["overwritten while it ran", "answered", ["write", "b", "ok", 3, 11]],
  ["written concurrently with another", "answered", ["write", "b", "ok", 0, 4]],
  ["followed by a write with an unknown outcome", "answered", ["write", "b", null, 3, 4, "unknown"]],
])("a read of a value that was %s is %s", (_case, expected, ...between) => {
  expect(outcomesOf(first, ...between, ["read_stale", null, "a", 10, 12]).at(-1)).toBe(expected);
});

test("an empty register is stale after the first write, and a failed read is unanswered", () => {
  const reads: readonly Row[] = [
    ["read", null, null, 3, 4],
    ["read", null, null, 5, 6, "failed"],
  ];
  expect(outcomesOf(first, ...reads)).toEqual(["answered", "stale", "unanswered"]);
});
