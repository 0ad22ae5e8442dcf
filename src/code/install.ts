/** Makes a user's scenario the one that this thread finds under its id, so that every tool opens it like a built-in one. */

import { provideScenario } from "../catalog/load-scenario.ts";
import type { Parameters, Scenario } from "../engine/world/scenario.ts";
import { CODE_PARAMETER } from "../host/user-code.ts";
import { adaptScenario } from "../platform/cluster/index.ts";

/** `initial` is the default of the `code` parameter, through which links and journals take the file along. */
export function installScenario(given: Scenario, initial = ""): Scenario {
  // The file's name must not reach process state, which is hashed.
  const own = ({ [CODE_PARAMETER]: _reference, ...parameters }: Parameters): Parameters => parameters;
  const installed = adaptScenario(given, (scenario) => ({
    ...scenario,
    parameters: [
      ...scenario.parameters,
      { name: CODE_PARAMETER, title: "Code", initial, file: { accept: ".ts,.py,.ex,.exs" } },
    ],
    code: (parameters, resources) => scenario.code(own(parameters), resources),
    boot: (node, parameters) => scenario.boot(node, own(parameters)),
  }));
  provideScenario(installed);
  return installed;
}
