/** Makes a user's scenario the one that this thread finds under its id, so that every tool opens it like a built-in one. */

import type { Parameters, Scenario } from "#beam/world/scenario.ts";
import { provideScenario } from "#catalog/load-scenario.ts";
import { adaptScenario } from "#mabeam/platform/index.ts";
import { LAB_PARAMETER } from "#worker/labs/lab-files.ts";
import { CODE_PARAMETER } from "#worker/user-code.ts";

/** `initial` is the default of the `code` parameter, through which links and journals take the file along. `lab` is the same for a solution's lab. */
export function installScenario(given: Scenario, initial = "", lab?: string): Scenario {
  // The files' names must not reach process state, which is hashed.
  const own = ({ [CODE_PARAMETER]: _code, ...parameters }: Parameters): Parameters => {
    const { [LAB_PARAMETER]: _lab, ...ofSolution } = parameters;
    return lab === undefined ? parameters : ofSolution;
  };
  const installed = adaptScenario(given, (scenario) => ({
    ...scenario,
    parameters: [
      ...scenario.parameters,
      { name: CODE_PARAMETER, title: "Code", initial, file: { accept: ".ts,.py,.ex,.exs" } },
      ...(lab === undefined
        ? []
        : [{ name: LAB_PARAMETER, title: "Lab", initial: lab, file: { accept: ".ts" } }]),
    ],
    code: (parameters, resources) => scenario.code(own(parameters), resources),
    boot: (node, parameters, seed) => scenario.boot(node, own(parameters), seed),
  }));
  provideScenario(installed);
  return installed;
}
