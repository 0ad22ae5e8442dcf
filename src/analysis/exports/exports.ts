/** The exports: every format of the catalogue with the code that writes it. */

import { err, ok, type Result } from "../../engine/base/index.ts";
import { journalOf } from "../../engine/world/journal.ts";
import type { Run } from "../run/run.ts";
import { type ExportFile, type ExportFormat, fileNameOf, jsonFile } from "./export-format.ts";
import { EXPORT_FORMATS, type FormatId, MEMORY_FORMAT, MODEL_FORMATS, TRIALS_FORMAT } from "./formats.ts";
import { writeHtmlReplay } from "./html-replay.ts";
import { writeOtlpMetrics } from "./otlp-metrics.ts";
import { writeOtlpTraces } from "./otlp-traces.ts";
import { writePerfetto } from "./perfetto.ts";
import { writePrometheus } from "./prometheus.ts";
import { inBaseUnit, inRecordedUnit } from "./prometheus-names.ts";
import { writeShiviz } from "./shiviz.ts";
import { writeMetricsCsv, writeSamplesCsv, writeTelemetryJson } from "./telemetry.ts";
import { trialsCsv } from "./trials.ts";

const WRITERS: Readonly<Record<FormatId, (run: Run) => string>> = {
  journal: ({ world }) => jsonFile(journalOf(world)),
  html: writeHtmlReplay,
  perfetto: writePerfetto,
  shiviz: writeShiviz,
  "samples-csv": writeSamplesCsv,
  "metrics-csv": writeMetricsCsv,
  "telemetry-json": writeTelemetryJson,
  "prometheus-base-units": (run) => writePrometheus(run, inBaseUnit),
  prometheus: (run) => writePrometheus(run, inRecordedUnit),
  "otlp-traces": writeOtlpTraces,
  "otlp-metrics": writeOtlpMetrics,
};

export const EXPORTS: readonly ExportFormat[] = EXPORT_FORMATS.map((facts) => ({
  ...facts,
  write: WRITERS[facts.id],
}));

export const ALL_EXPORTS: readonly ExportFormat[] = [
  ...EXPORTS,
  { ...TRIALS_FORMAT, write: ({ world }) => trialsCsv(world.scenario.trials?.(world.nodes) ?? []) },
  { ...MEMORY_FORMAT, write: ({ world }) => jsonFile(world.scenario.memory?.(world.nodes)) },
];

export const FORMAT_IDS: readonly string[] = [...ALL_EXPORTS, ...MODEL_FORMATS].map(({ id }) => id);

/** A text format by its id, or a sentence that lists those there are. */
export function findExport(id: string): Result<ExportFormat> {
  const format = ALL_EXPORTS.find((candidate) => candidate.id === id);
  if (format !== undefined) return ok(format);
  return err(`there is no format "${id}"; known: ${FORMAT_IDS.join(", ")}`);
}

/** Writes the run as it stands; a sentence when the format is not known. */
export function exportRun(run: Run, id: string): Result<ExportFile> {
  const format = findExport(id);
  if (!format.ok) return format;
  const { ending, mime, write } = format.value;
  const { scenario } = run.world;
  if (id === TRIALS_FORMAT.id && scenario.trials === undefined)
    return err(`${scenario.id} has no study, so it has no trials`);
  if (id === MEMORY_FORMAT.id && scenario.memory === undefined)
    return err(`the agents of ${scenario.id} keep no memory; use agent-memory`);
  return ok({ fileName: fileNameOf(run, ending), mime, text: write(run) });
}
