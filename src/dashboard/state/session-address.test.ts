/** What a link opens when it leaves out the scenario or the page. */

import { expect, test } from "vitest";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { CATALOG_IDS, isSameRun, resolveLink } from "./session-address.ts";

const addressOf = (hash: string) => resolveLink(hash, CATALOG_IDS).address;

test.each(["", "#", "#/"])("%j opens the default scenario on its first page", (hash) => {
  expect(addressOf(hash)).toMatchObject({
    scenario: DEFAULT_SCENARIO.id,
    lens: DEFAULT_SCENARIO.opensWith ?? "stage",
  });
});

test.each([
  ["#/run/learning-cluster", "learning-cluster", "stage"],
  ["#/run/bottleneck?t=2", "bottleneck", "queues"],
  ["#/run/bottleneck?lens=market", "bottleneck", "market"],
  ["#/?seed=7&do=2:kill:n3", "learning-cluster", "stage"],
  ["#?embed=1&lens=events", "learning-cluster", "events"],
])("%s opens %s on %s, whatever the default is", (hash, scenario, lens) => {
  expect(addressOf(hash)).toMatchObject({ scenario, lens });
});

test("other parameters make another run, so that Back undoes them", () => {
  const plain = addressOf("#/run/bottleneck?v=8");
  expect(isSameRun(plain, addressOf("#/run/bottleneck?set=serviceMs:3"))).toBe(false);
  expect(isSameRun(plain, { ...plain, parameters: {} })).toBe(true);
});
