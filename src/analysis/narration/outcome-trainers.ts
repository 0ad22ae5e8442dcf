/** What became of a new setting for trainers who share it: agreed, refused, and taken up by whom. */

import type { DomainEvent } from "../../engine/world/domain-log.ts";
import type { World } from "../../engine/world/world.ts";
import type { InputNote } from "../run/input-note.ts";
import { numberOf, spanText, textOf } from "./facts.ts";
import { final, type OutcomeText, waiting } from "./outcome-text.ts";
import type { Say } from "./say-outcome.ts";

/** Undefined where no trainer has said anything about it. */
export function changedByTrainers(
  world: World,
  { record: { atUs, action } }: InputNote,
  events: readonly DomainEvent[],
  say: Say,
): OutcomeText | undefined {
  const variable = action.target;
  // An earlier proposal may still be taking effect: its events carry another value.
  const wanted = "value" in action ? String(action.value) : "";
  const about = (name: string): readonly DomainEvent[] =>
    events.filter(
      (event) =>
        event.name === name && textOf(event, "variable") === variable && textOf(event, "value") === wanted,
    );
  const [agreed] = about("trainer.change_agreed");
  const switched = about("trainer.switched");
  const [first, last] = [switched[0], switched.at(-1)];
  const count = world.nodes.filter(({ up }) => up).length;
  if (first !== undefined && last !== undefined) {
    const value = textOf(first, "value");
    if (switched.length < count)
      return waiting(say("some_switched", { some: switched.length, count, variable, value }));
    const apartUs = last.atUs - first.atUs;
    const together = apartUs === 0 ? say("at_once", {}) : say("apart", { time: spanText(apartUs) });
    const after = spanText(last.atUs - atUs);
    return final(say("all_switched", { count, variable, value, together, after }));
  }
  if (agreed !== undefined) {
    const [after, later] = [spanText(agreed.atUs - atUs), spanText(numberOf(agreed, "fromUs") - agreed.atUs)];
    return waiting(say("change_agreed", { after, later }));
  }
  const times = about("trainer.change_refused").length;
  return times === 0 ? undefined : final(say("change_refused", { times, variable }));
}
