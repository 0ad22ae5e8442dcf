/** The flags of the process registry. */

import type { Flag } from "./flag.ts";

export const REGISTRY_FLAGS: readonly Flag[] = [
  {
    id: "registry_delegation",
    title: "Registry delegates to its backend",
    phase: 1,
    what: "Every registry operation goes through the configured backend, instead of two stores with different rules.",
    breaks: ["one_holder", "dead_hold_nothing", "registry_one_source_of_truth", "registry_loses_no_entry"],
  },
  {
    id: "registry_cache",
    title: "Optimised registry backend",
    phase: 1,
    what: "The configured backend is the optimised one, with a lookup cache, instead of the plain table backend.",
  },
  {
    id: "registry_direct_writes",
    title: "Callers register without the server",
    phase: 2,
    what: "A process inserts its name itself and casts a request for a monitor, instead of calling the registry server.",
  },
];
