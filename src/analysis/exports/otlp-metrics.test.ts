import { expect, test } from "vitest";
import { toUcum } from "./otlp-metrics.ts";

test.each([
  ["", ""],
  ["ms", "ms"],
  ["µs", "us"],
  ["%", "%"],
  ["share", "1"],
  ["×", "1"],
  ["B", "By"],
  ["KB", "kBy"],
  ["MiB", "MiBy"],
  ["nats", "{nats}"],
  ["per s", "/s"],
  ["messages/s", "{messages}/s"],
  ["ms per s", "ms/s"],
  ["credits per cycle", "{credits}/{cycle}"],
  ["wrong {verdicts}", "{wrong_verdicts_}"],
  ["€", "{_}"],
])("%j is %j in UCUM", (unit, code) => {
  expect(toUcum(unit)).toBe(code);
});
