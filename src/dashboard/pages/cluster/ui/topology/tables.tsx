/** The topology as tables, for exact reading and for small screens. A row opens the inspector, which has its actions. */
import type { ReactNode } from "react";
import type { StageLink, StageNode, StageProcess } from "#worker/assigns/views.ts";
import type { PageProps } from "../../../../page.ts";
import { Card } from "../../../../parts/page.tsx";
import { type Column, Table } from "../../../../parts/table.tsx";
import { nodesOf, roleWord, sidesOf } from "./words.ts";

type NodeRow = StageNode & {
  readonly roleText: string;
  readonly side: string | null;
  readonly hasLog: boolean;
};

const NODE_COLUMNS: readonly Column<NodeRow>[] = [
  { title: "Node", value: (node) => node.label ?? node.id, widthPx: 80 },
  { title: "Status", value: (node) => node.status, widthPx: 80 },
  { title: "Role", value: (node) => node.roleText || null },
  { title: "Partition", value: (node) => node.side, widthPx: 100 },
  { title: "Term", value: (node) => (node.hasLog ? node.term : null), numeric: true, widthPx: 80 },
  { title: "Commit", value: (node) => (node.hasLog ? node.commitIndex : null), numeric: true, widthPx: 90 },
  { title: "Log", value: (node) => (node.hasLog ? node.logLength : null), numeric: true, widthPx: 80 },
  { title: "Processes", value: (node) => node.processCount, numeric: true },
  { title: "Messages waiting", value: (node) => node.mailboxTotal, numeric: true, widthPx: 150 },
];

const LINK_COLUMNS: readonly Column<StageLink>[] = [
  { title: "Link", value: (link) => `${link.from} – ${link.to}` },
  { title: "State", value: (link) => (link.cut ? "cut" : "open") },
  { title: "Latency (ms)", value: (link) => link.latencyMs, numeric: true },
  { title: "Loss (%)", value: (link) => link.lossPercent, numeric: true },
];

const PROCESS_COLUMNS: readonly Column<StageProcess>[] = [
  { title: "Process", value: (process) => process.label },
  { title: "Pid", value: (process) => process.pid },
  { title: "Kind", value: (process) => process.kind },
  { title: "State", value: (process) => process.status },
  { title: "Mailbox", value: (process) => process.mailbox, numeric: true },
  { title: "Restarts", value: (process) => process.restarts, numeric: true },
];

export function TopologyTables({ assigns: stage, selection, select }: PageProps<"stage">): ReactNode {
  const sides = sidesOf(stage);
  const nodes = nodesOf(stage).map((node, index) => ({
    ...node,
    roleText: roleWord(node, stage.hasConsensus),
    side: sides.find(({ indices }) => indices.includes(index))?.letter ?? null,
    hasLog: stage.hasConsensus && node.status !== "down" && !node.isOutside,
  }));
  const table = <R,>(
    label: string,
    columns: readonly Column<R>[],
    rows: readonly R[],
    rowId: (row: R) => string,
  ) => (
    <Table
      {...{ label, columns, rows, rowId }}
      selected={selection}
      onSelect={(row) => select(rowId(row))}
      empty="None."
    />
  );
  const processes = nodes.flatMap((node) => node.processes);
  const isComplete = nodes.every((node) => node.processes.length >= node.processCount);
  return (
    <>
      <Card title="Nodes">{table("Nodes", NODE_COLUMNS, nodes, ({ id }) => id)}</Card>
      <Card title="Links">{table("Links", LINK_COLUMNS, Object.values(stage.links), ({ id }) => id)}</Card>
      <Card
        title="Processes"
        hint={isComplete ? "" : "The first of each node; Supervisors › Processes has them all"}
      >
        {table("Processes", PROCESS_COLUMNS, processes, ({ pid }) => pid)}
      </Card>
    </>
  );
}
