/** The flags of the process registry. */

import type { Flag } from "./flag.ts";

export const REGISTRY_FLAGS: readonly Flag[] = [
  {
    id: "registry_delegation",
    title: "Registry delegates to its backend",
    phase: 1,
    what: "Every registry operation goes through the configured backend, instead of two stores with different rules.",
  },
];
