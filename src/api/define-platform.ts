/** Public API: the built-in multi-agent platform with the user's voting policy. */

import { ensure } from "../engine/base/index.ts";
import { SCENARIOS } from "../features/platform/index.ts";
import { votingPolicyModule } from "../platform/cluster/index.ts";
import { refuseUnknown } from "./arguments.ts";
import type { Checker } from "./define-checker.ts";
import type { Scenario } from "./define-scenario.ts";
import type { Term } from "./processes.ts";

// Declared here, so that the package's declarations do not take in those of the whole platform.
type Decision = "accept" | "reject" | "abstain";

/** What an agent knows when it votes. */
interface Ballot {
  /** The voter, such as "agent_03". */
  readonly agent: string;
  readonly proposer: string;
  readonly changes: readonly { readonly variable: string; readonly from: Term; readonly to: Term }[];
  /**
   * The validation loss after a short training with the current and with the proposed values. `margin` is half the width
   * of the 95% confidence interval of their difference. Null if training diverged or cannot measure the change.
   */
  readonly loss: { readonly current: number; readonly proposed: number; readonly margin: number } | null;
  /** The vote of the built-in policy. */
  readonly defaultDecision: Decision;
}

/** The dashboard shows the reason beside the vote. */
type Vote = Decision | { readonly decision: Decision; readonly reason: string };

interface PlatformDefinition {
  readonly title?: string;
  /** Decides one agent's vote on one proposal, after the agent has measured it. It must be a pure function. */
  readonly vote: (ballot: Ballot) => Vote;
  /** Your invariants, besides the platform's. */
  readonly checkers?: readonly Checker[];
}

/**
 * The `platform` scenario, whose agents vote by your policy. Training, search, Raft and failover stay as they are.
 *
 * @example
 * const vetoed = definePlatform({ vote: () => ({ decision: "reject", reason: "never change a running system" }) });
 * (await runScenario(vetoed, { until: "1s", parameters: { nodes: 1 } })).scenario; // => "platform"
 */
export function definePlatform(definition: PlatformDefinition): Scenario {
  refuseUnknown("definePlatform", definition, ["title", "vote", "checkers"]);
  const { title = "Platform with your voting policy", vote, checkers = [] } = definition;
  if (typeof vote !== "function") throw new Error("definePlatform needs a vote function");
  const platform = ensure(
    SCENARIOS.find(({ id }) => id === "platform"),
    "the platform is a built-in scenario",
  );
  const policy = votingPolicyModule(vote);
  return {
    ...platform,
    title,
    checkers: [...checkers, ...platform.checkers],
    code: (parameters, resources) => [...platform.code(parameters, resources), policy],
  };
}
