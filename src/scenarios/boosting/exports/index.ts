/** Writes the model file that `mabeam train` would write. */

import type { FormatWriters } from "#analysis/exports/export-format.ts";
import { manifest } from "../manifest.ts";
import { modelFileText } from "../model-file/model-file.ts";
import { modelFileOf } from "../model-file/of-run.ts";

export const WRITERS: FormatWriters = {
  model: {
    whyUnavailable: ({ id, features }) =>
      features?.some((feature) => feature.id === manifest.platformFeature.id)
        ? undefined
        : `${id} grows no trees; use boosting, or platform --with boosting`,
    write({ world }) {
      const file = modelFileOf(world.nodes);
      return file.ok ? modelFileText(file.value) : file;
    },
  },
};
