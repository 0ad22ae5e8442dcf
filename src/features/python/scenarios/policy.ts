/** python-policy: the platform, whose agents vote by a Python function. */

import { summaryIn } from "../../../analysis/catalog.ts";
import type { Scenario } from "../../../engine/world/scenario.ts";
import type { PlatformFeature } from "../../../platform/cluster/index.ts";
import { platformPreset } from "../../platform/index.ts";
import { PYTHON_CHECKERS } from "../checkers.ts";
import { manifest } from "../manifest.ts";
import { functionModule } from "../model/call.ts";
import { callLogChild, callLogModule, readCallTotals } from "../model/call-log.ts";
import type { PythonFunction } from "../model/contract.ts";
import { voterRole } from "../model/voter.ts";
import { en } from "../text/en.ts";

const SUMMARY = summaryIn(manifest, "python-policy");

function policyFeature(vote: PythonFunction): PlatformFeature {
  return {
    id: SUMMARY.id,
    title: SUMMARY.title,
    summary: SUMMARY.summary,
    // The policy gets the other features' decision as its default, and overrules it.
    order: 5,
    cluster: () => ({
      modules: [functionModule(vote), callLogModule],
      children: () => [callLogChild],
      role: voterRole,
    }),
    checkers: PYTHON_CHECKERS,
    messages: en,
    summarize: (nodes) => ({ python: readCallTotals(nodes) }),
  };
}

export function policyScenario(vote: PythonFunction): Scenario {
  return platformPreset({ summary: SUMMARY, features: [policyFeature(vote)] });
}
