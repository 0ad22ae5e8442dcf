/** The causes of trials, of their verdicts, of the controller's moves and the guard's warnings, and of missed objectives. */

import { type DomainEvent, eventsNamed } from "#beam/world/domain-log.ts";
import { readRangeName, readTeam } from "#mabeam/platform/index.ts";
import { findProposal } from "#mabeam/variables/index.ts";
import { textOf } from "../narration/facts.ts";
import { observedSpec, roleOf } from "../run/action-role.ts";
import type { InputNote } from "../run/input-note.ts";
import { type Cause, lastOf, type Past, type Rule, type Rules, since } from "./past.ts";

/** An objective's alert, and the loop, notice a change within this time. */
const NOTICED_US = 5_000_000;
/** For so long the agents' trials on training are a reaction to new data. */
const DRIFT_US = 12_000_000;

/** The user's recent changes of the load or of the data, oldest first. */
function listRetunings(
  source: string,
  withinUs: number,
  { atUs }: DomainEvent,
  { run }: Past,
): readonly InputNote[] {
  return run.notes.filter(
    ({ record }) =>
      record.atUs <= atUs &&
      atUs - record.atUs < withinUs &&
      observedSpec(run.world, record.action)?.retunes === source,
  );
}

export function driftBehind(event: DomainEvent, past: Past): number | undefined {
  return listRetunings("training", DRIFT_US, event, past).at(-1)?.number;
}

/** A trial's event names its values as "a = 1 with b = 2", and a proposal's its variables as "a, b". */
function isAbout(
  { data }: DomainEvent<"tuning.trial_started" | "tuning.trial_ended" | "tuning.vote_overruled">,
  proposal: DomainEvent,
): boolean {
  const [variable, ...others] = textOf(proposal as DomainEvent<"variables.activated">, "variable").split(
    ", ",
  );
  const value = textOf(proposal as DomainEvent<"variables.activated">, "value").slice(0, 60);
  return others.length > 0
    ? String(data.change).startsWith(`${variable} = `)
    : data.change === `${variable} = ${value}`;
}

/** The trial that the votes on this proposal followed. */
export function evidenceFor(proposal: DomainEvent, { events }: Past): DomainEvent | undefined {
  return eventsNamed(events, "tuning.trial_ended").findLast(
    (one) => /search|vote/.test(textOf(one, "purpose")) && isAbout(one, proposal),
  );
}

/**
 * The change of the load or the data that an alert follows from. An alert comes late, so the fault may have been cured meanwhile.
 * The end of a surge is no cause, but data that change back are new to the models again.
 */
function retuningBehind(alert: DomainEvent<"alerts.raised">, past: Past): number | undefined {
  const isOfData = textOf(alert, "rule").endsWith("accuracy");
  const changes = listRetunings(isOfData ? "training" : "live", NOTICED_US, alert, past);
  const fault = changes.findLast(({ record }) => roleOf(past.run.world, record.action) === "fault");
  return (fault ?? (isOfData ? changes.at(-1) : undefined))?.number;
}

/** A missed objective follows from a recent change of a variable, or else of the load or the data. */
export const objectiveMissed: Rule<"alerts.raised"> = (event, past) => {
  const activated = since(event.atUs - NOTICED_US, lastOf(past, "variables.activated"));
  const input = retuningBehind(event, past);
  const newest = past.run.notes.findLast(
    ({ record }) =>
      record.atUs <= event.atUs && observedSpec(past.run.world, record.action)?.family !== "load",
  );
  const isForced = newest?.record.action.kind === "force" && activated !== undefined;
  if (isForced && newest.number > (input ?? 0)) return activated;
  // After a later fault, or beside a lasting one such as slow machines, either may be the cause.
  const isImpaired = past.run.faults.some(
    ({ effect, fromUs, toUs }) =>
      effect === "impair" && fromUs <= event.atUs && (toUs ?? Infinity) > event.atUs,
  );
  return isImpaired || (newest?.number ?? 0) > (input ?? 0) ? undefined : input;
};

/** What has made the agents search: a missed objective, or other conditions. */
function searchBehind({ atUs }: DomainEvent, past: Past): Cause {
  const alert = eventsNamed(past.events, "alerts.raised").findLast(
    ({ data }) =>
      /^request_/.test(String(data.rule)) ||
      past.run.world.scenario.features?.some(({ objectiveIds }) => objectiveIds?.includes(String(data.rule))),
  );
  const isFiring =
    alert && !since(alert.atUs, lastOf(past, "alerts.resolved", { rule: textOf(alert, "rule") }));
  const changed = eventsNamed(past.events, "tuning.conditions_changed").findLast(({ data }) =>
    /load|slo|limit|interests/.test(String(data.cause)),
  );
  return (isFiring ? alert : since(atUs - 6 * NOTICED_US, changed)) ?? "search";
}

const trial: Rule<"tuning.trial_started" | "tuning.trial_ended"> = (event, past) => {
  const purpose = textOf(event, "purpose");
  const newest = (...names: readonly string[]): DomainEvent | undefined =>
    past.events.findLast((one) => names.includes(one.name) && isAbout(event, one));
  if (purpose === "search") return textOf(event, "source") === "live" ? searchBehind(event, past) : "search";
  if (purpose === "vote") return newest("variables.proposal_opened");
  if (purpose === "probation") return newest("variables.proposal_decided", "variables.proposal_opened");
  return lastOf(past, "tuning.trial_ended", { change: textOf(event, "change"), verdict: "suspect" });
};

/** The veto or the restored limit that has decided a proposal. The loop records it at the moment of the decision. */
export function overrulingOf(decided: DomainEvent, { events }: Past): DomainEvent | undefined {
  return eventsNamed(events, "tuning.vote_overruled").findLast(
    (one) => one.atUs === decided.atUs && isAbout(one, decided),
  );
}

/** An operator's recent change of the interests, or else of the load. */
function conditionsBehind(event: DomainEvent, past: Past): Cause {
  const order = past.run.notes.findLast(
    ({ record: { atUs, action } }) =>
      atUs <= event.atUs &&
      event.atUs - atUs < NOTICED_US &&
      /_(limit|interest)$/.test(action.kind) &&
      "interest" in action,
  );
  const load = listRetunings("live", NOTICED_US, event, past).at(-1);
  return Math.max(order?.number ?? 0, load?.number ?? 0) || "conditions";
}

/**
 * What has led to a proposal that needs no trial: the controller's move to its value, or the cure at which a learnt range ends.
 * A declared range is proposed at the start. Undefined for any other proposal.
 */
export function causeWithoutTrial(event: DomainEvent, past: Past): Cause | undefined {
  const { nodes } = past.run.world;
  const proposal = findProposal(
    readTeam(nodes),
    textOf(event as DomainEvent<"variables.activated">, "proposal"),
  );
  const [change] = proposal?.changes ?? [];
  if (proposal?.isInForce)
    return lastOf(past, "tuning.controller_moved", { variable: change?.variable ?? "" });
  const range = change && readRangeName(nodes, change.variable);
  if (range === undefined) return undefined;
  return (
    lastOf(past, "variables.activated", { variable: range.variable, value: String(change?.value) }) ??
    "search"
  );
}

/** The user's recent change of the load. Beside a fault, nothing shows whether that or the conditions are the cause. */
export function loadBehind(event: DomainEvent, past: Past): Cause | undefined {
  const { atUs } = event;
  const hasFault = past.run.faults.some(({ fromUs, toUs }) => fromUs <= atUs && (toUs ?? Infinity) > atUs);
  return (
    listRetunings("live", NOTICED_US, event, past).at(-1)?.number ?? (hasFault ? undefined : "conditions")
  );
}

export const TUNING_RULES: Rules = {
  "tuning.controller_moved": loadBehind,
  "tuning.guard_warned": loadBehind,
  "tuning.trial_started": trial,
  "tuning.trial_ended": trial,
  "tuning.conditions_changed": conditionsBehind,
  "tuning.limit_crossed": conditionsBehind,
  "tuning.vote_overruled": (event, past) => lastOf(past, "tuning.trial_ended", { trial: event.data.trial }),
  "tuning.probation_waits": (event, past) =>
    lastOf(past, "tuning.trial_started", { trial: event.data.trial }),
  "agent.evaluated": driftBehind,
};
