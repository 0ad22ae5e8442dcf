/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "python",
  title: "Python bridge",
  scenarios: [
    {
      id: "python-policy",
      title: "Voting policy in Python",
      chapter: "own",
      summary: "Write the rule by which the platform's agents vote in Python, and run it in this tab.",
      question: "Agents vote on their training settings. Can a Python function cast their votes?",
      keywords: ["Python", "Pyodide", "Python bridge"],
      position: 186,
      mainParameters: ["nodes", "agentsPerNode"],
      defaultSpeed: 1,
      opensWith: "python",
      provides: ["platform"],
    },
    {
      id: "python-objective",
      title: "Objective in Python",
      variantOf: "objective",
      listedOnlyIn: "search",
      summary:
        "Optimise a Python function. When it raises or never returns, a supervisor restarts its worker.",
      question: "Three workers search for a function's lowest value. Can that function be in Python?",
      keywords: ["Python", "traceback"],
      position: 187,
      defaultSpeed: 1,
      opensWith: "python",
      provides: ["objective"],
    },
  ],
  pages: [
    {
      id: "python",
      title: "Python",
      hint: "Calls of your Python function, with their state and tracebacks",
      icon: "M4 6l4 4-4 4M10 14h6",
    },
    {
      id: "policy",
      title: "Voting policy",
      needs: ["feature:elixir-policy"],
      hint: "Calls of your Elixir function",
      icon: "M4 6l4 4-4 4M10 14h6",
    },
  ],
} as const satisfies FolderManifest;
