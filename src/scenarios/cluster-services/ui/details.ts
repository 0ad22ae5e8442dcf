/** The cluster as its members see it: each node's leader, its opinion of the others, and its view of the shared state. */

import type { PageProps } from "#dashboard/page.ts";
import { type Cell, defineTable, flagCell, type Sections } from "#dashboard/parts/panel-types.ts";
import type { ClusterAssigns, ClusterNode } from "../view/cluster-assigns.ts";

type Selection = Pick<PageProps<"cluster">, "selection" | "select">;

/** Labels for the election phases of a node that has no leader. */
const PHASE_WORDS: Readonly<Record<string, string>> = {
  asking: "polling",
  pre_candidate: "polling",
  candidate: "candidate",
};

function describeLeader({ id, election }: ClusterNode): Cell | string | null {
  if (election === null) return null;
  const { leader, term, phase } = election;
  if (leader === null) return flagCell(`none, ${PHASE_WORDS[phase] ?? "waiting"}`, true);
  return `${leader === id ? "self" : leader}, term ${term}`;
}

function listSuspects(observer: ClusterNode, nodes: readonly ClusterNode[]): Cell {
  const suspects = nodes.filter(({ opinions }) =>
    /^(suspect|dead)$/.test(opinions[observer.id]?.member ?? ""),
  );
  return flagCell(suspects.map(({ id }) => id).join(", ") || null, suspects.length > 0);
}

function describeOpinion(observer: ClusterNode, { id, opinions }: ClusterNode): string {
  const opinion = opinions[observer.id];
  if (opinion === undefined) return observer.id === id ? "self" : "–";
  const { member, suspicion } = opinion;
  return suspicion && (member === "alive" || member === "suspect") ? `${10 * suspicion}%` : member;
}

export function declareDetails(cluster: ClusterAssigns, { selection, select }: Selection): Sections {
  const nodes = cluster.order.flatMap((id) => cluster.nodes[id] ?? []);
  const names = nodes.map(({ id }) => id);
  const { alive, leader } = cluster.standing;
  return {
    "What each node believes": () => [
      (alive ?? leader) !== null && {
        title: "Leader and membership",
        text: [alive, leader].filter((line) => line !== null),
        table: defineTable<ClusterNode>({
          rows: nodes,
          id: (node) => node.id,
          selected: selection,
          onSelect: (node) => select(node.id),
          columns: {
            Node: ({ id, status }) => (status === "up" ? id : flagCell(`${id} (${status})`, true)),
            ...(leader !== null && { Follows: describeLeader }),
            ...(alive !== null && { Suspects: (node: ClusterNode) => listSuspects(node, nodes) }),
          },
          empty: "No node is running.",
        }),
      },
      alive !== null && {
        title: "Failure detectors",
        hint: "a percentage is the suspicion of a node, which is suspected at 100%",
        facts: {
          columns: ["Seen by", ...names],
          rows: nodes.map((observer) => [
            observer.id,
            ...nodes.map((node) => describeOpinion(observer, node)),
          ]),
        },
      },
      ...cluster.sections.map(({ title, hint, rows }) => ({
        title,
        hint,
        facts: {
          columns: ["Name", ...names],
          rows: rows.map(({ id, cells }) => [id, ...names.map((node) => cells[node]?.text ?? "–")]),
        },
      })),
    ],
  };
}
