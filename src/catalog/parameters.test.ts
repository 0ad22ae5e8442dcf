/** A fraction in a scenario parameter is refused for a count, and accepted for anything else. */

import { expect, test } from "vitest";
import { resolveParameters } from "#beam/world/scenario.ts";
import { SCENARIOS } from "./scenarios.ts";

const CONTINUOUS =
  /(Ms|S|PerSecond|Percent|PerMille|Rate|Factor|Share|Gain|L2|^tolerance|^lie|^momentum|^alpha)$/;

test.each(SCENARIOS.map((scenario) => [scenario.id, scenario] as const))("%s", (_id, scenario) => {
  expect(resolveParameters(scenario, {}).ok).toBe(true);
  for (const { name, initial, min = 0 } of scenario.parameters) {
    if (typeof initial !== "number") continue;
    const resolved = resolveParameters(scenario, { [name]: min + 0.5 });
    const refusal = `${name} must be a whole number; got ${min + 0.5}`;
    expect(resolved.ok ? "accepted" : resolved.error).toBe(CONTINUOUS.test(name) ? "accepted" : refusal);
  }
});
