/** Writes the agents' memory in the form that the parameter `memory` imports. */

import { type FormatWriters, jsonFile } from "#analysis/exports/export-format.ts";
import { manifest } from "../manifest.ts";
import { memoryDocument } from "../memory-file.ts";
import { readEntries } from "../readings.ts";

export const WRITERS: FormatWriters = {
  memory: {
    whyUnavailable: ({ id, features }) =>
      features?.some((feature) => feature.id === manifest.platformFeature.id)
        ? undefined
        : `the agents of ${id} keep no memory; use agent-memory, or platform --with agent-memory`,
    write: ({ world }) => jsonFile(memoryDocument(readEntries(world.nodes))),
  },
};
