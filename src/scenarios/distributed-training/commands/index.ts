/** The subcommand that compares training with and without voting. */

import type { FeatureCommand } from "#api/node/feature-command.ts";

export const COMMANDS: readonly FeatureCommand[] = [
  {
    name: "study",
    summary: "compare training with and without learning-rate voting over many seeds",
    listedAfter: "optimise",
    load: async () => (await import("./study.ts")).studyCommand,
  },
];
