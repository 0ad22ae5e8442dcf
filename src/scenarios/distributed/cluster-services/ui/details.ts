/** The cluster as its members see it: a row for each node, with its leader, its opinion of the others, and its view of the shared state. */

import type { PageProps } from "../../../../web/page.ts";
import type { Cell } from "../../../../web/parts/panel-types.ts";
import { defineTable, flagCell, type Sections, type TableData } from "../../../../web/parts/panel-types.ts";
import type { ClusterAssigns, ClusterNode } from "../view/cluster-assigns.ts";

type Selection = Pick<PageProps<"cluster">, "selection" | "select">;
type Columns = Readonly<Record<string, (node: ClusterNode) => Cell | string | null>>;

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

function describeOpinion(observer: ClusterNode, { id, opinions }: ClusterNode): Cell | string | null {
  const opinion = opinions[observer.id];
  if (opinion === undefined) return observer.id === id ? "self" : null;
  const { member, suspicion } = opinion;
  return flagCell(
    `${member}${suspicion ? ` (${10 * suspicion}%)` : ""}`,
    member === "suspect" || member === "dead",
  );
}

export function declareDetails(cluster: ClusterAssigns, { selection, select }: Selection): Sections {
  const nodes = cluster.order.flatMap((id) => cluster.nodes[id] ?? []);
  const { alive, leader } = cluster.standing;
  const byNode = (columns: Columns): TableData =>
    defineTable({
      rows: nodes,
      id: (node) => node.id,
      selected: selection,
      onSelect: (node) => select(node.id),
      columns: {
        Node: ({ id, status }) => (status === "up" ? id : flagCell(`${id} (${status})`, true)),
        ...columns,
      },
      empty: "No node is running.",
    });
  const opinions = nodes.map((node) => [
    `Sees ${node.id} as`,
    (observer: ClusterNode) => describeOpinion(observer, node),
  ]);
  return {
    "What each node believes": () => [
      (alive ?? leader) !== null && {
        title: "Leader and membership",
        hint: "a percentage is the failure detector's suspicion, of its threshold",
        text: [alive, leader].filter((line) => line !== null),
        table: byNode({
          ...(leader !== null && { Follows: describeLeader }),
          ...(alive !== null && Object.fromEntries(opinions)),
        }),
      },
      cluster.sections.map(({ title, hint, rows }) => ({
        title,
        hint,
        table: byNode(
          Object.fromEntries(
            rows.map(({ id, cells }) => [id, (node: ClusterNode) => cells[node.id]?.text ?? null]),
          ),
        ),
      })),
    ],
  };
}
