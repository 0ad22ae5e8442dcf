// @vitest-environment happy-dom
import { expect, test } from "vitest";
import { openFigure } from "#testing/testkit/figure-run.ts";

test.each(["objective", "python-objective"])(
  "%s: a killed worker's point is tried again, and a finished study offers another sampler",
  async (scenario) => {
    const figure = await openFigure({ scenario, parameters: { trials: 12 }, startUs: 500_000 });
    const { assigns, outcome, action } = await figure.press(3_000_000);
    const { trials, best } = assigns.study;
    const [lost, ...others] = trials.filter(({ state }) => state === "fail");
    expect([others, trials.find(({ retryOf }) => retryOf === lost.number).place]).toEqual([[], lost.place]);
    expect(trials[best].value).toBe(Math.min(...trials.flatMap(({ value }) => value ?? [])));
    expect(outcome.text).toContain(
      `during trial ${lost.number}, and its point was tried again. The lowest value of 11 trials`,
    );
    expect(action.label).toBe("Search again at random");
  },
);
