/**
 * Requests, responses and errors are the JSON of the KServe V2 inference protocol, and tensors are named as in the ONNX
 * export. A request may also be an array of 64 pixels from 0 to 16, or an object with a value for each column, such as
 * `{"island": "Biscoe", "sex": null, …}`.
 *
 * - Each value must be of its tensor's `datatype`, in range and, for integers, whole. `null` is a missing value.
 * - A date or a number with a unit is sent as the file writes it.
 * - A boolean fits a column of true and false, yes and no, or 0 and 1.
 * - `outputs` selects and orders the tensors of the response. A ridge classifier has no `probabilities`.
 *
 * An error has the status 400 for a bad request, 429 if the node's pool is full, 502 if the connection to the node was closed,
 * 503 without a version or replica or after too long in the queue, and 504 if the gateway did not answer.
 *
 * @format Inference request
 */

import * as v from "valibot";
import { err, ok, type Result } from "#beam/base/index.ts";
import { quoted } from "#beam/world/faults/tokens.ts";
import type { LearningTask } from "#mabeam/platform/index.ts";
import { PIXEL_MAX, type Preprocessing } from "#ml/learning/index.ts";
import { largestOf, probabilitiesOf } from "./measurement.ts";
import type { Inference, Rows } from "./replica.ts";
import { encodeRow, requestColumns } from "./served-rows.ts";

const PIXELS = "pixels";
/**
 * Rows in an inference request.
 *
 * @limit Features
 */
const ROWS_MAX = 16;
const NAMES_LISTED = 20;

const LIST = v.array(v.unknown());
const REQUEST = v.looseObject({ inputs: LIST });
const TENSOR = v.object({ name: v.string(), shape: LIST, datatype: v.string(), data: LIST });
const SHAPE = v.pipe(
  v.array(v.pipe(v.number(), v.safeInteger(), v.minValue(1))),
  v.minLength(1),
  v.maxLength(2),
);
const OUTPUTS = v.array(v.object({ name: v.string() }));

export type Response = {
  readonly status: number;
  /** JSON. */
  readonly body: string;
  /** The first row's prediction, or the error. */
  readonly result: string;
};

interface Tensor {
  readonly name: string;
  readonly shape: readonly number[];
  readonly data: readonly Element[];
}

type Encoded = { readonly rows: Rows; readonly warnings: readonly string[] };

/** What a request says about its response. */
export type Asked = {
  readonly id: string | null;
  readonly warnings: readonly string[];
  /** The names of the outputs to return, in order. Absent for all. */
  readonly outputs?: readonly string[];
};

/** Undefined for invalid JSON. The parser's own message differs between JavaScript engines, so it must not enter a run. */
function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Expands the two short forms, an array of pixels and an object of columns. Any other text is sent as it is. */
export function requestBody(text: string, id: string): string {
  const given = parseJson(text);
  if (Array.isArray(given) && given.every(isElement))
    return JSON.stringify({
      id,
      inputs: [{ name: PIXELS, shape: [1, given.length], datatype: "FP32", data: given }],
    });
  if (!isRecord(given) || !Object.values(given).every(isElement)) return text;
  const inputs = Object.entries(given).map(([name, value]) => {
    const datatype = typeof value === "string" ? "BYTES" : typeof value === "boolean" ? "BOOL" : "FP64";
    return { name, shape: [1], datatype, data: [value] };
  });
  return JSON.stringify({ id, inputs });
}

export function parseRequest(body: string, task: LearningTask): Result<Encoded & Asked> {
  const request = parseJson(body);
  if (request === undefined) return err("the request is not valid JSON");
  if (!v.is(REQUEST, request))
    return err(
      'the request needs "inputs", an array of tensors, or a number, text, boolean or null for each column',
    );
  const names = requestColumns(task) ?? [PIXELS];
  const tensors = new Map<string, Tensor>();
  for (const input of request.inputs) {
    const tensor = parseTensor(input, names);
    if (!tensor.ok) return tensor;
    if (tensors.has(tensor.value.name)) return err(`input ${quoted(tensor.value.name)} is given twice`);
    tensors.set(tensor.value.name, tensor.value);
  }
  const absent = names.find((name) => !tensors.has(name));
  if (absent !== undefined)
    return err(
      `input ${quoted(absent)} is absent${task.preprocessing ? "; send null for a missing value" : ""}`,
    );
  const ordered = names.map((name) => tensors.get(name) as Tensor);
  const encoded = task.preprocessing
    ? encodeColumns(ordered, task.preprocessing, task)
    : encodePixels(ordered[0] as Tensor, task.heldOut.featureCount);
  if (!encoded.ok) return encoded;
  const outputs = parseOutputs(request["outputs"] ?? [], task);
  if (!outputs.ok) return outputs;
  const id = typeof request["id"] === "string" ? request["id"] : null;
  return ok({ ...encoded.value, id, ...(outputs.value.length > 0 && { outputs: outputs.value }) });
}

function parseOutputs(given: unknown, { heldOut }: LearningTask): Result<readonly string[]> {
  if (!v.is(OUTPUTS, given)) return err('"outputs" must be an array of objects with a "name"');
  const names = given.map(({ name }) => name);
  const known = heldOut.target?.kind === "regression" ? ["value"] : ["label", "probabilities"];
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined)
    return err(`the model has no output ${quoted(unknown)}; it gives ${quotedNames(known)}`);
  return ok([...new Set(names)]);
}

function parseTensor(input: unknown, names: readonly string[]): Result<Tensor> {
  if (!v.is(TENSOR, input)) return err('each input needs "name", "shape", "datatype" and "data"');
  const { name, shape, datatype, data } = input;
  const label = `input ${quoted(name)}`;
  if (!names.includes(name)) return err(`the model has no ${label}; it takes ${quotedNames(names)}`);
  if (!isSupported(datatype)) return err(`${label} has the unsupported datatype ${quoted(datatype)}`);
  if (!v.is(SHAPE, shape)) return err(`${label} needs a shape of one or two positive whole numbers`);
  const values: unknown[] = data.flat();
  if (values.length !== shape.reduce((count, size) => count * size))
    return err(`${label} has shape [${shape.join(", ")}] but ${values.length} values`);
  for (const value of values) {
    const problem = whyNotOfType(value, datatype);
    if (problem !== undefined) return err(`${label} has a value that is not of type ${datatype}: ${problem}`);
  }
  return ok({ name, shape, data: values as Element[] });
}

function quotedNames(names: readonly string[]): string {
  const more = names.length > NAMES_LISTED ? ` and ${names.length - NAMES_LISTED} more` : "";
  return names.slice(0, NAMES_LISTED).map(quoted).join(", ") + more;
}

function tooManyRows(count: number): Result<never> {
  return err(`a request may have at most ${ROWS_MAX} rows; got ${count}`);
}

function encodePixels({ shape, data }: Tensor, width: number): Result<Encoded> {
  if (shape[1] !== width)
    return err(`input "${PIXELS}" needs shape [rows, ${width}]; got [${shape.join(", ")}]`);
  if (data.length > ROWS_MAX * width) return tooManyRows(data.length / width);
  const wrong = data.findIndex((pixel) => typeof pixel !== "number" || pixel < 0 || pixel > PIXEL_MAX);
  if (wrong >= 0)
    return err(
      `pixels are numbers from 0 to ${PIXEL_MAX}; value ${wrong + 1} is ${quoted(String(data[wrong]))}`,
    );
  const rows = Array.from({ length: data.length / width }, (_, row) =>
    Float32Array.from(data.slice(row * width, (row + 1) * width), (pixel) => Number(pixel) / PIXEL_MAX),
  );
  return ok({ rows, warnings: [] });
}

function encodeColumns(
  tensors: readonly Tensor[],
  preprocessing: Preprocessing,
  task: LearningTask,
): Result<Encoded> {
  const count = tensors[0]?.shape[0] ?? 0;
  if (count > ROWS_MAX) return tooManyRows(count);
  const uneven = tensors.find(({ shape, data }) => shape[0] !== count || data.length !== count);
  if (uneven !== undefined)
    return err(`input ${quoted(uneven.name)} needs shape [${count}]: one value for each row`);
  const [rows, warnings]: [Float32Array[], string[]] = [[], []];
  for (let row = 0; row < count; row++) {
    const values = tensors.map(({ data }) => data[row] ?? null);
    const encoded = encodeRow(preprocessing, task, values);
    if (!encoded.ok) return encoded;
    rows.push(encoded.value.features);
    warnings.push(...encoded.value.warnings);
  }
  return ok({ rows, warnings: [...new Set(warnings)] });
}

export function errorResponse(status: number, error: string): Response {
  return { status, body: JSON.stringify({ error }), result: error };
}

/** A prediction of exactly 0 must not come out as the rounding error of its standardisation. */
function unscaled(value: number, mean: number, deviation: number): number {
  return value === -mean / deviation ? 0 : mean + value * deviation;
}

export function inferenceResponse(
  { name, heldOut: { target, classCount } }: LearningTask,
  { version, outputs: rows, classScores }: Inference,
  { id, warnings: aboutRows, outputs: wanted }: Asked,
): Response {
  const shape = [rows.length];
  const rounded = (value: number): number => Number(value.toPrecision(7));
  const probabilities = rows.flatMap((row) => probabilitiesOf(row, classScores) ?? []).map(rounded);
  const all =
    target?.kind === "regression"
      ? [
          {
            name: "value",
            shape,
            datatype: "FP64",
            data: rows.map(([value = 0]) => rounded(unscaled(value, target.mean, target.deviation))),
          },
        ]
      : [
          {
            name: "label",
            shape,
            datatype: target ? "BYTES" : "INT64",
            data: rows.map(largestOf).map((index) => target?.classes[index] ?? index),
          },
          {
            name: "probabilities",
            shape: [rows.length, classCount],
            datatype: "FP32",
            data: probabilities,
          },
        ].filter(({ data }) => data.length > 0);
  const outputs = wanted?.flatMap((one) => all.filter((output) => output.name === one)) ?? all;
  const isIncomplete = wanted !== undefined && outputs.length < wanted.length;
  const warnings = isIncomplete ? [...aboutRows, `version ${version} gives no probabilities`] : aboutRows;
  const parameters = warnings.length === 0 ? undefined : { warning: warnings.join("; ") };
  const body = { model_name: name, model_version: String(version), id: id ?? undefined, parameters, outputs };
  return { status: 200, body: JSON.stringify(body), result: String(all[0]?.data[0]) };
}

// The tensor datatypes of the KServe V2 protocol, and the JSON values that each takes.

/** Null, which the protocol lacks, is a missing value of any type. */
type Element = number | string | boolean | null;

interface Datatype {
  /** Completes "it takes …". */
  readonly takes: string;
  readonly accepts: (value: Element) => boolean;
}

function float(max: number): Datatype {
  return {
    takes: `numbers up to ±${max}`,
    accepts: (value) => typeof value === "number" && Math.abs(value) <= max,
  };
}

/** `JSON.parse` rounds the largest 64-bit integers to the bound's nearest double, so that is what they are compared with. */
function integer(min: bigint, max: bigint): Datatype {
  return {
    takes: `whole numbers from ${min} to ${max}`,
    accepts: (value) =>
      Number.isInteger(value) && Number(value) >= Number(min) && Number(value) <= Number(max),
  };
}

const DATATYPES: ReadonlyMap<string, Datatype> = new Map([
  ["BOOL", { takes: "true or false", accepts: (value) => typeof value === "boolean" }],
  // A cell of a table may be a number even if its column has text.
  ["BYTES", { takes: "text", accepts: (value) => typeof value !== "boolean" }],
  ["FP16", float(65_504)],
  ["FP32", float(3.4028235e38)],
  ["FP64", float(Number.MAX_VALUE)],
  ...[8n, 16n, 32n, 64n].flatMap((bits): [string, Datatype][] => [
    [`INT${bits}`, integer(-(1n << (bits - 1n)), (1n << (bits - 1n)) - 1n)],
    [`UINT${bits}`, integer(0n, (1n << bits) - 1n)],
  ]),
]);

function isSupported(datatype: string): boolean {
  return DATATYPES.has(datatype);
}

function isElement(value: unknown): value is Element {
  return value === null || typeof value === "string" || typeof value === "boolean" || Number.isFinite(value);
}

/** For a supported datatype. */
function whyNotOfType(value: unknown, datatype: string): string | undefined {
  const { takes, accepts } = DATATYPES.get(datatype) as Datatype;
  if (value === null || (isElement(value) && accepts(value))) return undefined;
  const shown =
    typeof value === "object" ? "an array or object" : typeof value === "string" ? quoted(value) : value;
  return `it takes ${takes}; got ${shown}`;
}
