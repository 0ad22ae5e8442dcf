/** python-policy: the platform, whose agents vote by a Python function. */

import { summaryIn } from "../../../analysis/catalog.ts";
import type { Scenario } from "../../../engine/world/scenario.ts";
import { extendPlatform } from "../../platform/index.ts";
import { PYTHON_CHECKERS } from "../checkers.ts";
import { manifest } from "../manifest.ts";
import { functionModule } from "../model/call.ts";
import { callLogChild, callLogModule, readCallTotals } from "../model/call-log.ts";
import type { PythonFunction } from "../model/contract.ts";
import { voterRole } from "../model/voter.ts";
import { en } from "../text/en.ts";

export function policyScenario(vote: PythonFunction): Scenario {
  return extendPlatform({
    summary: summaryIn(manifest, "python-policy"),
    cluster: () => ({
      modules: [functionModule(vote), callLogModule],
      children: () => [callLogChild],
      role: voterRole,
    }),
    checkers: PYTHON_CHECKERS,
    messages: en,
    summarize: (nodes) => ({ python: readCallTotals(nodes) }),
  });
}
