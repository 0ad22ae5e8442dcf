/** The export of what the agents remember. */

import type { FeatureFormat } from "#analysis/exports/formats.ts";

export const FORMATS: readonly FeatureFormat[] = [
  {
    id: "memory",
    title: "Agent memory, JSON",
    opensIn: "Past trials as vectors: another run of agent-memory (--set memory=FILE)",
    ending: "-memory.json",
    mime: "application/json",
    position: 20,
  },
];
