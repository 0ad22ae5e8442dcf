/** Runs an exported model in ONNX Runtime. */

import { readFileSync } from "node:fs";
import { env, InferenceSession, Tensor } from "onnxruntime-web";
import { expect } from "vitest";
import { type Dataset, PIXEL_MAX, type Preprocessing, type RawValue } from "#ml/learning/index.ts";

env.wasm.numThreads = 1;

export const PENGUINS = readFileSync(new URL("../../ml/learning/data/penguins.csv", import.meta.url), "utf8");

export function pixelFeeds({ features, rows, featureCount }: Dataset): Record<string, Tensor> {
  const pixels = features.map((value) => value * PIXEL_MAX);
  return { pixels: new Tensor("float32", pixels, [rows, featureCount]) };
}

export function columnFeeds(
  { columns }: Preprocessing,
  rows: readonly (readonly RawValue[])[],
): Record<string, Tensor> {
  const feeds = columns.map((column, index) => {
    const values = rows.map((row) => row[index]);
    const tensor =
      column.kind === "category" && column.patterns !== undefined
        ? new Tensor(
            "string",
            values.map((value) => String(value ?? "")),
          )
        : new Tensor(
            "float64",
            Float64Array.from(values, (value) => Number(value ?? Number.NaN)),
          );
    return [column.name, tensor];
  });
  return Object.fromEntries(feeds);
}

/** Each output as a flat array, by name. */
export async function runOnnx(
  bytes: Uint8Array,
  feeds: Record<string, Tensor>,
): Promise<Record<string, unknown[]>> {
  const session = await InferenceSession.create(bytes);
  const outputs = Object.entries(await session.run(feeds));
  await session.release();
  return Object.fromEntries(
    outputs.map(([name, { data }]) => [name, Array.from(data as ArrayLike<unknown>)]),
  );
}

/** Within 1e-5 × max(1, |value|). */
export function expectClose(actual: readonly unknown[] | undefined, expected: readonly number[]): void {
  expect(actual).toHaveLength(expected.length);
  const errors = expected.map(
    (value, i) => Math.abs(Number(actual?.[i]) - value) / Math.max(1, Math.abs(value)),
  );
  expect(Math.max(...errors)).toBeLessThanOrEqual(1e-5);
}
