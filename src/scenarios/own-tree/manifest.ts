/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "own-tree",
  npm: ["valibot"],
  title: "Your supervision tree",
  scenarios: [
    {
      id: "own-tree",
      title: "Your own supervision tree",
      chapter: "own",
      summary:
        "Build a tree in a form, paste Elixir code or import a running application, and see what each crash restarts.",
      question: "Which other processes of an application restart when one of them crashes?",
      keywords: ["import", "paste Elixir", "children", "max_restarts", "blast radius", "dump"],
      position: 7,
      defaultSpeed: 1,
      opensWith: "tree-editor",
    },
  ],
  pages: [
    {
      id: "tree-editor",
      title: "Tree editor",
      hint: "Edit or import a supervision tree, and see what each crash restarts",
      icon: "M8 3h4v4H8zM3 13h4v4H3zM13 13h4v4h-4zM10 7v3M5 13v-3h10v3",
    },
  ],
} as const satisfies FolderManifest;
