import { expect, test } from "vitest";
import { keyFigures } from "./key-figures.ts";

test("figures of the whole cluster: counters as they stand, measured times by their median", () => {
  const csv = [
    "node,metric,kind,unit,labels,value,count,sum,min,max,p50,p90,p99,updated_s",
    "all,raft.entries_committed,counter,,,395,365,,,,,,,5.7",
    "all,proposals.decision_ms,histogram,ms,,153,3,462.7,149.6,159.5,153.26,159,159,5.5",
    "all,agents.accuracy,gauge,share,agent=agent_02,0.6,1,,,,,,,5.2",
    "n1,agents.tasks,counter,,agent=agent_02,15,15,,,,,,,7.7",
  ].join("\r\n");
  expect(keyFigures(csv)).toEqual([
    { name: "raft entries committed", value: "395" },
    { name: "proposals decision, median", value: "153 ms" },
  ]);
});
