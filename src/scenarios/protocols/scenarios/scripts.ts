/**
 * The scripts of the voting scenarios: timed actions, written in the text format of plans ("at 2 s: …").
 *
 * Each agent votes for an interest that it represents, such as fast answers (`speed`) or spare capacity (`headroom`). In a script,
 * "speak for" assigns an interest to an agent.
 */

import { hasContestedWeights } from "#analysis/variants/contested-weights.ts";
import type { PlatformParameters } from "#mabeam/platform/index.ts";

/**
 * The script that compares protocols. From a batch size of 16, each protocol ends at a different value: majority at 2,
 * negotiation at 16, and an auction at 6. The second proposal follows the deadline of the first, whose trial takes 4 s or
 * more, because a variable can have only one open proposal.
 */
export const COMPARISON_SCRIPT = `at 2.5 s: propose inference_batch_size = 2
                                  at 13 s: propose inference_batch_size = 6`;

export function weightedScript(parameters: PlatformParameters): string {
  if (!hasContestedWeights(parameters))
    return `at 3.5 s: add an agent
            at 3.6 s: add an agent
            at 4.2 s: propose momentum = 0.7`;
  // The vote follows the joins closely, because the new agents soon gain expertise.
  return [
    ...[1, 2, 3].map((number) => `at 1.5 s: let agent_0${number} speak for headroom`),
    ...[0, 1, 2, 3].map((number) => `at 2.0${number} s: add an agent`),
    ...[4, 5, 6, 7].map((number) => `at 2.3 s: let agent_0${number} speak for speed`),
    "at 2.5 s: propose inference_batch_size = 6",
  ].join("\n");
}
