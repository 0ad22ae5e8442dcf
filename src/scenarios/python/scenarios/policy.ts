/** The platform, whose agents vote by a user's function: python-policy, and its counterpart in Elixir. */

import { summaryIn } from "#analysis/catalog.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { adaptScenario, type FeatureSummary, type PlatformFeature } from "#mabeam/platform/index.ts";
import { platformPreset } from "../../platform/index.ts";
import { callCheckers } from "../checkers.ts";
import { manifest } from "../manifest.ts";
import { callLogChild, callLogModule, readCallTotals } from "../model/call-log.ts";
import { functionModule, PYTHON, type UserFunction } from "../model/contract.ts";
import { voterRole } from "../model/voter.ts";
import { en } from "../text/en.ts";

const IN_PYTHON = summaryIn(manifest, "python-policy");

const IN_ELIXIR: FeatureSummary = {
  id: "elixir-policy",
  title: "Voting policy in Elixir",
  summary: "The agents vote by a function in Elixir.",
};

function policyFeature({ id, title, summary }: FeatureSummary, vote: UserFunction): PlatformFeature {
  const { language } = vote;
  return {
    id,
    title,
    summary,
    // The policy gets the other features' decision as its default, and overrules it.
    order: 5,
    cluster: () => ({
      modules: [functionModule(vote), callLogModule(language)],
      children: () => [callLogChild(language)],
      role: voterRole(language),
    }),
    checkers: callCheckers(language),
    messages: en,
    sampleTelemetry: ({ nodes }) => readCallTotals(nodes),
    summarize: (nodes) => ({ [language.id]: readCallTotals(nodes) }),
  };
}

export function policyScenario(vote: UserFunction): Scenario {
  if (vote.language === PYTHON)
    return platformPreset({ summary: IN_PYTHON, features: [policyFeature(IN_PYTHON, vote)] });
  const preset = platformPreset({ features: [policyFeature(IN_ELIXIR, vote)] });
  return adaptScenario(preset, (platform) => ({ ...platform, title: IN_ELIXIR.title }));
}
