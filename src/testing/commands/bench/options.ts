/** The options of `bench`, read and checked. */

import { parseOptions, wholeNumbers } from "#api/node/subcommand.ts";
import { err, ok, type Result } from "#beam/base/index.ts";
import { BENCH_CASES, type BenchCase } from "../../bench/kernel/index.ts";
import type { ClockName } from "./beam-metrics.ts";

export type EngineName = "node" | "chromium" | "firefox";

export interface BenchOptions {
  readonly shapes: readonly BenchCase[];
  readonly engines: readonly EngineName[];
  /** Number of rounds. */
  readonly runs: number;
  readonly clock: ClockName;
  /** `auto` measures the BEAM if Erlang is installed and this is not a quick run. */
  readonly beam: "auto" | "always" | "never";
  readonly isQuick: boolean;
  readonly isFresh: boolean;
  readonly isSlopes: boolean;
  readonly asJson: boolean;
}

const ENGINES: Readonly<Record<string, readonly EngineName[]>> = {
  node: ["node"],
  chromium: ["chromium"],
  firefox: ["firefox"],
  both: ["node", "chromium"],
  all: ["node", "chromium", "firefox"],
};

const VALUES = ["engine", "runs", "by"] as const;
const FLAGS = ["beam", "no-beam", "quick", "fresh", "slopes", "json"] as const;

export function readOptions(args: readonly string[]): Result<BenchOptions> {
  const parsed = parseOptions(args, { values: VALUES, lists: ["shape"], flags: FLAGS });
  if (!parsed.ok) return parsed;
  const { values, flags } = parsed.value;
  const shapes = shapesNamed(values.get("shape")?.split(","));
  if (!shapes.ok) return shapes;
  const chosen = values.get("engine") ?? "node";
  const engines = Object.hasOwn(ENGINES, chosen) ? ENGINES[chosen] : undefined;
  if (engines === undefined)
    return err(`there is no engine "${chosen}"; known: ${Object.keys(ENGINES).join(", ")}`);
  const isQuick = flags.has("quick");
  const isSlopes = flags.has("slopes");
  const counts = wholeNumbers(values, { runs: { initial: isQuick || isSlopes ? 1 : 3, min: 1 } });
  if (!counts.ok) return counts;
  const { runs } = counts.value;
  const clock = values.get("by") ?? "wall";
  if (clock !== "wall" && clock !== "cpu") return err("--by is wall or cpu");
  if (flags.has("beam") && flags.has("no-beam")) return err("choose one of --beam and --no-beam");
  const beam = flags.has("beam") ? "always" : flags.has("no-beam") || isSlopes ? "never" : "auto";
  const rest = { isQuick, isSlopes, isFresh: flags.has("fresh"), asJson: flags.has("json") };
  return ok({ shapes: shapes.value, engines, runs, clock, beam, ...rest });
}

/** The cases with these ids, or all by default. An unknown id is an error. */
function shapesNamed(ids: readonly string[] | undefined): Result<readonly BenchCase[]> {
  if (ids === undefined) return ok(BENCH_CASES);
  const unknown = ids.find((id) => !BENCH_CASES.some((shape) => shape.id === id));
  if (unknown !== undefined) {
    return err(
      `there is no benchmark case "${unknown}"; known: ${BENCH_CASES.map(({ id }) => id).join(", ")}`,
    );
  }
  return ok(BENCH_CASES.filter(({ id }) => ids.includes(id)));
}
