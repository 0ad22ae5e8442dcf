/** The subcommand that compares training with and without voting. */

import type { FolderCommand } from "#api/node/folder-command.ts";

export const COMMANDS: readonly FolderCommand[] = [
  {
    name: "study",
    summary: "compare training with and without learning-rate voting over many seeds",
    listedAfter: "optimise",
    load: async () => (await import("./study.ts")).studyCommand,
  },
];
