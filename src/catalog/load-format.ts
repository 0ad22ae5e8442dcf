/** Fetches the writer of a scenario folder's export format when that format is asked for. */

import type { ExportFormat } from "#analysis/exports/export-format.ts";
import { ensure } from "#beam/base/index.ts";
import { loadCode } from "#worker/load-code.ts";
import { OF_FOLDERS } from "./export-formats.ts";
import { WRITER_LOADERS } from "./generated/export-writers.ts";

/** Undefined if no scenario folder has this format. */
export async function loadFolderFormat(id: string): Promise<ExportFormat | undefined> {
  const format = OF_FOLDERS.find((known) => known.id === id);
  if (format === undefined) return undefined;
  const writers = await loadCode(async () => WRITER_LOADERS[format.folder]?.());
  return { ...format, ...ensure(writers?.[id], `the folder ${format.folder} has no writer for ${id}`) };
}
