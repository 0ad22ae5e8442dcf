/** Fetches the writer of a feature's export format when that format is asked for. */

import type { ExportFormat } from "#analysis/exports/export-format.ts";
import { ensure } from "#beam/base/index.ts";
import { loadCode } from "#worker/load-code.ts";
import { OF_FEATURES } from "./export-formats.ts";
import { WRITER_LOADERS } from "./generated/export-writers.ts";

/** Undefined if no feature has this format. */
export async function loadFeatureFormat(id: string): Promise<ExportFormat | undefined> {
  const format = OF_FEATURES.find((known) => known.id === id);
  if (format === undefined) return undefined;
  const writers = await loadCode(async () => WRITER_LOADERS[format.feature]?.());
  return { ...format, ...ensure(writers?.[id], `the feature ${format.feature} has no writer for ${id}`) };
}
