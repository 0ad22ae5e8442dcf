/** What a process does, in one sentence. A scenario or feature describes its own modules in `purposes`. */

import { formatTerm, type Process } from "#beam/kernel/index.ts";
import { callbackStateOf, isSupervisor } from "#beam/otp/index.ts";
import type { World } from "#beam/world/world.ts";
import { FOUNDATION_PURPOSES } from "#foundation/purposes.ts";
import { isAboutOwnSystem } from "#mabeam/platform/index.ts";
import { AGENT_LAYER_PURPOSES } from "#mabeam/purposes.ts";

/** The engine's own modules. */
const PURPOSES: Readonly<Record<string, string>> = {
  registry_partition: "Keeps a Registry’s names, and is linked to their holders.",
  root: "Starts this node’s supervision tree.",
};

/** The pages of a user's service leave out the agents' own model. */
const BESIDE_SERVICE: Readonly<Record<string, string>> = {
  learner: "Tries new values, and votes on the service’s settings.",
};

export function purposeOf({ scenario, nodes }: World, process: Process): string {
  if (isSupervisor(process))
    return "Supervises the processes below it, and decides which to restart after a crash.";
  const server = callbackStateOf(process)?.module;
  const module = server ?? process.loop?.name ?? process.initialCall[0];
  const described = [
    scenario.messages?.purposes ?? {},
    isAboutOwnSystem(nodes) ? BESIDE_SERVICE : {},
    AGENT_LAYER_PURPOSES,
    FOUNDATION_PURPOSES,
    PURPOSES,
  ].find((all) => Object.hasOwn(all, module));
  if (described !== undefined) return described[module] as string;
  return server === undefined
    ? "Runs a function until that returns or crashes."
    : `Holds a state, and handles one message at a time with the callbacks of ${formatTerm(server)}.`;
}
