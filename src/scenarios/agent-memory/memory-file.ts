/**
 * The agents' memory as a JSON file:
 *
 * ```json
 * { "format": "mabeam-agent-memory", "version": 1, "entries": [{
 *   "from": { "learningRate": 0.01, "momentum": 0.5, "batchSize": 32 },
 *   "to": { "learningRate": 0.03, "momentum": 0.5, "batchSize": 32 },
 *   "loss": 2.3, "gain": 0.12, "margin": 0.02 }] }
 * ```
 *
 * `from` and `to` may also have `optimiser` and `hiddenUnits`. `loss`, `gain` and `margin` are in nats. An export also has
 * each entry's `id` and `vector`, which an import computes anew. Every agent starts with the imported entries.
 *
 * @format Agent memory
 */

import * as v from "valibot";
import { decodeFile, err, ok, parseJson, type Result } from "#beam/base/index.ts";
import { OPTIMISERS } from "#ml/learning/index.ts";
import { CAPACITY, type Entry, embed, GAIN_MAX } from "./model/vector-store.ts";

const FORMAT = "mabeam-agent-memory";
const VERSION = 1;
/**
 * The size of a file with the agents' memory.
 *
 * @limit Features
 */
const BYTES_MAX = 2_000_000;

const NATS_MAX = 1e15;

function number(min: number, max: number): v.GenericSchema<number> {
  const message = `a number ${max === NATS_MAX ? `of at least ${min}` : `from ${min} to ${max}`}`;
  return v.pipe(v.number(message), v.minValue(min, message), v.maxValue(max, message));
}

/** An object whose absent fields, even all of them, are reported with their own message. */
function fields<Entries extends v.ObjectEntries>(
  entries: Entries,
): v.GenericSchema<unknown, v.InferOutput<v.ObjectSchema<Entries, undefined>>> {
  const required = Object.keys(entries).filter((key) => entries[key]?.type !== "optional");
  const absent = Object.fromEntries(required.map((key) => [key, undefined]));
  return v.pipe(
    v.unknown(),
    v.transform((given) => ({ ...absent, ...(typeof given === "object" && given) })),
    v.object(entries),
  );
}

const SETTING = fields({
  learningRate: number(0.000_01, 1),
  momentum: number(0, 0.99),
  batchSize: number(4, 256),
  optimiser: v.optional(v.picklist(OPTIMISERS, '"sgd" or "adam"')),
  hiddenUnits: v.optional(number(4, 256)),
});
const ENTRY = fields({
  from: SETTING,
  to: SETTING,
  loss: number(0, NATS_MAX),
  gain: number(-GAIN_MAX, GAIN_MAX),
  margin: number(0, NATS_MAX),
});
const DOCUMENT = fields({
  version: v.literal(VERSION, String(VERSION)),
  entries: v.array(v.unknown(), "a list"),
});

export function memoryDocument(entries: readonly Entry[]): object {
  return { format: FORMAT, version: VERSION, entries };
}

export function whyTooLarge(bytes: number): string | undefined {
  return bytes > BYTES_MAX
    ? `the file is too large: the limit for a memory is ${BYTES_MAX / 1_000_000} MB`
    : undefined;
}

/** Entries are numbered anew, since the new run reuses the old ids, and their vectors are computed again. */
export function parseMemory(bytes: Uint8Array): Result<readonly Entry[]> {
  const tooLarge = whyTooLarge(bytes.length);
  if (tooLarge !== undefined) return err(tooLarge);
  const text = decodeFile(bytes);
  const document = text.ok ? readJson(text.value.trim()) : text;
  if (!document.ok) return document;
  if (!v.is(v.object({ format: v.literal(FORMAT) }), document.value))
    return err(`this is not an exported agent memory: "format" must be "${FORMAT}"`);
  const file = v.safeParse(DOCUMENT, document.value);
  if (!file.success) return err(problemText(file.issues[0]));
  const given = file.output.entries;
  if (given.length > CAPACITY)
    return err(`a memory holds at most ${CAPACITY} entries; the file has ${given.length}`);
  const entries: Entry[] = [];
  for (const [index, one] of given.entries()) {
    const entry = v.safeParse(ENTRY, one);
    if (!entry.success) return err(`entry ${index + 1}: ${problemText(entry.issues[0])}`);
    entries.push({
      id: `imported/${String(index + 1).padStart(3, "0")}`,
      ...entry.output,
      vector: embed(entry.output),
    });
  }
  return ok(entries);
}

function problemText(issue: v.BaseIssue<unknown>): string {
  return `"${v.getDotPath(issue)}" must be ${issue.message}; got ${shown(issue.input)}`;
}

function readJson(text: string): Result<unknown> {
  if (text === "") return err("the file is empty");
  const json = parseJson(text);
  return json.ok ? json : err(`the file is not valid JSON (${json.error})`);
}

function shown(value: unknown): string {
  if (typeof value === "object" && value !== null) return Array.isArray(value) ? "a list" : "an object";
  if (typeof value === "string") return JSON.stringify(value.slice(0, 40));
  return value === undefined ? "nothing" : String(value);
}
