/** The export of what the agents remember. */

import type { FolderFormat } from "#analysis/exports/formats.ts";

export const FORMATS: readonly FolderFormat[] = [
  {
    id: "memory",
    title: "Agent memory, JSON",
    opensIn: "Past trials as vectors: another run of agent-memory (--set memory=FILE)",
    ending: "-memory.json",
    mime: "application/json",
    position: 20,
  },
];
