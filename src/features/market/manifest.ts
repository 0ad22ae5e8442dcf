/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

export const manifest = {
  id: "market",
  title: "Auctions and exchanges",
  scenarios: [
    {
      id: "who-gets-the-gpu",
      title: "Who gets the GPU?",
      group: "Learning agents",
      summary:
        "Six agents want twice the GPU time there is. Share it, sell it, or let the first take it? And what if one lies?",
      position: 150,
      defaultSpeed: 1,
      opensWith: "market",
    },
    {
      id: "all-or-nothing",
      title: "All or nothing",
      group: "Learning agents",
      summary:
        "A training needs some hours in a row, or none. Is it better to sell them one by one, or together?",
      position: 160,
      defaultSpeed: 1,
      opensWith: "market",
    },
    {
      id: "open-all-hours",
      title: "Open all hours",
      group: "Learning agents",
      summary:
        "Eight agents trade GPU hours, half of them at random prices. Does the market find the right one?",
      position: 170,
      defaultSpeed: 1,
      opensWith: "market",
    },
  ],
  pages: [
    {
      id: "market",
      title: "Market",
      hint: "Who bids what, who gets it, and how much is wasted",
      key: "a",
      icon: "M3 3v14h14M3 5h4v4h4v3h6",
      group: "Agents",
      position: 110,
    },
  ],
} as const satisfies FeatureManifest;
