/** The outcome of a proposal to the trainers: agreed, refused, or in use by how many. */

import { final, waiting } from "#analysis/faults/aftermath.ts";
import type { OutcomeText } from "#analysis/faults/outcome.ts";
import { numberOf, spanText, textOf } from "#analysis/narration/facts.ts";
import type { DeclaredEvents, EventName } from "#beam/kernel/index.ts";
import { type AnyEvent, type DomainEvent, eventsNamed } from "#beam/world/domain-log.ts";
import type { InputRecord } from "#beam/world/input.ts";
import type { World } from "#beam/world/world.ts";

type TrainerEvent = Extract<EventName, `trainer.${string}`>;

/** Undefined if no trainer has emitted an event about the proposal. */
export function trainerOutcome(
  world: World,
  { atUs, action }: InputRecord,
  events: readonly DomainEvent[],
): OutcomeText | undefined {
  if (action.kind !== "propose") return undefined;
  const variable = action.target;
  // An earlier proposal may still be taking effect: its events carry another value.
  const wanted = "value" in action ? String(action.value) : "";
  const about = <Name extends TrainerEvent>(name: Name): readonly DomainEvent<Name>[] =>
    eventsNamed(events, name).filter(
      (event: AnyEvent<TrainerEvent, DeclaredEvents[TrainerEvent]>) =>
        textOf(event, "variable") === variable && textOf(event, "value") === wanted,
    );
  const [agreed] = about("trainer.change_agreed");
  const switched = about("trainer.switched");
  const [first, last] = [switched[0], switched.at(-1)];
  const count = world.nodes.filter(({ up }) => up).length;
  if (first !== undefined && last !== undefined) {
    const value = textOf(first, "value");
    if (switched.length < count)
      return waiting(`${switched.length} of ${count} trainers use ${variable} ${value}…`);
    const apartUs = last.atUs - first.atUs;
    const together = apartUs === 0 ? `simultaneously` : `within ${spanText(apartUs)} of each other`;
    const after = spanText(last.atUs - atUs);
    return final(
      `All ${count} trainers changed to ${variable} ${value} ${together}, ${after} after the proposal.`,
      "good",
    );
  }
  if (agreed !== undefined) {
    const [after, later] = [spanText(agreed.atUs - atUs), spanText(numberOf(agreed, "fromUs") - agreed.atUs)];
    return waiting(`A majority agreed after ${after}. All trainers switch ${later} later…`);
  }
  const times = about("trainer.change_refused").length;
  return times === 0
    ? undefined
    : final(
        `The change has been refused ${times} times so far: without a quorum, ${variable} cannot change.`,
        "warning",
      );
}
