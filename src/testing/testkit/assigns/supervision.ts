/**
 * The tree of each node, with one child that is being restarted.
 */
import type { SupervisionAssigns, SupervisionRow } from "#worker/assigns/views.ts";
import { DOWN, NODES } from "./facts.ts";

export function supervisionFixture(): SupervisionAssigns {
  const rows: Record<string, SupervisionRow> = {};
  const add = (
    row: Partial<SupervisionRow> & Pick<SupervisionRow, "id" | "parent" | "depth" | "kind" | "label">,
  ): void => {
    rows[row.id] = {
      pid: null,
      state: "running",
      strategy: null,
      restart: null,
      shutdown: null,
      significant: false,
      autoShutdown: null,
      restarts: 0,
      lives: (row.restarts ?? 0) + 1,
      dueUs: null,
      budget: null,
      childCount: 0,
      hiddenCount: 0,
      ...row,
    };
  };
  for (const [index, node] of NODES.entries()) {
    const down = node === DOWN;
    add({
      id: node,
      parent: null,
      depth: 0,
      kind: "node",
      label: node,
      state: down ? "down" : "running",
      childCount: down ? 0 : 1,
    });
    if (!down) addTree(add, node, index);
  }
  return {
    order: Object.keys(rows),
    rows,
    orphans: ["<n2.31>", "<n4.29>"],
    preview: null,
    focus: null,
    restart: null,
  };
}

type AddRow = (
  row: Partial<SupervisionRow> & Pick<SupervisionRow, "id" | "parent" | "depth" | "kind" | "label">,
) => void;

function addTree(add: AddRow, node: string, index: number): void {
  const root = `${node}/node_sup`;
  const agents = `${root}/agent_sup`;
  const worker = { restart: "permanent", shutdown: "5 s" } as const;
  add({
    id: root,
    parent: node,
    depth: 1,
    kind: "supervisor",
    label: "node_sup",
    pid: `<${node}.10>`,
    strategy: "rest_for_one",
    restart: "permanent",
    shutdown: "infinity",
    budget: { used: 1, max: 3, periodS: 5, restartsUs: [8_120_000] },
    childCount: 4,
  });
  add({
    id: `${root}/consensus`,
    parent: root,
    depth: 2,
    kind: "worker",
    label: "consensus",
    pid: `<${node}.11>`,
    ...worker,
  });
  add({
    id: `${root}/process_registry`,
    parent: root,
    depth: 2,
    kind: "worker",
    label: "process_registry",
    pid: `<${node}.12>`,
    ...worker,
  });
  add({
    id: `${root}/event_store`,
    parent: root,
    depth: 2,
    kind: "worker",
    label: "event_store",
    pid: `<${node}.14>`,
    ...worker,
    restarts: 1,
  });
  add({
    id: agents,
    parent: root,
    depth: 2,
    kind: "supervisor",
    label: "agent_sup",
    pid: `<${node}.16>`,
    strategy: "one_for_one",
    restart: "permanent",
    shutdown: "infinity",
    budget: {
      used: index === 3 ? 2 : 0,
      max: 3,
      periodS: 5,
      restartsUs: index === 3 ? [11_402_000, 12_201_000] : [],
    },
    childCount: 2,
  });
  for (const k of [1, 2]) {
    const label = `agent_0${index * 2 + k}`;
    const restarting = index === 3 && k === 2;
    add({
      id: `${agents}/${label}`,
      parent: agents,
      depth: 3,
      kind: "agent",
      label,
      pid: restarting ? null : `<${node}.${16 + k}>`,
      state: restarting ? "restarting" : "running",
      restart: "transient",
      shutdown: "5 s",
      restarts: index === 3 ? 2 : 0,
    });
  }
}
