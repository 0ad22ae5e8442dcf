/** The tabs of the Cluster page, which the navigation lists before any of its code is loaded. */

import type { PageEntry } from "#analysis/catalog.ts";

export const TABS: readonly PageEntry[] = [
  {
    id: "stage",
    title: "Topology",
    hint: "Nodes, links and the messages between them",
    keywords: ["cluster", "network", "nodes", "partition"],
    key: "1",
    page: "Cluster",
    position: 3,
    replacedBy: "cluster",
  },
  {
    id: "distribution",
    title: "Nodes and names",
    needs: ["elixir-nodes"],
    hint: "An Elixir cluster’s connections, and the owners of its global names",
    page: "Cluster",
    linkedParams: ["name"],
  },
];
