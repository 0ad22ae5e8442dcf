/**
 * Five nodes, one of them down, their processes, and messages that move with the time asked for.
 */
import {
  FLIGHT_CLASS,
  FLIGHT_STRIDE,
  type StageAssigns,
  type StageLink,
  type StageNode,
  type StageProcess,
} from "#worker/assigns/views.ts";
import { DOWN, FIXTURE_NOW_US, LEADER, NODES } from "./facts.ts";

export function stageFixture(nowUs: number = FIXTURE_NOW_US): StageAssigns {
  const nodes: Record<string, StageNode> = {};
  NODES.forEach((id, index) => {
    nodes[id] = stageNode(id, index, nowUs);
  });
  const links: Record<string, StageLink> = {};
  for (const [i, from] of NODES.entries())
    for (const to of NODES.slice(i + 1)) {
      const id = `${from}-${to}`;
      links[id] = {
        id,
        from,
        to,
        cut: id === "n2-n5",
        latencyMs: 4 + ((i * 3) % 5),
        lossPercent: id === "n4-n5" ? 10 : 0,
      };
    }
  return { order: NODES, nodes, links, hasConsensus: true, flights: flights(nowUs), trailUs: 400_000, nowUs };
}

function stageNode(id: string, index: number, nowUs: number): StageNode {
  const down = id === DOWN;
  const leader = id === LEADER;
  const processes = down ? [] : stageProcesses(id, index);
  return {
    id,
    status: down ? "down" : "up",
    role: down ? "unknown" : leader ? "leader" : "follower",
    term: down ? 3 : 4,
    leadsLog: leader,
    commitIndex: down ? 118 : 131,
    logLength: down ? 119 : 131,
    electionShare: down || leader ? null : ((nowUs / 150_000 + index / 5) % 1) * 0.6,
    processes,
    processCount: processes.length,
    mailboxTotal: processes.reduce((sum, process) => sum + process.mailbox, 0),
    island: down ? 1 : 0,
  };
}

export function stageProcesses(node: string, index: number): StageProcess[] {
  const rows: [string, StageProcess["kind"], number, number][] = [
    ["node_sup", "supervisor", 0, 0],
    ["consensus", "worker", index % 3, 0],
    ["process_registry", "worker", 1, 0],
    ["names", "table", 0, 0],
    ["event_store", "worker", 4, 1],
    ["telemetry", "worker", 0, 0],
    ["agent_sup", "supervisor", 0, 0],
    [`agent_0${index * 2 + 1}`, "agent", 2 + index, index === 3 ? 2 : 0],
    [`agent_0${index * 2 + 2}`, "agent", index === 1 ? 23 : 1, 0],
  ];
  return rows.map(([label, kind, mailbox, restarts], i) => ({
    pid: `<${node}.${10 + i}>`,
    label,
    kind,
    status: i === 4 ? "running" : i === 8 && index === 4 ? "suspended" : mailbox > 0 ? "ready" : "waiting",
    mailbox,
    restarts,
    supervisor: i === 0 ? null : `<${node}.${kind === "agent" ? 16 : 10}>`,
  }));
}

function flights(nowUs: number): Float64Array {
  const rows: number[] = [];
  const classes = Object.values(FLIGHT_CLASS);
  for (let i = 0; i < 24; i++) {
    const period = 50_000;
    const sentAtUs = Math.floor((nowUs - i * 13_000) / period) * period + i * 900;
    const from = i % 2 === 0 ? 0 : ([1, 3, 4][i % 3] ?? 1);
    const to = i % 2 === 0 ? ([1, 3, 4, 2][i % 4] ?? 1) : 0;
    rows.push(
      1_000 + i,
      from,
      to,
      sentAtUs,
      sentAtUs + 30_000 + i * 700,
      classes[i % classes.length] ?? 0,
      to === 2 ? 1 : 0,
    );
  }
  const result = new Float64Array(rows);
  if (result.length % FLIGHT_STRIDE !== 0) throw new Error("flight rows must be whole");
  return result;
}
