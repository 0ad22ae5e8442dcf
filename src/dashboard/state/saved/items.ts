/**
 * The records of saved work. They are a released format: fields may be added, and any other change
 * needs a new `version`.
 *
 * Invariant: `data` comes back exactly as it was given, also with fields that the schemas here do not name.
 */

import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import * as v from "valibot";
import { err, ok, type Result } from "#beam/base/index.ts";
import { isReference } from "#beam/world/attachments.ts";
import type { BranchesRequest } from "#worker/protocol.ts";

const VERSION = 1;
/** As in a file's reference. */
const HASH_BYTES = 16;
const DATE_MAX_MS = 8.64e15;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const moment = v.object({ nowUs: count, steps: count });
const fields = v.record(v.string(), v.unknown());

const branches = v.object({
  open: v.string(),
  plans: v.array(
    v.object({
      id: v.string(),
      name: v.string(),
      parent: v.nullable(v.string()),
      fork: moment,
      inputs: v.array(v.object({ atUs: count, action: v.object({ kind: v.string(), target: v.string() }) })),
      frontierUs: count,
      left: moment,
    }),
  ),
});

/** One root, parents before their children, and an open branch that exists. */
function isTree({ open, plans }: v.InferOutput<typeof branches>): boolean {
  const ids = plans.map(({ id }) => id);
  const hasParents = plans.every(({ id, parent }, index) =>
    index === 0 ? id === "main" && parent === null : ids.slice(0, index).includes(parent ?? ""),
  );
  return hasParents && ids.includes(open);
}

const link = v.pipe(v.string(), v.startsWith("#/run/"));
const ended = v.picklist(["done", "stopped"]);
const repeatedRun = v.object({
  scenario: v.string(),
  parameters: fields,
  inputs: v.array(fields),
  untilUs: count,
});
const sweepPlan = v.object({ sweep: repeatedRun, varied: v.array(fields), jobs: v.array(fields) });
const finishedRuns = v.array(
  v.object({ values: v.array(v.unknown()), seed: v.number(), outcome: v.nullable(fields) }),
);

/**
 * The `data` of an item depends on its kind:
 * @format Saved work
 */
const DATA = {
  /**
   * `link`, `scenario`, `seed`, `atUs` and `branches`, which has the id of the `open` one and `plans`, parents first.
   * A plan has `id`, `name`, `parent`, `inputs` as in a journal, `frontierUs`, and the moments `fork` and `left` as `{
   * nowUs, steps }`. The item's files are those that the link leaves out.
   */
  run: v.object({
    link,
    scenario: v.string(),
    seed: v.number(),
    atUs: count,
    branches: v.pipe(branches, v.check(isTree)),
  }),
  /** `data`, the value of that parameter, and `settings`, the parameters that say how the table is read. */
  table: v.object({ data: v.string(), settings: fields }),
  /**
   * The table's `name`, the training's `order`, and `result`, which is what `mabeam train --json` prints. The item's
   * file is the model file.
   */
  model: v.object({
    name: v.string(),
    order: v.object({ parameters: fields }),
    result: v.object({ report: fields }),
  }),
  /** Empty. Its file is the model that was given to the Predict tab. */
  modelFile: v.object({}),
  /** The `lines` and the `encoding`, if the user chose them. Its file has the rows that were given to the Predict tab. */
  rows: v.object({}),
  /**
   * A sweep that has ended: the `engine` version that ran it, the `link` of its page, its `form`, `baseKey`, which identifies the run
   * that it repeats, `status` (`done` or `stopped`), `plan` and `runs`. The plan has the repeated run as `sweep`, the `varied` factors
   * and the `jobs`. A run has `values`, `seed`, and its `outcome` or `error`. The item's files are those that the runs name.
   */
  sweep: v.object({
    ...{ engine: v.string(), link, form: fields, baseKey: v.string() },
    ...{ status: ended, plan: sweepPlan, runs: finishedRuns },
  }),
  /**
   * A search for good values: `engine`, `link`, `baseKey` and `status` as for a sweep, the `plan` with the repeated `run`, and the
   * `state` with its finished `runs` and the advised `ranges`.
   */
  search: v.object({
    ...{ engine: v.string(), link, baseKey: v.string(), status: ended },
    plan: v.object({ run: repeatedRun, variables: v.array(fields) }),
    state: v.object({ runs: finishedRuns }),
  }),
  /** A multi-seed run: `engine`, `status`, `plan` and `runs` as for a sweep. */
  seeds: v.object({ engine: v.string(), status: ended, plan: sweepPlan, runs: finishedRuns }),
  /** A seed search: `engine`, `hunt` with its `status`, `request` and `progress`, and `shrink`, which is null unless the failure was shrunk. */
  seedSearch: v.object({
    engine: v.string(),
    hunt: v.object({ status: ended, request: fields, progress: fields }),
    shrink: v.nullable(fields),
  }),
  /**
   * A tab's comparison: the `link` and `baseKey` of run A, and the `variation` that makes run B. Its `kind` is `parameter`,
   * `features`, `seed`, `without_input`, `bug`, `branch` or `run`. Both runs are computed again when it is opened.
   */
  comparison: v.object({ link, baseKey: v.string(), variation: v.object({ kind: v.string() }) }),
};

export type ItemKind = keyof typeof DATA;

const MEASUREMENT_KINDS = [
  "sweep",
  "search",
  "seeds",
  "seedSearch",
  "comparison",
] as const satisfies readonly ItemKind[];
export type MeasurementKind = (typeof MEASUREMENT_KINDS)[number];

export function isMeasurement(kind: ItemKind): kind is MeasurementKind {
  return MEASUREMENT_KINDS.some((one) => one === kind);
}

export interface RunData {
  readonly link: string;
  readonly scenario: string;
  readonly seed: number;
  readonly atUs: number;
  readonly branches: BranchesRequest;
}

export interface ItemContent {
  /** The same in all tabs that have this piece of work. */
  readonly key: string;
  readonly kind: ItemKind;
  /** With `detail`, what the list of saved work shows. */
  readonly title: string;
  readonly detail: string;
  /** The references of the files that are kept for it. */
  readonly files: readonly string[];
  /** Unknown fields in it are kept. */
  readonly data: object;
}

/**
 * Every item has these fields. One that is damaged or has a newer version is listed as unreadable and can be deleted,
 * and the others still open.
 *
 * @format Saved work
 */
export interface Item extends ItemContent {
  /** Currently 1. */
  readonly version: number;
  /** The tab that may write it; empty for an item that never changes. */
  readonly tab: string;
  /** Milliseconds since 1970. */
  readonly savedAtMs: number;
  /** The hash of `JSON.stringify([files, data])`. */
  readonly checksum: string;
}

const ITEM = v.object({
  version: v.literal(VERSION),
  key: v.string(),
  tab: v.string(),
  kind: v.picklist(Object.keys(DATA) as ItemKind[]),
  title: v.string(),
  detail: v.string(),
  savedAtMs: v.pipe(count, v.maxValue(DATE_MAX_MS)),
  files: v.array(v.custom<string>((value) => isReference(value as string))),
  data: fields,
  checksum: v.string(),
});

export function itemOf(content: ItemContent, tab: string, savedAtMs: number): Item {
  return { ...content, version: VERSION, tab, savedAtMs, checksum: checksumOf(content) };
}

/** The error is a sentence. */
export function readItem(record: unknown): Result<Item> {
  if (v.is(v.object({ version: v.pipe(v.number(), v.gtValue(VERSION)) }), record))
    return err("A newer version of the app saved it.");
  const isWhole = v.is(ITEM, record) && v.is(DATA[record.kind], record.data) && hasItsChecksum(record);
  return isWhole ? ok(record) : err("It is damaged.");
}

function hasItsChecksum(item: Item): boolean {
  try {
    return checksumOf(item) === item.checksum;
  } catch {
    // A record can hold what JSON cannot, such as a cycle.
    return false;
  }
}

/** It finds damage in the parts of `data` that have no schema, such as a model's report. */
function checksumOf({ files, data }: ItemContent): string {
  return hashOfJson([files, data]);
}

export function hashOfJson(value: unknown): string {
  return hexOf(sha256(new TextEncoder().encode(JSON.stringify(value))));
}

/** A table may have 200 MB, so the browser hashes it off the main thread where it can: on HTTPS and on localhost. */
export async function hashOfBytes(bytes: Uint8Array): Promise<string> {
  const digest = await crypto.subtle?.digest("SHA-256", bytes as Uint8Array<ArrayBuffer>);
  return hexOf(digest === undefined ? sha256(bytes) : new Uint8Array(digest));
}

function hexOf(digest: Uint8Array): string {
  return bytesToHex(digest.subarray(0, HASH_BYTES));
}
