/** The subcommand for audit logs. */

import type { FolderCommand } from "#api/node/folder-command.ts";

export const COMMANDS: readonly FolderCommand[] = [
  {
    name: "audit",
    summary: "export the security scenario's audit log, or verify such a file",
    listedAfter: "history",
    load: async () => (await import("./audit.ts")).auditCommand,
  },
];
