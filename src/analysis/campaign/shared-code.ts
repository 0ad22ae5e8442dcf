/** Shares one scenario's code between its worlds: it is stateless, and building it costs more than a short run. */

import type { Scenario } from "#beam/world/scenario.ts";

/** Returns the scenario with its code cached for the most recent parameters. */
export function withSharedCode(scenario: Scenario): Scenario {
  let made: { readonly key: string; readonly code: ReturnType<Scenario["code"]> } | undefined;
  return {
    ...scenario,
    code(parameters, resources) {
      const key = JSON.stringify(parameters);
      if (made?.key !== key) made = { key, code: scenario.code(parameters, resources) };
      return made.code;
    },
  };
}
