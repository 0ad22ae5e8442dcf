/** Every export format, without the code that writes it. */

import { EXPORT_FORMATS, type FormatFacts, MODEL_FORMATS } from "#analysis/exports/formats.ts";
import { FOLDER_FORMATS } from "./generated/export-formats.ts";

export const OF_FOLDERS = Object.entries(FOLDER_FORMATS)
  .flatMap(([folder, formats]) => formats.map((format) => ({ ...format, folder })))
  .sort((a, b) => a.position - b.position);

export const ALL_FORMATS: readonly FormatFacts[] = [...EXPORT_FORMATS, ...OF_FOLDERS, ...MODEL_FORMATS];
