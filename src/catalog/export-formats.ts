/** Every export format, without the code that writes it. */

import { EXPORT_FORMATS, type FormatFacts, MODEL_FORMATS } from "#analysis/exports/formats.ts";
import { FEATURE_FORMATS } from "./generated/export-formats.ts";

export const OF_FEATURES = Object.entries(FEATURE_FORMATS)
  .flatMap(([feature, formats]) => formats.map((format) => ({ ...format, feature })))
  .sort((a, b) => a.position - b.position);

export const ALL_FORMATS: readonly FormatFacts[] = [...EXPORT_FORMATS, ...OF_FEATURES, ...MODEL_FORMATS];
