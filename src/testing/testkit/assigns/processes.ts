/**
 * The processes of the stage as rows of a table.
 */
import type { ProcessesAssigns, ProcessRow } from "#worker/assigns/views.ts";
import { DOWN, NODES } from "./facts.ts";
import { stageProcesses } from "./stage.ts";

export function processesFixture(from = 0, count = 60): ProcessesAssigns {
  const all: ProcessRow[] = [];
  for (const [index, node] of NODES.entries()) {
    if (node === DOWN) continue;
    for (const [i, process] of stageProcesses(node, index).entries()) {
      if (process.kind === "table") continue;
      all.push({
        pid: process.pid,
        label: process.label,
        node,
        kind: process.kind,
        status: process.status,
        mailbox: process.mailbox,
        oldestAgeMs: process.mailbox === 0 ? null : process.mailbox * 1.7,
        handled: 12_000 - i * 977 + index * 31,
        busyPercent: (i * 13 + index * 7) % 97,
        restarts: process.restarts,
      });
    }
  }
  all.sort((a, b) => b.mailbox - a.mailbox || (a.pid < b.pid ? -1 : 1));
  return {
    total: all.length,
    matching: all.length,
    from,
    sort: "mailbox",
    descending: true,
    filter: "",
    followed: null,
    rows: all.slice(from, from + count),
  };
}
