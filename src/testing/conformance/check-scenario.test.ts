/** Scenarios that the language cannot express are refused before they run. */
import { expect, test } from "vitest";
import type { Op } from "./json.ts";
import { runScenario } from "./run-case.ts";

const run = (op: Op) => runScenario({ actors: ["a"], steps: [{ advance: 1 }, { p: "a", ops: [op] }] });

test.each<[Op, string]>([
  [
    { op: "ag.get", to: "g", fn: { f: "Add", n: 4 } },
    'step 1: the function "f" is "Add"; expected one of id, add',
  ],
  [{ op: "ag.get", to: "g", fn: { f: "add", n: "4" } }, '"n" of add is "4"; expected a number'],
  [{ op: "ag.get", to: "g", fn: JSON.parse('{"f":"sleep","then":{"f":"sub"}}') }, '"sub"'],
  [{ op: "sleep", ms: "100" }, '"ms" is "100"; expected a number, not text'],
  [{ op: "spawn", as: "b", ops: [{ op: "recv", timeout: "5" }] }, '"timeout" is "5"'],
  [{ op: "spawn", as: "b", ops: [{ op: "constructor" }] }, 'no operation "constructor"'],
  [{ op: "spawn", as: "b", how: "Link" }, '"how" of spawn is "Link"'],
  [{ op: "spawn", as: "b", trap: "true" }, "expected true or false"],
  [{ op: "ts.stream", sup: "s", opts: [["max_concurrency", "2"]] }, '"max_concurrency" is "2"'],
  [{ op: "gs.call", to: "s", cb: { ret: { k: "Reply" } } }, '"k" of a return value is "Reply"'],
  [{ op: "send", to: "a", msg: { tuple: [1] } }, "a term is"],
])("%j is refused", (op, message) => {
  expect(() => run(op)).toThrow(message);
});

test("a timeout that OTP refuses runs, and raises as in OTP", () => {
  for (const timeout of ["soon", 1.5, -1])
    expect(run({ op: "recv", timeout }).steps[1]).toEqual({
      p: { a: [["recv", { raise: ["error", "timeout_value"] }]] },
    });
});
