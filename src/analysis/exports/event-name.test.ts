import { expect, test } from "vitest";
import { EVENT_KIND, formatTerm } from "#beam/kernel/index.ts";
import { eventName } from "./event-name.ts";

test("a message keeps its name when the trace has replaced its vector by text", () => {
  const vector = new Float32Array(300);
  const nameOf = (payload) => eventName({ kind: EVENT_KIND.message, payload });
  expect(nameOf(["weights", formatTerm(vector)])).toBe("weights");
  expect(nameOf(formatTerm(vector))).toBe(nameOf(vector));
});
