/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

export const manifest = {
  id: "platform",
  title: "Multi-agent platform",
  scenarios: [
    {
      id: "platform",
      title: "Multi-agent platform",
      group: "Learning agents",
      summary:
        "Supervised agents on a simulated Elixir/OTP cluster train a digit classifier and vote on its hyperparameters through Raft.",
      position: 15,
      defaultSpeed: 1,
      opensWith: "overview",
      pages: ["variables", "consensus", "cluster"],
    },
  ],
  pages: [
    {
      id: "overview",
      title: "Overview",
      hint: "Agent coordination, variable optimisation and telemetry on one screen",
      icon: "M3 3h6v8H3zM12 3h5v4h-5zM12 10h5v7h-5zM3 14h6v3H3z",
      group: "Overview",
      position: 10,
    },
  ],
} as const satisfies FeatureManifest;
