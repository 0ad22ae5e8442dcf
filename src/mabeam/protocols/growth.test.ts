// The work of the protocols' rules, counted as reads of their input.

import { expect, test } from "vitest";
import { clustersOf, verdictIn } from "./clusters.ts";
import { indexElectors } from "./electorate.ts";

const SIZE = 200;
const NAMES = Array.from({ length: SIZE }, (_, index) => `agent_${index}`);

function countReads<Fields extends object>(fields: Fields) {
  const counter = { reads: 0 };
  const items = NAMES.map((agent) => ({
    ...fields,
    get agent() {
      counter.reads++;
      return agent;
    },
  }));
  return { counter, items };
}

test.each([2, 4, SIZE])("a hierarchy with clusters of %i reads each ballot once", (clusterSize) => {
  const electorate = NAMES.map((agent) => ({ agent, node: 0, incarnation: 1, weight: 1 }));
  const { counter, items } = countReads({ decision: "reject" as const });
  expect(verdictIn(clustersOf(electorate, clusterSize), items)).toBe("rejected");
  expect(counter.reads).toBe(SIZE);
});

test("an electorate is read once, however many messages ask about it", () => {
  const { counter, items } = countReads({ node: 0, incarnation: 1, weight: 1 });
  for (const name of NAMES) expect(indexElectors(items).byAgent.get(name)?.incarnation).toBe(1);
  expect(counter.reads).toBe(2 * SIZE);
});
