/** Test assigns for the cluster page: n3 is paused and suspected, and one of two jobs is moving to another node. */

import type { AssignsByView } from "#worker/assigns/views.ts";

type Cluster = AssignsByView["cluster"];

const ORDER = ["n1", "n2", "n3"];

function nodeOf(id: string): Cluster["nodes"][string] {
  const isPaused = id === "n3";
  const others = ORDER.filter((other) => other !== id);
  const opinion = { member: isPaused ? "suspect" : "alive", suspicion: isPaused ? 10 : 2 } as const;
  return {
    id,
    status: isPaused ? "paused" : "up",
    opinions: Object.fromEntries(others.map((other) => [other, opinion])),
    election: { leader: isPaused ? null : "n1", term: 4, phase: isPaused ? "pre_candidate" : "follower" },
    hasLease: !isPaused,
  };
}

export function clusterFixture(): Cluster {
  return {
    hasServices: true,
    cuts: [],
    order: ORDER,
    nodes: Object.fromEntries(ORDER.map((id) => [id, nodeOf(id)])),
    jobs: [
      { id: "billing", node: "n1", epoch: 7, copies: { n1: "running" } },
      { id: "mailer", node: "n2", epoch: 12, copies: { n3: "stopping" } },
    ],
    sections: [
      {
        title: "Who has which name",
        hint: "as each node has it",
        rows: [
          {
            id: "cashier",
            cells: {
              n1: { text: "n1", label: "cashier", isHere: true },
              n3: { text: "n3", label: "cashier", isHere: true },
            },
          },
        ],
      },
    ],
    standing: {
      alive: "n1 and n2 doubt that n3 lives.",
      leader: "n1 leads term 4.",
      jobs: "1 of 2 jobs run.",
    },
  };
}
