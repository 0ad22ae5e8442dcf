/** A link can name any page, so a dashboard view may be given a scenario without the platform. */

import type { Run } from "#analysis/run/run.ts";
import { AGENT_MANAGER } from "#mabeam/platform/index.ts";

export function hasPlatform({ world }: Run): boolean {
  return world.nodes[0]?.code.get(AGENT_MANAGER) !== undefined;
}
