/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

export const manifest = {
  id: "supervision",
  title: "Supervision",
  scenarios: [
    {
      id: "supervision-basics",
      title: "Supervision basics",
      group: "Supervision",
      summary:
        "One node, three supervisors with different strategies over the same workers. Crash b in each and compare.",
      position: 30,
      defaultSpeed: 1,
    },
    {
      id: "supervision-strategies",
      title: "Supervision strategies",
      group: "Supervision",
      summary:
        "All strategies, restart types and ways to give up. Guess who goes down with b, then crash it.",
      position: 40,
      defaultSpeed: 1,
      opensWith: "supervision",
    },
    {
      id: "who-noticed",
      title: "Who noticed?",
      group: "Supervision",
      summary:
        "Nineteen workers crash now and then. On n1 nobody looks after them, on n2 a supervisor does. How many are left after five minutes?",
      position: 50,
      defaultSpeed: 10,
    },
    {
      id: "let-it-crash",
      title: "Let it crash",
      group: "Supervision",
      summary:
        "The same a, b and c under three strategies, and a worker that no restart can cure. Crash b: who goes down with it?",
      position: 60,
      defaultSpeed: 0.5,
      opensWith: "supervision",
    },
  ],
} as const satisfies FeatureManifest;
