/** The scenario in which the platform's agents vote by a user's `vote/2` in Elixir. */

import {
  type Ballot,
  type Call,
  ELIXIR,
  type Outcome,
  policyScenario,
} from "../../catalog/builders/user-function.ts";
import type { Policy } from "../../elixir/index.ts";
import type { Scenario } from "../../engine/world/scenario.ts";
import { reportingFailures } from "../report-failures.ts";

/** The same limits as for Python. */
const LINE_LENGTH_MAX = 300;
const OUTPUT_LENGTH_MAX = 4_000;

export function elixirPolicyScenario(policy: Policy, fileName: string): Scenario {
  const call = ({ input, state, seed, timeUs }: Call): Outcome => {
    const term = typeof state === "string" ? null : state.term;
    const voted = policy.vote({ ballot: input as Ballot, state: term, seed, timeUs });
    // Standard output belongs to the command's own report.
    if (voted.output !== "") console.warn(voted.output.slice(0, OUTPUT_LENGTH_MAX).replace(/\n$/, ""));
    const common = { steps: 0, inputText: voted.ballotText };
    if (!voted.ok) {
      const error = voted.error
        .replace(/^\*\* /, "")
        .replace(/\s+/g, " ")
        .slice(0, LINE_LENGTH_MAX);
      return {
        ...common,
        ok: false,
        error,
        line: voted.line,
        traceback: voted.report.slice(0, OUTPUT_LENGTH_MAX).trimEnd(),
      };
    }
    const result = { decision: voted.decision, reason: voted.reason.slice(0, LINE_LENGTH_MAX) };
    return { ...common, ok: true, result, state: { term: voted.state, text: voted.stateText } };
  };
  return policyScenario(
    {
      name: "vote",
      language: ELIXIR,
      stepBudget: null,
      call: reportingFailures(ELIXIR, fileName, call),
    },
    policy.edition,
  );
}
