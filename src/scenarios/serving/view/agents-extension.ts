/** Tells the Agents page whose model the clients get. */

import type { ViewExtension } from "#worker/live-view.ts";
import { readRegistry } from "../readings.ts";

export function createAgentsExtension(): ViewExtension<"agents"> {
  return ({ world }) => ({ served: { source: readRegistry(world.nodes)?.stable?.source ?? null } });
}
