/** Writes a run as a file of some format. Apart from the host, so that its code is fetched when it is first asked for. */

import { exportRun } from "../analysis/exports/exports.ts";
import type { Run } from "../analysis/run/run.ts";
import type { ExportFile, Reply } from "./protocol.ts";

/** The file, or a sentence when the format is not known. */
export function exportOf(run: Run, format: string): Reply<ExportFile> {
  return exportRun(run, format);
}
