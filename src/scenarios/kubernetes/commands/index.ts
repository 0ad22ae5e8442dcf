/** The subcommand that prints Kubernetes manifests. */

import type { FolderCommand } from "#api/node/folder-command.ts";

export const COMMANDS: readonly FolderCommand[] = [
  {
    name: "manifests",
    summary: "print the Kubernetes manifests of the kubernetes scenario",
    listedAfter: "alerts",
    load: async () => (await import("./manifests.ts")).manifestsCommand,
  },
];
