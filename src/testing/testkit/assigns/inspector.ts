/** Test assigns for the inspector, with the leader selected. */
import type { InspectorAssigns } from "#worker/assigns/views.ts";
import { WHY_ASSIGNS } from "./events.ts";
import { LEADER } from "./facts.ts";
import { stageProcesses } from "./stage.ts";

export function inspectorFixture(): InspectorAssigns {
  return {
    target: LEADER,
    kind: "node",
    title: "n1",
    subtitle: "node · leader of term 4",
    gone: null,
    facts: [
      { name: "Status", value: "up since t 0.000 s", target: null },
      { name: "Term", value: "4", target: null },
      { name: "Commit index", value: "131 of 131", target: null },
      { name: "Elected by", value: "n1, n4, n5", target: "n1#2077" },
      { name: "Consensus process", value: "<n1.11>", target: "<n1.11>" },
    ],
    sections: [
      {
        title: "Links",
        rows: [
          { text: "n2", detail: "4 ms", target: "n1-n2" },
          { text: "n3", detail: "7 ms · node down", target: "n1-n3" },
          { text: "n4", detail: "5 ms", target: "n1-n4" },
          { text: "n5", detail: "8 ms", target: "n1-n5" },
        ],
        empty: "This node has no links.",
      },
      {
        title: "Processes",
        rows: stageProcesses("n1", 0).map((process) => ({
          text: process.label,
          detail: `${process.pid} · mailbox ${process.mailbox}`,
          target: process.pid,
        })),
        empty: "No running processes here while the node is down.",
      },
      { title: "Timers", rows: [], empty: "No timer is set." },
    ],
    actions: [
      { label: "Crash node", key: "X", danger: true, action: { kind: "crash_node", target: LEADER } },
      { label: "Pause node", key: "P", danger: false, action: { kind: "pause_node", target: LEADER } },
      {
        label: "Isolate node",
        key: "C",
        danger: true,
        action: { kind: "partition", target: LEADER, group: [LEADER] },
      },
    ],
    why: WHY_ASSIGNS,
  };
}
