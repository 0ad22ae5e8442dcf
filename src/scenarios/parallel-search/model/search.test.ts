// Strategies suggest points within the range, use only finished trials, and the cooperative one finds the valley.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { lossAt, nextPoint, STRATEGIES, type StrategyName, type Trial } from "./index.ts";

const AGENTS = 8;

/** A team without noise whose agents take turns; how many trials until one is within 5 % of the optimum. */
function trialsUntilFound(strategy: StrategyName, optimum: number, chances: readonly number[]): number {
  const trials: Trial[] = [];
  for (const [given, chance] of chances.entries()) {
    const agent = given % AGENTS;
    const place = nextPoint(strategy, { trials, given, agents: AGENTS, agent, chance });
    if (place === null) throw new Error("nothing is under way");
    const loss = lossAt(place, optimum);
    trials.push({ agent, place, loss });
    if (loss <= 0.05) return trials.length;
  }
  return Number.POSITIVE_INFINITY;
}

const optimum = fc.double({ min: 0.2, max: 0.8, noNaN: true });
const chances = fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { minLength: 40, maxLength: 40 });

describe("the strategies", () => {
  it.each(STRATEGIES)("%s stays on the scale, whatever was measured", async (strategy) => {
    const trial = fc.record({
      agent: fc.nat(AGENTS - 1),
      place: fc.double({ min: 0, max: 1, noNaN: true }),
      loss: fc.double({ min: 0, max: 1, noNaN: true }),
    });
    await fc.assert(
      fc.property(
        fc.array(trial, { maxLength: 40 }),
        fc.double({ min: 0, max: 1, noNaN: true }),
        (trials, chance) => {
          const place = nextPoint(strategy, {
            trials,
            given: trials.length,
            agents: AGENTS,
            agent: 3,
            chance,
          });
          expect(place).toBeGreaterThanOrEqual(0);
          expect(place).toBeLessThanOrEqual(1);
        },
      ),
    );
  });

  it("a team that shares what it knows is there after three rounds, wherever the optimum lies", async () => {
    await fc.assert(
      fc.property(optimum, chances, (place, draws) => {
        expect(trialsUntilFound("together", place, draws)).toBeLessThanOrEqual(3 * AGENTS);
      }),
    );
  });

  it("waits for trials that are under way, and only then", () => {
    const trials = [{ agent: 0, place: 0.5, loss: 1 }];
    const situation = { trials, agents: 2, agent: 0, chance: 0.5 };
    expect(nextPoint("together", { ...situation, given: 2 })).toBeNull();
    expect(nextPoint("together", { ...situation, given: 1 })).not.toBeNull();
  });
});
