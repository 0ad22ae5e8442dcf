/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "auctions",
  title: "Auctions and exchanges",
  scenarios: [
    {
      id: "who-gets-the-gpu",
      title: "GPU allocation by auction",
      subtitle: "Who gets the GPU?",
      chapter: "agents",
      summary:
        "Six agents demand twice the available GPU time. Compare auctions with simple allocation rules, with truthful and strategic bidders.",
      question: "Six agents bid for GPU time. Does it pay to bid less than that time is worth?",
      keywords: [
        "auction",
        "Vickrey",
        "second-price",
        "first-price",
        "English",
        "Dutch",
        "mechanism design",
        "bid shading",
      ],
      position: 150,
      defaultSpeed: 1,
      opensWith: "market",
      preset: { mechanism: "pay_as_bid" },
    },
    {
      id: "all-or-nothing",
      title: "Combinatorial auction",
      subtitle: "All or nothing",
      variantOf: "who-gets-the-gpu",
      summary:
        "Each training job needs a block of consecutive GPU hours. Compare selling the hours separately with selling them as bundles.",
      question: "A job needs several GPU hours in a row. Is it better to auction them as bundles?",
      keywords: ["VCG", "bundle", "exposure problem", "winner determination"],
      position: 160,
      defaultSpeed: 1,
      opensWith: "market",
    },
    {
      id: "open-all-hours",
      title: "Continuous double auction",
      subtitle: "Open all hours",
      variantOf: "who-gets-the-gpu",
      summary:
        "Eight agents trade GPU hours through an order book, half of them at random prices. Does the price converge to equilibrium?",
      question:
        "Traders buy and sell GPU hours. If all adapt their offers, do they find the equilibrium price?",
      keywords: [
        "order book",
        "exchange",
        "matching engine",
        "zero-intelligence trader",
        "equilibrium price",
      ],
      position: 170,
      defaultSpeed: 1,
      opensWith: "market",
    },
  ],
  pages: [
    {
      id: "market",
      title: "Market",
      hint: "Bids, allocations, prices and efficiency",
      keywords: ["bid", "order book", "allocation"],
      key: "a",
      icon: "M3 3v14h14M3 5h4v4h4v3h6",
    },
  ],
} as const satisfies FolderManifest;
