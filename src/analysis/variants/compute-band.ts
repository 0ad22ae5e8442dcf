/** Computes the variants of a band one after another on this thread, for the command line and the recording of the day. */

import type { BandQuestion, BandRecords, BandRun } from "./band-runs.ts";
import { planBand } from "./band-search.ts";
import { openVariant, type RunSource } from "./open-variant.ts";
import { type VariantRecord, VariantRecorder } from "./recorder.ts";
import { varyRun } from "./variation.ts";

export function recordBandRun(
  source: RunSource,
  question: BandQuestion,
  { variations }: BandRun,
): VariantRecord {
  const variant = varyRun(question.run, ...variations);
  const run = openVariant(source, variant);
  if (!run.ok) return { seconds: [], problem: run.error };
  const recorder = new VariantRecorder(run.value, variant);
  recorder.advance(question.untilS);
  const { seconds, problem } = recorder;
  return { seconds, ...(problem !== undefined && { problem }) };
}

export function computeBandRecords(
  source: RunSource,
  question: BandQuestion,
  onStart?: (run: BandRun) => void,
): BandRecords {
  const records: Record<string, VariantRecord> = {};
  for (;;) {
    const [next] = planBand(question, records).pending;
    if (next === undefined) return records;
    onStart?.(next);
    records[next.id] = recordBandRun(source, question, next);
  }
}
