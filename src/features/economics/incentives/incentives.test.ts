// Each mechanism has its property on any instance, and the same test refutes its flawed rule.

import fc from "fast-check";
import { expect, test } from "vitest";
import { checkIncentives } from "./mechanisms.ts";

const participant = fc.record({
  values: fc
    .array(fc.integer({ min: 1, max: 5_000 }), { minLength: 1, maxLength: 2 })
    .map((values) => values.sort((a, b) => b - a)),
  cost: fc.integer({ min: 1, max: 3_000 }),
  reputation: fc.integer({ min: 0, max: 1_000 }).map((perMille) => perMille / 1_000),
  responseMs: fc.nat(700),
  slotsBefore: fc.nat(2),
});

test("all nine properties hold on random instances", () => {
  const property = fc.property(
    fc.array(participant, { minLength: 3, maxLength: 12 }),
    fc.integer({ min: 1, max: 23 }),
    (drawn, slots) => {
      const agents = drawn.map((one, i) => ({ ...one, agent: `agent_${i}` }));
      const supply = Math.min(slots, agents.flatMap(({ values }) => values).length - 1);
      expect(checkIncentives({ agents, supply }, []).filter(({ mechanism }) => !mechanism.holds)).toEqual([]);
    },
  );
  fc.assert(property, { seed: 1, numRuns: 300 });
});

test("all nine flawed rules fail on a small instance", () => {
  const agents = [
    { agent: "a", values: [900, 500], cost: 400, reputation: 0.5, responseMs: 200, slotsBefore: 0 },
    { agent: "b", values: [600], cost: 260, reputation: 0.8, responseMs: 100, slotsBefore: 1 },
    { agent: "c", values: [300], cost: 130, reputation: 0.5, responseMs: 150, slotsBefore: 1 },
  ];
  const verdicts = checkIncentives({ agents, supply: 2 }, []);
  expect(verdicts.map(({ flawed }) => flawed.holds)).toEqual(new Array(9).fill(false));
  expect(verdicts[0].flawed.evidence).toBe("a gains 450 credits by bidding 50% of its value.");
});
