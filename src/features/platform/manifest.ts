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
      pages: ["variables", "consensus", "cluster"],
    },
  ],
} as const satisfies FeatureManifest;
