/** Parses the output of the BEAM benchmarks into one value per metric over all rounds. */

import { medianOf } from "../measuring/statistics.ts";
import { BEAM_PROCESS_BYTES, BEAM_SHAPES, type BeamShape } from "./beam-cases.ts";
import type { Reading } from "./goals.ts";
import type { BeamValue } from "./verdict.ts";

/** One metric of one run: the unit is the metric's own. */
export interface BeamMetric {
  readonly metric: string;
  readonly median: number;
  readonly low: number;
  readonly high: number;
  /** The median measured by CPU time. */
  readonly cpu: number;
}

/** Parses a tab-separated line: name, unit, median, min, max, runs, median by CPU time. Other lines are ignored. */
export function parseMetric(line: string): BeamMetric | undefined {
  const [metric, , ...numbers] = line.split("\t");
  const [median, low, high, , cpu] = numbers.map(Number);
  if (metric === undefined || median === undefined || cpu === undefined || !Number.isFinite(cpu))
    return undefined;
  return { metric, median, low: low ?? median, high: high ?? median, cpu };
}

/** The name of the benchmark in tools/beam that corresponds to a case. */
export function nameFor(id: string): string | undefined {
  return BEAM_SHAPES[id]?.metric.split(".")[0];
}

/** The medians of each round; empty when the BEAM was not measured. */
export type BeamRuns = readonly BeamMetric[];

/** By which clock rates are compared. */
export type ClockName = "wall" | "cpu";

/** The BEAM's value for a case: measured in this session if possible, else the better published median. */
export function beamValue(
  runs: BeamRuns,
  [id, reading]: readonly [shape: string, reading: Reading],
  clock: ClockName,
): BeamValue | undefined {
  const shape = counterpart(id, reading);
  if (shape === undefined) return undefined;
  const found = runs.filter(({ metric }) => metric === shape.metric);
  if (found.length > 0) {
    const value = medianOf(found.map(({ median, cpu }) => (clock === "cpu" ? cpu : median)));
    return { value: shape.secondsFor === undefined ? value : shape.secondsFor / value, isMeasured: true };
  }
  return shape.published === undefined ? undefined : { value: shape.published[1], isMeasured: false };
}

function counterpart(id: string, reading: Reading): BeamShape | undefined {
  if (reading === "rate") return BEAM_SHAPES[id];
  return reading === "bytes" ? BEAM_PROCESS_BYTES : undefined;
}
