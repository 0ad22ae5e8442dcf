/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

export const manifest = {
  id: "registry",
  title: "Process registry",
  scenarios: [
    {
      id: "unused-setting",
      title: "The unused setting",
      group: "Load",
      summary:
        "Looking up a name is slow on two nodes. At 5 s both are told to keep their names in a faster place. Both say that they do: which one does?",
      position: 70,
      defaultSpeed: 1,
      opensWith: "telemetry",
    },
    {
      id: "split-heal-registry",
      title: "One name, two holders",
      group: "Agreement",
      summary:
        "Five nodes share their names. At 4 s a cut leaves each side to fill the desks of the other; at 10 s it heals: who gives way?",
      position: 340,
      defaultSpeed: 0.5,
      opensWith: "cluster",
    },
  ],
} as const satisfies FeatureManifest;
