/** What the command and the confined process send each other. The process runs a hand-in, so its lines are validated. */

import * as v from "valibot";
import { parseJson } from "#beam/base/index.ts";
import type { UserCode } from "#worker/user-code.ts";
import { printable } from "./printable.ts";

export interface Seeds {
  /** The first seed of every stage. */
  readonly seed: number;
  /** Per stage, in place of the lab's own numbers. */
  readonly seeds?: number;
  /** The ids of the stages to run; default: all. */
  readonly stages?: readonly string[];
}

/** The standard input of the process, as JSON. */
export interface CheckRequest extends Seeds {
  readonly lab: UserCode;
  readonly solution: UserCode;
  readonly prints: number;
}

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const text = v.pipe(v.string(), v.transform(printable));

const failure = v.object({
  check: v.string(),
  cause: text,
  seed: count,
  atUs: count,
  faults: v.array(text),
  episodes: count,
  episodesBeforeShrinking: count,
  run: v.object({
    // An action's other fields are validated when its journal is replayed.
    inputs: v.array(
      v.object({ atUs: count, action: v.looseObject({ kind: v.string(), target: v.string() }) }),
    ),
    untilUs: count,
    events: v.optional(count),
    hash: v.pipe(v.string(), v.regex(/^\w{0,64}$/)),
  }),
});

const budget = v.object({ used: v.number(), allowed: v.number() });

const stage = v.object({
  id: v.string(),
  seedsPassed: count,
  budget: v.nullable(budget),
  failure: v.nullable(failure),
  prints: v.optional(v.array(v.object({ atUs: count, node: text, text }))),
});

const message = v.variant("type", [
  v.object({ type: v.literal("started") }),
  v.object({ type: v.literal("progress"), done: count, total: count, stage: text, phase: text }),
  v.object({ type: v.literal("result"), stages: v.array(stage) }),
  // The solution does not load.
  v.object({ type: v.literal("invalid"), message: text }),
  // The lab or the simulator has thrown.
  v.object({ type: v.literal("error"), message: text }),
]);

/** One line of the standard output of the process, as JSON. */
export type ChildMessage = v.InferOutput<typeof message>;
export type ReportedStage = v.InferOutput<typeof stage>;

/** Undefined for anything but a message. Unknown fields are dropped, and texts are safe to print. */
export function parseMessage(line: string): ChildMessage | undefined {
  const json = parseJson(line);
  const parsed = json.ok ? v.safeParse(message, json.value, { abortEarly: true }) : undefined;
  return parsed?.success ? parsed.output : undefined;
}
