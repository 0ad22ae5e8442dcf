/** The names and sentences of a feature's events. */

import { whyBadEventName } from "#analysis/narration/event-names.ts";
import type { EventMessages } from "#beam/world/messages.ts";
import { defineHook } from "#foundation/hooks/index.ts";
import { entriesOf } from "./options.ts";

/** Those that feed a metric. Telemetry counts any other name as a mistake. */
export const DECLARED_EVENTS = defineHook<string>("declared_events");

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
