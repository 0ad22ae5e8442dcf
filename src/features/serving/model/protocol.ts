/** Requests, responses and errors as the JSON of the KServe V2 inference protocol. Tensors are named as in the ONNX export. */

import { err, ok, type Result } from "../../../engine/base/index.ts";
import { quoted } from "../../../engine/world/faults/tokens.ts";
import {
  PIXEL_MAX,
  type Preprocessing,
  type RawValue,
  softmax,
} from "../../../platform/mabeam/learning/index.ts";
import type { LearningTask } from "../../platform/index.ts";
import { largestOf } from "./measurement.ts";
import type { Inference, Rows } from "./replica.ts";

const PIXELS = "pixels";
const ROWS_MAX = 16;
const NAMES_LISTED = 20;
const DATATYPES = /^(BYTES|FP(16|32|64)|U?INT(8|16|32|64))$/;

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
  readonly data: readonly RawValue[];
}

type Encoded = { readonly rows: Rows; readonly warnings: readonly string[] };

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

function isRawValue(value: unknown): value is RawValue {
  return value === null || typeof value === "string" || Number.isFinite(value);
}

/** Expands the two short forms, an array of pixels and an object of columns. Any other text is sent as it is. */
export function requestBody(text: string, id: string): string {
  const given = parseJson(text);
  if (Array.isArray(given) && given.every(isRawValue))
    return JSON.stringify({
      id,
      inputs: [{ name: PIXELS, shape: [1, given.length], datatype: "FP32", data: given }],
    });
  if (!isRecord(given) || !Object.values(given).every(isRawValue)) return text;
  const inputs = Object.entries(given).map(([name, value]) => {
    return { name, shape: [1], datatype: typeof value === "string" ? "BYTES" : "FP64", data: [value] };
  });
  return JSON.stringify({ id, inputs });
}

export function parseRequest(
  body: string,
  task: LearningTask,
): Result<Encoded & { readonly id: string | null }> {
  const request = parseJson(body);
  if (request === undefined) return err("the request is not valid JSON");
  if (!isRecord(request) || !Array.isArray(request["inputs"]))
    return err('the request needs "inputs", an array of tensors');
  const names = task.preprocessing?.columns.map(({ name }) => name) ?? [PIXELS];
  const tensors = new Map<string, Tensor>();
  for (const input of request["inputs"]) {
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
    ? encodeColumns(ordered, task.preprocessing)
    : encodePixels(ordered[0] as Tensor, task.heldOut.featureCount);
  return encoded.ok
    ? ok({ ...encoded.value, id: typeof request["id"] === "string" ? request["id"] : null })
    : encoded;
}

function parseTensor(input: unknown, names: readonly string[]): Result<Tensor> {
  const { name, shape, datatype, data } = isRecord(input) ? input : ({} as Record<string, unknown>);
  if (
    typeof name !== "string" ||
    !Array.isArray(shape) ||
    typeof datatype !== "string" ||
    !Array.isArray(data)
  )
    return err('each input needs "name", "shape", "datatype" and "data"');
  const label = `input ${quoted(name)}`;
  if (!names.includes(name)) return err(`the model has no ${label}; it takes ${listed(names)}`);
  if (!DATATYPES.test(datatype)) return err(`${label} has the unsupported datatype ${quoted(datatype)}`);
  if (shape.length < 1 || shape.length > 2 || !shape.every((size) => Number.isSafeInteger(size) && size > 0))
    return err(`${label} needs a shape of one or two positive whole numbers`);
  const values: unknown[] = data.flat();
  if (values.length !== shape[0] * (shape[1] ?? 1))
    return err(`${label} has shape [${shape.join(", ")}] but ${values.length} values`);
  const isValid = (value: unknown): boolean =>
    isRawValue(value) && (typeof value !== "string" || datatype === "BYTES");
  if (!values.every(isValid)) return err(`${label} has a value that is not of type ${datatype}`);
  return ok({ name, shape, data: values as RawValue[] });
}

function listed(names: readonly string[]): string {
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

function encodeColumns(tensors: readonly Tensor[], preprocessing: Preprocessing): Result<Encoded> {
  const count = tensors[0]?.shape[0] ?? 0;
  if (count > ROWS_MAX) return tooManyRows(count);
  const uneven = tensors.find(({ shape, data }) => shape[0] !== count || data.length !== count);
  if (uneven !== undefined)
    return err(`input ${quoted(uneven.name)} needs shape [${count}]: one value for each row`);
  const [rows, warnings]: [Float32Array[], string[]] = [[], []];
  for (let row = 0; row < count; row++) {
    const values = tensors.map(({ data }) => data[row] ?? null);
    const encoded = preprocessing.encodeRow(values);
    if (!encoded.ok) return encoded;
    rows.push(encoded.value.features);
    warnings.push(...encoded.value.warnings, ...outliersIn(values, preprocessing));
  }
  return ok({ rows, warnings: [...new Set(warnings)] });
}

/** Such a number is clipped, so the model answers with a confidence that it has no basis for. */
function outliersIn(values: readonly unknown[], { columns, clip }: Preprocessing): string[] {
  return columns.flatMap((column, index) => {
    const value = values[index];
    if (column.kind !== "number" || typeof value !== "number") return [];
    if (Math.abs(value - column.mean) <= clip * column.deviation) return [];
    return `${quoted(column.name)} is far outside the training data, over ${clip} standard deviations from its mean`;
  });
}

export function errorResponse(status: number, error: string): Response {
  return { status, body: JSON.stringify({ error }), result: error };
}

export function inferenceResponse(
  { name, heldOut: { target, classCount } }: LearningTask,
  { version, outputs: rows }: Inference,
  { id, warnings }: { readonly id: string | null; readonly warnings: readonly string[] },
): Response {
  const shape = [rows.length];
  const rounded = (value: number): number => Number(value.toPrecision(7));
  const outputs =
    target?.kind === "regression"
      ? [
          {
            name: "value",
            shape,
            datatype: "FP64",
            data: rows.map(([value = 0]) => rounded(target.mean + value * target.deviation)),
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
            data: rows.flatMap(softmax).map(rounded),
          },
        ];
  const parameters = warnings.length === 0 ? undefined : { warning: warnings.join("; ") };
  const body = { model_name: name, model_version: String(version), id: id ?? undefined, parameters, outputs };
  return { status: 200, body: JSON.stringify(body), result: String(outputs[0]?.data[0]) };
}
