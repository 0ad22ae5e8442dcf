/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "registry",
  title: "Process registry",
  scenarios: [
    {
      id: "unused-setting",
      title: "Registry backend: GenServer or ETS",
      subtitle: "The unused setting",
      variantOf: "bottleneck",
      summary:
        "Name lookups are slow on two nodes. Both are configured to use the ETS backend, but only one registry honours the setting.",
      question: "Two nodes have the same setting for fast name lookups. Does it work on both?",
      keywords: [
        "ProcessRegistry",
        "backend",
        "lookup",
        "configuration",
        "dead code",
        "backend abstraction",
        "service discovery",
      ],
      position: 70,
      defaultSpeed: 1,
      opensWith: "names",
      preset: { lookupsPerSecond: 48, serverMs: 20, switchAtS: 3_600 },
    },
    {
      id: "split-heal-registry",
      title: "Registry conflict after a netsplit",
      subtitle: "One name, two holders",
      variantOf: "last-seats",
      summary:
        "Five nodes share a global registry. In a netsplit both sides register the same names, and the conflicts are resolved when it heals.",
      question: "A name should belong to one process. What happens when the network splits?",
      keywords: ["global registry", "name conflict", "split brain", "netsplit", "Horde"],
      position: 340,
      defaultSpeed: 0.5,
      opensWith: "names",
      provides: ["membership"],
      preset: { scripted: false },
    },
  ],
  pages: [{ id: "names", title: "Names", hint: "Who holds each name, and how it is looked up" }],
} as const satisfies FolderManifest;
