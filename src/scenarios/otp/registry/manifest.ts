/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../../analysis/catalog.ts";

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
        "Name lookups are slow on two nodes. At 5 s both are configured to use the ETS backend, but only one registry honours the setting.",
      keywords: ["ProcessRegistry", "backend", "lookup", "configuration", "dead code"],
      position: 70,
      defaultSpeed: 1,
      opensWith: "telemetry",
    },
    {
      id: "split-heal-registry",
      title: "Registry conflict after a netsplit",
      subtitle: "One name, two holders",
      variantOf: "last-seats",
      summary:
        "Five nodes share a global registry. After a netsplit at 4 s both sides register the same names; the conflicts are resolved at 10 s.",
      keywords: ["global registry", "name conflict", "split brain", "netsplit", "Horde"],
      position: 340,
      defaultSpeed: 0.5,
      opensWith: "cluster",
    },
  ],
} as const satisfies FeatureManifest;
