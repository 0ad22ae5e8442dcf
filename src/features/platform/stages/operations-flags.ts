/** The flags of phase 4: what it takes to operate the platform on several nodes. */

import type { Flag } from "./flag.ts";

export const OPERATIONS_FLAGS: readonly Flag[] = [
  {
    id: "distributed_supervision",
    title: "Distributed supervision",
    phase: 4,
    what: "The agents of a lost node restart on the surviving nodes.",
  },
];
