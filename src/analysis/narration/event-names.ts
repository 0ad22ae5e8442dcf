/** Which names a user's code may give its events. */

import { CLUSTER_EVENTS, isDescribedAgentEvent } from "#mabeam/platform/index.ts";
import { isPlatformEvent } from "./narrate.ts";

/** The platform's readers expect their own fields in an event of theirs. */
export function whyBadEventName(name: string): string | undefined {
  if (typeof name !== "string" || !/^[a-z][a-z0-9_.]{0,99}$/.test(name))
    return `an event's name is lower-case words joined by dots, such as cache.flushed; got "${name}"`;
  const isTaken =
    isPlatformEvent(name) ||
    isDescribedAgentEvent(name) ||
    Object.hasOwn(CLUSTER_EVENTS, name) ||
    name === "config.updated";
  return isTaken ? `"${name}" is an event of the platform; choose another name` : undefined;
}
