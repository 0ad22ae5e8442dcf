/** The flags that replace a blocking call by a cast, a read table, a task or a pool. */

import type { Flag } from "./flag.ts";

export const CALL_FLAGS: readonly Flag[] = [
  {
    id: "cast_events",
    title: "Events are cast",
    phase: 2,
    what: "Agents publish events through a buffer, instead of waiting for the event store.",
  },
];
