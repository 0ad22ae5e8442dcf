/** The text formats that apply to every run, with the code that writes them. */

import { err, INPUT_LIMITS, ok, type Result } from "#beam/base/index.ts";
import { givenNameOf, referencesIn } from "#beam/world/attachments.ts";
import { journalOf } from "#beam/world/journal.ts";
import type { Run } from "../run/run.ts";
import { type ExportFile, type ExportFormat, fileNameOf, jsonFile } from "./export-format.ts";
import { EXPORT_FORMATS, type FormatId } from "./formats.ts";
import { writeHtmlReplay } from "./html-replay.ts";
import { writeOtlpMetrics } from "./otlp-metrics.ts";
import { writeOtlpTraces } from "./otlp-traces.ts";
import { writePerfetto } from "./perfetto.ts";
import { hasReadIgnoredFiles } from "./private-values.ts";
import { writePrometheus } from "./prometheus.ts";
import { inBaseUnit, inRecordedUnit } from "./prometheus-names.ts";
import { whyIncomplete } from "./run-archive.ts";
import { writeShiviz } from "./shiviz.ts";
import { writeMetricsCsv, writeSamplesCsv, writeTelemetryJson } from "./telemetry.ts";

type Write = ExportFormat["write"];

const writeJournal: Write = ({ world }, includesPrivate = false) => {
  const journal = journalOf(world, includesPrivate);
  const lacking = referencesIn(journal.parameters).find((one) => journal.attachments?.[one] === undefined);
  return includesPrivate && lacking !== undefined
    ? err(
        `${givenNameOf(lacking)} does not fit a journal's ${INPUT_LIMITS.bytes / 1e6} MB; export the journal without private files, and send that file beside it`,
      )
    : jsonFile(journal);
};

/** For a format that holds the texts of events. */
const guarded =
  (write: (run: Run, hidesValues: boolean) => string): Write =>
  (run, includesPrivate = false) =>
    write(run, !includesPrivate && hasReadIgnoredFiles(run.world));

const WRITERS: Readonly<Record<FormatId, Write>> = {
  journal: writeJournal,
  html: guarded(writeHtmlReplay),
  perfetto: guarded(writePerfetto),
  shiviz: guarded(writeShiviz),
  "samples-csv": writeSamplesCsv,
  "metrics-csv": writeMetricsCsv,
  "telemetry-json": writeTelemetryJson,
  "prometheus-base-units": (run) => writePrometheus(run, inBaseUnit),
  prometheus: (run) => writePrometheus(run, inRecordedUnit),
  "otlp-traces": guarded(writeOtlpTraces),
  "otlp-metrics": writeOtlpMetrics,
};

export const EXPORTS: readonly ExportFormat[] = EXPORT_FORMATS.map((facts) => ({
  ...facts,
  write: WRITERS[facts.id],
}));

/** Writes the run as it stands, in a general text format or in the given one of a feature. */
export function exportRun(
  run: Run,
  wanted: string | ExportFormat,
  includesPrivate = false,
): Result<ExportFile> {
  const format = typeof wanted === "string" ? EXPORTS.find(({ id }) => id === wanted) : wanted;
  if (format === undefined) return err(`there is no format "${wanted}"`);
  const { ending, mime, write, whyUnavailable } = format;
  const problem = whyUnavailable?.(run.world.scenario) ?? whyIncomplete(run, format);
  const text = problem === undefined ? write(run, includesPrivate) : err(problem);
  const fileName = fileNameOf(run, includesPrivate ? `-private${ending}` : ending);
  return typeof text === "string" ? ok({ fileName, mime, text }) : text;
}
