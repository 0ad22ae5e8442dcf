/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

export const manifest = {
  id: "studies",
  title: "Hyperparameter optimisation",
  scenarios: [
    {
      id: "tune-digits",
      title: "Tuning a reader of digits",
      group: "Learning agents",
      summary:
        "Six agents train small networks with different settings, and a study says what to try next. How soon is a good one found, and what if an agent dies?",
      position: 180,
      defaultSpeed: 1,
      opensWith: "variables",
    },
    {
      id: "tune-together",
      title: "Found by some, used by all",
      group: "Learning agents",
      summary:
        "Ten agents learn in steps that are too small, and four others look for better settings. Do the ten vote for the best that is found, and does it help?",
      position: 190,
      defaultSpeed: 0.5,
      opensWith: "variables",
      pages: ["consensus"],
    },
  ],
} as const satisfies FeatureManifest;
