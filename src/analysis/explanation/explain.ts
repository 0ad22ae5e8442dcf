/** Explains an event in a few steps of domain events and inputs. */

import { EVENT_KIND, type EventId, type Term } from "../../engine/kernel/index.ts";
import type { ByEvent, DomainEvent } from "../../engine/world/domain-log.ts";
import { isNotable } from "../narration/narrate.ts";
import type { ReadRecord } from "../narration/why.ts";
import type { Run } from "../run/run.ts";
import type { Cause, Origin, Past, Rule } from "./past.ts";
import { CLUSTER_RULES } from "./rules-cluster.ts";
import { featureRule } from "./rules-features.ts";
import { PROPOSAL_RULES } from "./rules-proposals.ts";
import { SERVICE_RULES } from "./rules-services.ts";
import { TUNING_RULES } from "./rules-tuning.ts";
import { causeInTrace } from "./trace-cause.ts";

const STEPS_MAX = 5;
/** Causes that are followed, before the middle ones are left out. */
const CAUSES_MAX = 24;

const RULES: ReadonlyMap<string, Rule> = new Map(
  Object.entries({ ...CLUSTER_RULES, ...PROPOSAL_RULES, ...SERVICE_RULES, ...TUNING_RULES } as ByEvent<Rule>),
);

export interface Explanation {
  /** The root cause first, without the event itself. A number is that of an input. */
  readonly causes: readonly (DomainEvent | number)[];
  /** The event itself, if it is a domain event. */
  readonly effect: DomainEvent | undefined;
  /** Null where it begins with an input. */
  readonly origin: Origin | null;
}

/**
 * The trace alone cannot explain an event: it leads from a timeout back to its own timer, and never to the fault that kept a
 * message from arriving. So a step is found by a rule for the event's meaning, and only otherwise by the trace. Where
 * neither applies, the explanation ends. It never names a fault only because that came earlier.
 */
export function explain(run: Run, asked: EventId, read: ReadRecord): Explanation {
  const retained = run.domain.withArchive();
  const effect =
    retained.find(({ node, seq }) => node === asked.node && seq === asked.seq) ?? emittedAs(asked, read);
  const atUs = effect?.atUs ?? read(asked)?.timeUs ?? Number.POSITIVE_INFINITY;
  // After a rewind, what led to a later event has not all happened yet.
  if (atUs > run.world.nowUs) return { causes: [], effect, origin: "forgotten" };
  const pastOf = (event: EventId, untilUs: number): Past => {
    const place = retained.indexOf(event as DomainEvent);
    const isEarlier = (one: DomainEvent): boolean =>
      one.atUs < untilUs || (one.atUs === untilUs && one.node === event.node && one.seq < event.seq);
    return { run, events: place < 0 ? retained.filter(isEarlier) : retained.slice(0, place) };
  };
  const causeOf = (event: DomainEvent): Cause => {
    const past = pastOf(event, event.atUs);
    return (
      (RULES.get(event.name) ?? featureRule)(event, past) ??
      answeredInput(run, event) ??
      causeInTrace(event, past, read)
    );
  };
  const causes: DomainEvent[] = [];
  let cause = effect === undefined ? causeInTrace(asked, pastOf(asked, atUs), read) : causeOf(effect);
  for (; typeof cause === "object" && causes.length < CAUSES_MAX; cause = causeOf(cause))
    causes.unshift(cause);
  const steps = shortened(typeof cause === "number" ? [cause, ...causes] : causes, run);
  return {
    causes: steps,
    effect,
    origin: typeof cause === "number" ? null : typeof cause === "string" ? cause : "forgotten",
  };
}

function emittedAs(id: EventId, read: ReadRecord): DomainEvent | undefined {
  const record = read(id);
  if (record?.kind !== EVENT_KIND.emitted) return undefined;
  const [name, data] = record.payload as readonly [string, Term];
  return { atUs: record.timeUs, node: record.node, seq: record.seq, name, data } as DomainEvent;
}

/** A server reports the outcome of a user's request in the handler that carries it out. */
function answeredInput({ notes, reports }: Run, { atUs }: DomainEvent): number | undefined {
  return notes.findLast(({ number }) => reports.about(number)?.atUs === atUs)?.number;
}

/** Keeps the root cause. Routine steps go first, and then those in the middle. */
function shortened(causes: Explanation["causes"], { world }: Run): Explanation["causes"] {
  const kept = [...causes];
  while (kept.length >= STEPS_MAX) {
    const routine = kept.findLastIndex(
      (step, place) => place > 0 && typeof step === "object" && !isNotable(step, world.scenario.messages),
    );
    kept.splice(routine < 0 ? 2 : routine, 1);
  }
  return kept;
}
