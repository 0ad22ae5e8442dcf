/** Runs a file of Elixir agents, and reads what the pages and the summary would show. */

import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { type Parameters, resolveParameters } from "#beam/world/scenario.ts";
import { withFeaturesOf } from "#catalog/scenarios.ts";
import { OUTPUT_EVENT, outputTextOf } from "#elixir/index.ts";
import { type OwnAgentReading, readOwnAgents } from "#mabeam/agents/own/readings.ts";
import { resourcesFor } from "#testing/testkit/sim/open-run.ts";
import { scenarioOfElixir } from "../load-elixir.ts";

interface TeamOptions {
  readonly plan?: string;
  readonly parameters?: Parameters;
  readonly seed?: number;
  readonly fileName?: string;
}

export interface PlayedTeam {
  readonly run: Run;
  /** The lines that the agents have printed. */
  readonly output: readonly string[];
  /** Advances the run to this time. */
  agentsAt(seconds: number): readonly OwnAgentReading[];
  /** The invariant that has failed, and its text. */
  violation(): string | undefined;
}

export async function playTeam(text: string, options: TeamOptions = {}): Promise<PlayedTeam> {
  const { plan = "", parameters = {}, seed = 1, fileName = "team.ex" } = options;
  const composed = withFeaturesOf(await scenarioOfElixir({ fileName, text }), parameters);
  if (!composed.ok) throw new Error(composed.error);
  const scenario = composed.value;
  const inputs = scriptOf(plan, scenario.actions);
  const resolved = resolveParameters(scenario, parameters);
  if (!resolved.ok) throw new Error(resolved.error);
  const run = new Run({
    scenario,
    seed,
    parameters: resolved.value,
    resources: resourcesFor(scenario),
    inputs,
  });
  const output: string[] = [];
  run.onDomainEvent = ({ name, data }) => {
    if (name === OUTPUT_EVENT) output.push(outputTextOf(data).trim());
  };
  return {
    run,
    output,
    agentsAt(seconds) {
      run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
      return readOwnAgents(run.world.nodes);
    },
    violation() {
      const first = run.checks.firstViolation;
      return first && `${first.checker}: ${first.text}`;
    },
  };
}
