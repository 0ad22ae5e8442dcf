/** The flags that put a spawned process under a supervisor, or remove it. */

import type { Flag } from "./flag.ts";

const breaks = ["no_orphan"];

export const SUPERVISION_FLAGS: readonly Flag[] = [
  {
    id: "supervised_namespace_cleanup",
    title: "Supervised namespace clean-up",
    phase: 3,
    what: "A registry namespace is cleaned up by supervised tasks that report their results.",
    breaks,
  },
  {
    id: "supervised_async_requests",
    title: "Supervised async requests",
    phase: 3,
    what: "The helper of an asynchronous request is a supervised task, so the caller gets an answer or a typed error.",
    breaks,
  },
];
