/** Finds the events that answer a user's proposal. */

import { type DomainEvent, isNamed } from "#beam/world/domain-log.ts";
import { structuredText } from "#mabeam/variables/index.ts";
import type { InputNote } from "../run/input-note.ts";
import { field, type Setting, settingsIn } from "./facts.ts";

/** The proposer that the variables server records for every proposal from outside the cluster. */
const USER = "person";

export type Answer = DomainEvent<"variables.proposal_opened" | "variables.proposal_refused">;

/** The events that open or refuse a user's proposal for exactly these settings. Agents' proposals never match. */
export function answersTo(note: InputNote, events: readonly DomainEvent[]): readonly Answer[] {
  const wanted = keyOf(settingsIn(note.record.action));
  return events
    .filter(isNamed("variables.proposal_opened", "variables.proposal_refused"))
    .filter(
      (event) =>
        field(event, "proposer") === USER &&
        keyOf([{ variable: String(field(event, "variable")), value: field(event, "value") }]) === wanted,
    );
}

function keyOf(settings: readonly Setting[]): string {
  const values = settings.map(({ value }) => {
    // The log sorts the keys of a structured value, and matches a choice without regard to case.
    const text = structuredText("", value);
    return (text.ok ? text.value : String(value)).toLowerCase();
  });
  return `${settings.map(({ variable }) => variable).join(", ")} = ${values.join(", ")}`;
}
