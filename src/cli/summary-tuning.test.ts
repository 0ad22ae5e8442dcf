import { expect, test } from "vitest";
import { summaryLines } from "./summary-text.ts";

const trial = (number: number) => ({
  ...{ number, purpose: "search", source: "live", values: { ttl_ms: 500 }, by: "agent_01", proposal: null },
  ...{ nodes: ["n1", "n4"], startedAtUs: 1, endedAtUs: 2_345_678, verdict: "better" },
  ...{ metric: "hit rate", current: 0.12345, candidate: 0.4 },
});

test("the newest trials and the rollbacks are tables", () => {
  const trials = Array.from({ length: 100 }, (_, at) => trial(at + 1));
  const rollbacks = [{ proposal: 2, values: {}, restored: { ttl_ms: 50 }, atUs: 9e6, reason: "it did harm" }];
  const lines = summaryLines({ trials, rollbacks, replay: {} });
  expect(lines).toHaveLength(18);
  expect(lines[0]).toBe("trials, the newest 12 (--json lists 100):");
  expect(lines[13]).toBe("  100  2.3 s  search   ttl_ms = 500  n1,n4  better   hit rate 0.123 → 0.4");
  expect(lines[16]).toBe("  9 s  ttl_ms = 50  it did harm");
});

test("a trial shows the metric of the interest that it was judged for, and ballots are counted", () => {
  const interests = [{ id: "memory", metric: "mean of cache.bytes", agents: ["agent_01", "agent_02"] }];
  const judged = { ...trial(1), interest: "memory", effects: { memory: { current: 900, candidate: 300 } } };
  const ballot = {
    ...{ interest: "memory", isVeto: true, reason: "it passes the limit" },
    ...{ for: ["agent_02"], against: ["agent_01"], abstained: [], corrected: ["agent_02"] },
  };
  const proposals = [{ variable: "ttl_ms", ballots: [ballot] }];
  const lines = summaryLines({ trials: [judged, trial(2)], rollbacks: [], interests, proposals, replay: {} });
  expect(lines[2]).toMatch(/better +mean of cache.bytes 900 → 300$/);
  expect(lines[3]).toMatch(/better +hit rate 0.123 → 0.4$/);
  expect(lines.at(-2).trim()).toBe("memory    1 for, 1 against, 1 corrected, veto  it passes the limit");
});

test("a user's own fields of these names stay", () => {
  expect(summaryLines({ trials: [3, 4], rollbacks: 0 })).toEqual(["trials: 3, 4", "rollbacks: 0"]);
});
