/** The names and sentences of a feature's events. */

import { isPlatformEvent } from "../../analysis/narration/narrate.ts";
import type { EventMessages } from "../../engine/world/messages.ts";
import { CLUSTER_EVENTS, isDescribedAgentEvent } from "../../platform/cluster/index.ts";
import { defineHook } from "../../platform/foundation/hooks/index.ts";
import { entriesOf } from "./options.ts";

/** Those that feed a metric. Telemetry counts any other name as a mistake. */
export const DECLARED_EVENTS = defineHook<string>("declared_events");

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

export function eventMessages(
  where: string,
  events: Readonly<Record<string, string>> | undefined,
): EventMessages {
  for (const [name, sentence] of entriesOf(where, events)) {
    const problem =
      whyBadEventName(name) ?? (typeof sentence === "string" ? undefined : `${name} needs a sentence`);
    if (problem !== undefined) throw new Error(`${where}: ${problem}`);
  }
  return { ...events };
}
