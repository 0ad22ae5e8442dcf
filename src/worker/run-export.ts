/** Writes a run as a file of some format. Apart from the host, so that its code is fetched when it is first asked for. */

import { zipSync } from "fflate";
import { type ExportFormat, fileNameOf } from "#analysis/exports/export-format.ts";
import { exportRun } from "#analysis/exports/exports.ts";
import { EXPORT_FORMATS, type FormatFacts, MODEL_FORMATS } from "#analysis/exports/formats.ts";
import { exportMlflow, exportOnnx } from "#analysis/exports/model-exports.ts";
import { needsArchive, RunArchive } from "#analysis/exports/run-archive.ts";
import { Run } from "#analysis/run/run.ts";
import { err, ok, type Result } from "#beam/base/index.ts";
import { loadFolderFormat } from "#catalog/load-format.ts";
import type { ExportFile, Reply } from "./protocol.ts";

/** A zip stores local time. A fixed one gives the same bytes at any time and in any zone. */
const MODIFIED = "2020-01-01T00:00:00";

/** Between two slices of a replay, the worker answers the page and plays the open run. */
const SLICE_MS = 50;
const SLICE_EVENTS = 500;

/** Fetches the writer first, if the format is a scenario folder's. A run that has dropped a part of what the format holds is replayed. */
export async function loadExporter(
  id: string,
  includesPrivate: boolean,
): Promise<(run: Run) => Promise<Reply<ExportFile>>> {
  const ofFolder = await loadFolderFormat(id);
  const facts: FormatFacts | undefined = ofFolder ?? EXPORT_FORMATS.find((one) => one.id === id);
  return async (run) => {
    const whole = facts && needsArchive(run, facts) ? await replayWithArchive(run, facts) : ok(run);
    return whole.ok ? exportOf(whole.value, ofFolder ?? id, includesPrivate) : whole;
  };
}

/** It reads `run` before the first slice, so the run may go on meanwhile. */
async function replayWithArchive(
  { options, world, stopped }: Run,
  format: FormatFacts,
): Promise<Result<Run>> {
  const [{ nowUs, events }, hash] = [world, world.hash()];
  const replay = new Run({ ...options, inputs: world.givenInputs(), archive: new RunArchive(format) });
  if (!stopped) replay.goOn();
  let pauseAtMs = performance.now() + SLICE_MS;
  while (replay.advance(nowUs - 1, SLICE_EVENTS) === SLICE_EVENTS) {
    if (performance.now() < pauseAtMs) continue;
    await new Promise((resolve) => setTimeout(resolve));
    pauseAtMs = performance.now() + SLICE_MS;
  }
  replay.advanceTo(nowUs, events, hash);
  return replay.world.hash() === hash
    ? ok(replay)
    : err("the run no longer holds its beginning, and replaying it gave another run");
}

/** The file, or a sentence that says why there is none. */
export function exportOf(
  run: Run,
  wanted: string | ExportFormat,
  includesPrivate = false,
): Reply<ExportFile> {
  const format = MODEL_FORMATS.find((one) => one.id === wanted);
  if (format === undefined) return exportRun(run, wanted, includesPrivate);
  const bytes = format.id === "onnx" ? exportOnnx(run) : zippedMlflow(run);
  if (!bytes.ok) return bytes;
  return ok({ fileName: fileNameOf(run, format.ending), mime: format.mime, text: "", bytes: bytes.value });
}

function zippedMlflow(run: Run): Result<Uint8Array<ArrayBuffer>> {
  const folder = exportMlflow(run);
  if (!folder.ok) return folder;
  return ok(new Uint8Array(zipSync({ [folder.value.name]: folder.value.files }, { mtime: MODIFIED })));
}
