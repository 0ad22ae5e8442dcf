// @module-tag slow
// Every value that a sweep suggests can be run.

import { expect, test } from "vitest";
import { defineFeature } from "#api/define-feature.ts";
import { definePlatform } from "#api/define-platform.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { readFactors } from "./factors.ts";

function suggest({ scenario, parameters = {}, resources = {} }, name: string) {
  const factors = readFactors(scenario, parameters, resources);
  if (!factors.ok) throw new Error(factors.error);
  return factors.value.find((factor) => factor.name === name)?.suggested;
}

test("a team of 16 gets no degree above 15", () => {
  const team = defineFeature({
    id: "voter",
    parameters: { degree: 3 },
    network: { random: "degree" },
    agents: { voter: { count: 16, init: () => ({ colour: "red" }) } },
  });
  expect(suggest({ scenario: definePlatform({ features: [team] }) }, "degree")).toEqual([1, 2, 3, 5, 10]);
});

test("a built-in feature's conditions count too: the edge needs a device beside its three cloud nodes", () => {
  const nodes = suggest(optionsFor("edge", 1, {}), "nodes");
  expect(Math.min(...nodes)).toBeGreaterThan(3);
  expect(nodes.length).toBeGreaterThan(2);
});
