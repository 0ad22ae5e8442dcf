/** The subcommand that prints Kubernetes manifests. */

import type { FeatureCommand } from "#api/node/feature-command.ts";

export const COMMANDS: readonly FeatureCommand[] = [
  {
    name: "manifests",
    summary: "print the Kubernetes manifests of the kubernetes scenario",
    listedAfter: "alerts",
    load: async () => (await import("./manifests.ts")).manifestsCommand,
  },
];
