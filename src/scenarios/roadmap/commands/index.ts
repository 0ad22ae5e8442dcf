/** The subcommand that measures the roadmap's criteria. */

import type { FeatureCommand } from "#api/node/feature-command.ts";

export const COMMANDS: readonly FeatureCommand[] = [
  {
    name: "roadmap",
    summary: "measure the roadmap's success criteria on the platform at a stage",
    listedAfter: "run",
    load: async () => (await import("./roadmap.ts")).roadmapCommand,
  },
];
