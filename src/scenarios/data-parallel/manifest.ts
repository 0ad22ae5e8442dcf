/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "data-parallel",
  title: "Data-parallel training",
  scenarios: [
    {
      id: "straggler",
      title: "Stragglers in data-parallel SGD",
      subtitle: "The slowest of eight",
      chapter: "training",
      summary:
        "One of eight workers is four times slower. Compare synchronous SGD, backup workers and asynchronous SGD.",
      question: "One of eight workers is slow. Does training get faster if the others do not wait for it?",
      keywords: [
        "straggler",
        "parameter server",
        "data parallelism",
        "stale gradient",
        "asynchronous SGD",
        "distributed training",
      ],
      position: 140,
      defaultSpeed: 1,
      opensWith: "stragglers",
    },
  ],
  pages: [
    {
      id: "stragglers",
      title: "Workers",
      hint: "When each worker computes and waits",
      icon: "M3 5h4M3 10h14M3 15h4",
    },
  ],
} as const satisfies FolderManifest;
