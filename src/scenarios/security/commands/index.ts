/** The subcommand for audit logs. */

import type { FeatureCommand } from "#api/node/feature-command.ts";

export const COMMANDS: readonly FeatureCommand[] = [
  {
    name: "audit",
    summary: "export the security scenario's audit log, or verify such a file",
    listedAfter: "history",
    load: async () => (await import("./audit.ts")).auditCommand,
  },
];
