/** The memory as a JSON file. The README describes the format. */

import { decodeBytes, err, ok, parseJson, type Result } from "../../engine/base/index.ts";
import { CAPACITY, type Entry, embed, GAIN_MAX, type Setting } from "./model/vector-store.ts";

const FORMAT = "mabeam-agent-memory";
const VERSION = 1;
const BYTES_MAX = 2_000_000;

const SETTING_RANGES = { learningRate: [0.000_01, 1], momentum: [0, 0.99], batchSize: [4, 256] } as const;
const NATS_MAX = 1e15;

/** Each number of an entry, by its path. */
const RANGES: readonly (readonly [path: string, range: readonly [number, number]])[] = [
  ...["from", "to"].flatMap((side) =>
    Object.entries(SETTING_RANGES).map(([name, range]) => [`${side}.${name}`, range] as const),
  ),
  ["loss", [0, NATS_MAX]],
  ["gain", [-GAIN_MAX, GAIN_MAX]],
  ["margin", [0, NATS_MAX]],
];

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
  const document = readJson(decodeBytes(bytes).trim());
  if (!document.ok) return document;
  const [format, version, entries] = ["format", "version", "entries"].map((key) =>
    valueAt(document.value, key),
  );
  if (format !== FORMAT) return err(`this is not an exported agent memory: "format" must be "${FORMAT}"`);
  if (version !== VERSION) return err(`"version" must be ${VERSION}; got ${shown(version)}`);
  if (!Array.isArray(entries)) return err(`"entries" must be a list; got ${shown(entries)}`);
  if (entries.length > CAPACITY)
    return err(`a memory holds at most ${CAPACITY} entries; the file has ${entries.length}`);
  for (const [i, entry] of entries.entries()) {
    for (const [path, [min, max]] of RANGES) {
      const value = valueAt(entry, path);
      if (typeof value === "number" && value >= min && value <= max) continue;
      const range = max === NATS_MAX ? `of at least ${min}` : `from ${min} to ${max}`;
      return err(`entry ${i + 1}: "${path}" must be a number ${range}; got ${shown(value)}`);
    }
  }
  return ok((entries as readonly Entry[]).map(cleanEntry));
}

function cleanEntry({ from, to, loss, gain, margin }: Entry, index: number): Entry {
  const clean = ({ learningRate, momentum, batchSize }: Setting): Setting => ({
    learningRate,
    momentum,
    batchSize,
  });
  const situation = { from: clean(from), to: clean(to), loss };
  return {
    id: `imported/${String(index + 1).padStart(3, "0")}`,
    ...situation,
    gain,
    margin,
    vector: embed(situation),
  };
}

function readJson(text: string): Result<unknown> {
  if (text === "") return err("the file is empty");
  const json = parseJson(text);
  return json.ok ? json : err(`the file is not valid JSON (${json.error})`);
}

function valueAt(root: unknown, path: string): unknown {
  return path
    .split(".")
    .reduce((value, key) => (value as Record<string, unknown> | null | undefined)?.[key], root);
}

function shown(value: unknown): string {
  if (typeof value === "object" && value !== null) return Array.isArray(value) ? "a list" : "an object";
  if (typeof value === "string") return JSON.stringify(value.slice(0, 40));
  return value === undefined ? "nothing" : String(value);
}
