import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { decodeDigits } from "../../src/ml/learning/index.ts";
import { drawnRows } from "./drawn-digits.mjs";

test("digits.bin ends with the drawn digits as the pad makes them today", () => {
  const file = readFileSync(new URL("../../src/ml/learning/data/digits.bin", import.meta.url));
  const { features, labels } = decodeDigits(new Uint8Array(file)).value;
  const rows = drawnRows();
  expect([...labels.subarray(1797)]).toEqual(rows.map(({ label }) => label));
  expect(Array.from(features.subarray(1797 * 64), (value) => 16 * value).join()).toBe(
    rows.flatMap(({ pixels }) => pixels).join(),
  );
});
