/** The variants of the day that are recorded: each baseline and every batch size, with full training. */

import {
  type BandQuestion,
  type BandRun,
  listBaselines,
  planFixedRun,
} from "#analysis/variants/band-runs.ts";
import { readBandSubject } from "#analysis/variants/band-subject.ts";
import { DAY } from "#analysis/variants/day.ts";
import type { RunSource } from "#analysis/variants/open-variant.ts";
import { assert, ensure } from "#beam/base/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { loadSimd } from "#worker/load-simd.ts";
import { DAY_RUN } from "../recording.ts";

export async function openDay(): Promise<{
  source: RunSource;
  question: BandQuestion;
  runs: readonly BandRun[];
}> {
  await loadSimd();
  const { scenario, resources = {} } = optionsFor(DAY.scenario, DAY.seed);
  const source = { scenario, resources };
  const subject = readBandSubject(source, {});
  assert(subject.ok, "the day has a band");
  const factor = ensure(subject.value.factors[0], "the day has a live variable");
  const question = {
    subject: subject.value,
    run: DAY_RUN,
    variable: factor.name,
    chosen: null,
    untilS: DAY.seconds,
  };
  const { min = 0, max = 0 } = factor;
  const fixed = Array.from({ length: max - min + 1 }, (_, at) =>
    planFixedRun(question, factor, min + at, false),
  );
  const byId = new Map([...Object.values(listBaselines(question)), ...fixed].map((run) => [run.id, run]));
  return { source, question, runs: [...byId.values()] };
}
