// @vitest-environment happy-dom
import { expect, test } from "vitest";
import { openFigure } from "#testing/testkit/figure-run.ts";
import { lossAt } from "../model/index.ts";
import { CLOSE_ENOUGH, trialsNeeded } from "./search-messages.ts";

test("the sentence names the team whose trial came close first, which is sometimes the lucky one", async () => {
  const figure = await openFigure({ scenario: "eight-agents", seed: 5, startUs: 500_000 });
  const { assigns, outcome } = figure.read();
  for (const search of Object.values(assigns.searches)) {
    const first = search.places.findIndex((place) => lossAt(place, search.optimum) <= CLOSE_ENOUGH);
    expect(trialsNeeded(search)).toBe(first < 0 ? null : first + 1);
  }
  expect(outcome).toMatchObject({ tone: "good", text: expect.stringMatching(/^By sharing results/) });
  expect(new Set((await figure.press(100_000)).assigns.searches.alone.searchers).size).toBe(4);
  const lucky = await openFigure({ scenario: "eight-agents", seed: 3, startUs: 500_000 });
  expect(lucky.read().outcome).toMatchObject({ tone: "neutral", text: expect.stringMatching(/^By luck/) });
});
