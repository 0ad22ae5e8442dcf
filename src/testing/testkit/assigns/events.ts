/**
 * The newest events, and the chain of causes from an election back to the crash.
 */
import type { EventRow, EventsAssigns, WhyAssigns } from "#worker/assigns/views.ts";
import { CRASH_AT_US, NODES } from "./facts.ts";

const WHY: readonly EventRow[] = [
  event(
    "n1#2077",
    10_403_000,
    "became_leader",
    "<n1.11>",
    null,
    "n1 became leader of term 4 with 3 votes",
    "n4#1811",
  ),
  event("n4#1811", 10_399_400, "send", "<n4.11>", "<n1.11>", "vote granted for term 4", "n1#2070"),
  event(
    "n1#2070",
    10_394_100,
    "send",
    "<n1.11>",
    "<n4.11>",
    "request_vote, term 4, last entry 118",
    "n1#2069",
  ),
  event(
    "n1#2069",
    10_394_000,
    "timer",
    "<n1.11>",
    null,
    "election timeout after 187 ms without a heartbeat",
    "input 1",
  ),
  {
    id: "input 1",
    atUs: CRASH_AT_US,
    node: "",
    kind: "input",
    actor: null,
    peer: null,
    text: "You crashed n3",
    cause: null,
  },
];

export const WHY_ASSIGNS: WhyAssigns = {
  event: "n1#2077",
  story: {
    steps: [
      { ...event("input 1", CRASH_AT_US, "Actions", null, null, "You crashed n3.", null), node: "" },
      event("n1#2072", 10_394_000, "Raft", null, null, "n1 starts an election.", null),
      event("n1#2077", 10_403_000, "Raft", null, null, "n1 is now the leader.", null),
    ],
    origin: null,
  },
  steps: WHY,
  count: 4,
  end: "input",
  endText: "You crashed n3",
  searched: null,
};

function event(
  id: string,
  atUs: number,
  kind: string,
  actor: string | null,
  peer: string | null,
  text: string,
  cause: string | null,
): EventRow {
  return { id, atUs, node: id.slice(0, id.indexOf("#")), kind, actor, peer, text, cause };
}

export function eventsFixture(count = 200): EventsAssigns {
  const kinds = ["send", "receive", "timer", "spawn", "exit", "commit"];
  const rows = WHY.filter(({ node }) => node !== "");
  for (let i = 0; i < count; i++) {
    const node = NODES[i % 5] ?? "n1";
    const kind = kinds[i % kinds.length] ?? "send";
    rows.push(
      event(
        `${node}#${2_000 - i}`,
        12_344_000 - i * 9_300,
        kind,
        `<${node}.${11 + (i % 7)}>`,
        i % 3 === 0 ? null : `<n1.${11 + (i % 5)}>`,
        `${kind} ${i % 2 === 0 ? "append_entries, term 4" : "train_step 812"}`,
        i % 4 === 0 ? null : `n1#${1_990 - i}`,
      ),
    );
  }
  rows.sort((a, b) => b.atUs - a.atUs);
  const counts: Record<string, number> = {};
  for (const { kind } of rows) counts[kind] = (counts[kind] ?? 0) + 1;
  return {
    source: "trace",
    total: 42_570,
    matching: rows.length,
    rows,
    kinds: counts,
    nodes: NODES,
    kept: rows.length,
    why: WHY_ASSIGNS,
  };
}
