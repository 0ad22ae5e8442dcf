/** The subcommand that measures the roadmap's criteria. */

import type { FolderCommand } from "#api/node/folder-command.ts";

export const COMMANDS: readonly FolderCommand[] = [
  {
    name: "roadmap",
    summary: "measure the roadmap's success criteria on the platform at a stage",
    listedAfter: "run",
    load: async () => (await import("./roadmap.ts")).roadmapCommand,
  },
];
