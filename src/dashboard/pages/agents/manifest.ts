/** The tabs of the Agents page, which the navigation lists before any of its code is loaded. */

import type { PageEntry } from "#analysis/catalog.ts";

export const TABS: readonly PageEntry[] = [
  {
    id: "agents",
    title: "Agents",
    needs: ["learning-team"],
    hint: "What each agent knows and gets from the others, and your own data",
    keywords: ["lifecycle", "predictions", "accuracy"],
    page: "Agents",
    position: 1,
  },
  {
    id: "team",
    title: "Your agents",
    needs: ["own-team"],
    hint: "The state and the messages of your own agents, beside their code",
    page: "Agents",
    position: 1,
    linkedParams: ["field", "chart", "agent", "picture", "result"],
  },
  {
    id: "data",
    title: "Data",
    needs: ["learning-team"],
    hint: "Train a model on your CSV file, and predict",
    keywords: [
      "CSV",
      "train",
      "predict",
      "upload",
      "import",
      "dataset",
      "own data",
      "penguins",
      "regression",
    ],
    page: "Agents",
    position: 2,
    isDialog: true,
  },
];
