import { existsSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { failedAssertions, MUTATIONS, mutate } from "./mutations.mjs";

it.each(MUTATIONS)("$id still applies, and names unit tests that exist", (mutation) => {
  const source = readFileSync(mutation.file, "utf8");
  expect(mutate(source, mutation)).not.toBe(source);
  expect(mutation.tests).not.toEqual([]);
  expect(mutation.tests.filter((file) => /\.(long|soak)\./.test(file) || !existsSync(file))).toEqual([]);
});

it.each(["b", "a a"])("refuses to replace a in %j", (source) => {
  expect(() => mutate(source, { id: "x", file: "x.ts", replace: ["a", "c"] })).toThrow("not once");
});

it("counts a failed assertion, but no crash or timeout", () => {
  const assertionResults = [
    { fullName: "passes", failureMessages: [] },
    { fullName: "crashes", failureMessages: ["TypeError: x is not a function"] },
    { fullName: "hangs", failureMessages: ["Error: Test timed out in 120000ms."] },
    { fullName: "asserts", failureMessages: ["AssertionError: expected 1 to be 2"] },
  ];
  expect(failedAssertions({ assertionResults })).toEqual(["asserts"]);
});
