import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { admit, type Breaker, type BreakerConfig, CLOSED_BREAKER, settle } from "./breaker.ts";

const CONFIG: BreakerConfig = { failuresMax: 3, windowUs: 10_000, openUs: 5_000, trials: 2 };

/** One call that is let through and ends at once; the breaker after it, or undefined when it was refused. */
function call(breaker: Breaker, nowUs: number, isFailure: boolean): Breaker | undefined {
  const [isAdmitted, next] = admit(breaker, CONFIG, nowUs);
  return isAdmitted ? settle(next, CONFIG, { epoch: next.epoch, isFailure }, nowUs) : undefined;
}

function opened(): Breaker {
  let breaker = CLOSED_BREAKER;
  for (const atUs of [1, 2, 3]) breaker = call(breaker, atUs, true) ?? breaker;
  return breaker;
}

describe("a circuit breaker", () => {
  test("opens at the third failure within the window, not at three that lie further apart", () => {
    expect(opened().phase).toBe("open");
    let slow = CLOSED_BREAKER;
    for (const atUs of [1, 6_000, 12_000, 18_000]) slow = call(slow, atUs, true) ?? slow;
    expect(slow.phase).toBe("closed");
  });

  test("refuses while it is open, then lets two trials through and closes when both succeed", () => {
    expect(admit(opened(), CONFIG, 4_000)[0]).toBe(false);
    const first = call(opened(), 5_003, false);
    expect(first?.phase).toBe("half_open");
    expect(call(first as Breaker, 5_004, false)?.phase).toBe("closed");
  });

  test("opens again when a trial fails", () => {
    const again = call(opened(), 5_003, true);
    expect(again).toMatchObject({ phase: "open", sinceUs: 5_003 });
  });

  test("does not listen to a call from an earlier phase", () => {
    const breaker = opened();
    const [, trying] = admit(breaker, CONFIG, 5_003);
    expect(settle(trying, CONFIG, { epoch: 0, isFailure: true }, 5_004)).toBe(trying);
  });

  test("is not kept half-open by callers that died", () => {
    let breaker = opened();
    for (let i = 0; i < 2; i++) breaker = admit(breaker, CONFIG, 5_003)[1];
    expect(admit(breaker, CONFIG, 5_004)[0]).toBe(false);
    expect(admit(breaker, CONFIG, 10_003)[0]).toBe(true);
  });
});

test("whatever happens, it never lets more than the trials through within a rest, and a healthy service always gets back", async () => {
  const step = fc.record({ waitUs: fc.integer({ min: 0, max: 3_000 }), isFailure: fc.boolean() });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
      let breaker = CLOSED_BREAKER;
      let nowUs = 0;
      const trialsUs: number[] = [];
      for (const { waitUs, isFailure } of steps) {
        nowUs += waitUs;
        const { phase } = breaker;
        const next = call(breaker, nowUs, isFailure);
        if (phase !== "closed" && next !== undefined) trialsUs.push(nowUs);
        breaker = next ?? breaker;
      }
      for (const atUs of trialsUs) {
        const near = trialsUs.filter((other) => other >= atUs && other < atUs + CONFIG.openUs);
        expect(near.length).toBeLessThanOrEqual(2 * CONFIG.trials);
      }
      for (let i = 1; i <= 4; i++) breaker = call(breaker, nowUs + i * CONFIG.openUs, false) ?? breaker;
      expect(breaker.phase).toBe("closed");
    }),
  );
});

/** An open breaker in front of a healthy service: one call every `everyUs`, each succeeding after `takesUs`. */
function recover(config: BreakerConfig, everyUs: number, takesUs: number) {
  let breaker: Breaker = { ...CLOSED_BREAKER, phase: "open", epoch: 1 };
  const inFlight: { atUs: number; epoch: number }[] = [];
  let successes = 0;
  for (let nowUs = 0; nowUs <= 600_000_000 && breaker.phase !== "closed"; nowUs += 10_000) {
    for (; inFlight[0] !== undefined && inFlight[0].atUs <= nowUs; inFlight.shift(), successes++)
      breaker = settle(breaker, config, { epoch: inFlight[0].epoch, isFailure: false }, nowUs);
    if (nowUs % everyUs !== 0) continue;
    const [isAdmitted, next] = admit(breaker, config, nowUs);
    breaker = next;
    if (isAdmitted) inFlight.push({ atUs: nowUs + takesUs, epoch: next.epoch });
  }
  return { phase: breaker.phase, successes };
}

test.each([
  [10, 200_000, 300_000],
  [1, 100_000, 1_500_000],
  [3, 5_000_000, 20_000_000],
])("closes after %i successes with a call every %i µs that takes %i µs", (trials, everyUs, takesUs) => {
  const config = { failuresMax: 5, windowUs: 10_000_000, openUs: 1_000_000, trials };
  expect(recover(config, everyUs, takesUs)).toEqual({ phase: "closed", successes: trials });
});

test("a slow trial that fails after it was replaced opens the breaker again", () => {
  const config = { ...CONFIG, trials: 1 };
  const [, first] = admit(opened(), config, 5_003);
  const [isAdmitted, second] = admit(first, config, 10_003);
  expect(isAdmitted).toBe(true);
  expect(settle(second, config, { epoch: first.epoch, isFailure: true }, 10_004).phase).toBe("open");
});
