/** What the page and a sandbox of the role "lab" say to each other. The sandbox answers one request. */

import * as v from "valibot";
import type { LabInfo, LabResult } from "#analysis/labs/results.ts";
import type { Reply } from "../protocol.ts";

export interface LabApi {
  describe(): Reply<LabInfo>;
  /** It reports each `LabProgress`. */
  check(seed: number): Reply<LabResult>;
}

const text = v.string();
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const id = v.pipe(text, v.regex(/^[\w-]{1,60}$/));
const kind = v.picklist(["safety", "progress", "budget"]);
const stage = { id: text, title: text, points: v.number(), seeds: count };

const failure = v.object({
  check: text,
  kind,
  title: text,
  cause: text,
  seed: count,
  atUs: count,
  faults: v.array(text),
  episodes: count,
  episodesBeforeShrinking: count,
  run: v.object({
    scenario: id,
    seed: count,
    // Results in the browser's storage may name an edition, which `resolveParameters` drops.
    parameters: v.strictObject({ stage: text, edition: v.optional(count) }),
    inputs: v.array(v.object({ atUs: count, action: v.object({ kind: text, target: text }) })),
    untilUs: count,
  }),
});

const stages = v.array(
  v.object({
    ...stage,
    earned: v.number(),
    passed: v.boolean(),
    seedsPassed: count,
    budget: v.nullable(v.object({ used: v.number(), allowed: v.number() })),
    failure: v.nullable(failure),
  }),
);

export const LAB_RESULT = v.object({ lab: id, seed: count, score: v.number(), stages });

export const LAB_INFO = v.object({
  id,
  title: text,
  summary: text,
  task: text,
  hints: v.array(text),
  starters: v.object({ typescript: v.optional(text), elixir: v.optional(text) }),
  checks: v.array(v.object({ id: text, kind, title: text })),
  stages: v.array(v.object(stage)),
});

export const LAB_PROGRESS = v.object({
  done: count,
  total: count,
  stage: text,
  phase: text,
  seedsPassed: count,
  stages,
});

export function isLabResult(data: unknown): data is LabResult {
  return v.is(LAB_RESULT, data);
}
