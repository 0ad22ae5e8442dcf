/** The text formats that apply to every run, with the code that writes them. */

import { err, ok, type Result } from "../../engine/base/index.ts";
import { journalOf } from "../../engine/world/journal.ts";
import type { Run } from "../run/run.ts";
import { type ExportFile, type ExportFormat, fileNameOf, jsonFile } from "./export-format.ts";
import { EXPORT_FORMATS, type FormatId } from "./formats.ts";
import { writeHtmlReplay } from "./html-replay.ts";
import { writeOtlpMetrics } from "./otlp-metrics.ts";
import { writeOtlpTraces } from "./otlp-traces.ts";
import { writePerfetto } from "./perfetto.ts";
import { writePrometheus } from "./prometheus.ts";
import { inBaseUnit, inRecordedUnit } from "./prometheus-names.ts";
import { writeShiviz } from "./shiviz.ts";
import { writeMetricsCsv, writeSamplesCsv, writeTelemetryJson } from "./telemetry.ts";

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

/** Writes the run as it stands, in a general text format or in the given one of a feature. */
export function exportRun(run: Run, wanted: string | ExportFormat): Result<ExportFile> {
  const format = typeof wanted === "string" ? EXPORTS.find(({ id }) => id === wanted) : wanted;
  if (format === undefined) return err(`there is no format "${wanted}"`);
  const { ending, mime, write, whyUnavailable } = format;
  const problem = whyUnavailable?.(run.world.scenario);
  const text = problem === undefined ? write(run) : err(problem);
  return typeof text === "string" ? ok({ fileName: fileNameOf(run, ending), mime, text }) : text;
}
