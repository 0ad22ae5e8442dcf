/** Explains an event in a few steps of domain events and inputs. */

import { EVENT_KIND, type EventId, INPUT_NODE, type Term, type TraceRecord } from "#beam/kernel/index.ts";
import { type ByEvent, type DomainEvent, type EventWith, eventsNamed } from "#beam/world/domain-log.ts";
import { nodeIndexOf } from "#beam/world/input.ts";
import { lostDependencyReason } from "#foundation/health/index.ts";
import { readServices } from "#mabeam/platform/index.ts";
import { numberOf, textOf } from "../narration/facts.ts";
import { isNotable } from "../narration/narrate.ts";
import { type ReadRecord, readWithCause } from "../narration/why.ts";
import { requestBehind } from "../run/proposers.ts";
import type { Run } from "../run/run.ts";
import { type Cause, lastOf, type Origin, type Past, type Rule, type RuleOn, type Rules } from "./past.ts";
import { CLUSTER_RULES, leaderSilence } from "./rules-cluster.ts";
import {
  causeWithoutTrial,
  driftBehind,
  evidenceFor,
  loadBehind,
  objectiveMissed,
  overrulingOf,
  TUNING_RULES,
} from "./rules-tuning.ts";
import { cureBehind, faultBehind, faultOfProcess, newestFault } from "./silence.ts";

const STEPS_MAX = 5;
/** Causes that are followed, before the middle ones are left out. */
const CAUSES_MAX = 24;

/** The newest earlier event about the same proposal, of the first of these kinds that has one. */
function after(...names: readonly EventWith<"proposal">["name"][]): RuleOn<"proposal"> {
  return (event, past) => {
    const proposal = textOf(event, "proposal");
    const found = names.map((name) => lastOf(past, name, { proposal })).find((one) => one !== undefined);
    const opened = past.run.scoreboard.proposals.get(proposal)?.opened;
    return found ?? opened ?? "forgotten";
  };
}

/** The newest input with this target before the event. */
function requestFor(target: string, { atUs }: DomainEvent, { run }: Past, kinds = /./): number | undefined {
  return run.notes.findLast(
    ({ record }) => record.atUs <= atUs && record.action.target === target && kinds.test(record.action.kind),
  )?.number;
}

const opened: Rule<"variables.proposal_opened" | "variables.proposal_refused"> = (event, past) => {
  const request = requestBehind(past.run, event);
  const withoutTrial = request === undefined && causeWithoutTrial(event, past);
  if (withoutTrial) return withoutTrial;
  const agent = textOf(event, "proposer");
  const trial = lastOf(past, "agent.trial_finished", { agent });
  const won = evidenceFor(event, past);
  const isWinner = won?.name === "tuning.trial_ended" && won.data.purpose === "search";
  return request?.number ?? (isWinner ? won : trial);
};

const suspected: Rule<"coordination.participant_suspected"> = (event, past) => {
  const agent = textOf(event, "agent");
  const openedUs = past.run.scoreboard.proposals.get(textOf(event, "proposal"))?.openedAtUs ?? event.atUs;
  const atOpening = { ...past, events: past.events.filter(({ atUs }) => atUs <= openedUs) };
  const silent = lastOf(atOpening, "agent.started", { agent })?.node;
  const fault =
    silent === undefined
      ? undefined
      : faultBehind(past, { silent, observer: event.node, atUs: event.atUs, process: agent });
  return fault ?? requestFor(agent, event, past, /set_agent_behaviour/) ?? "no_fault";
};

const decided: Rule<"variables.proposal_decided"> = (event, past) => {
  if (textOf(event, "state") === "expired") return after("coordination.participant_suspected")(event, past);
  // An earlier trial of the controller's value is not what this vote followed.
  const evidence = causeWithoutTrial(event, past) ? undefined : evidenceFor(event, past);
  return overrulingOf(event, past) ?? evidence ?? after("variables.vote_cast")(event, past);
};

const rolledBack: Rule<"variables.rolled_back"> = (event, past) => {
  const reason = textOf(event, "reason");
  if (reason === "warning") return loadBehind(event, past);
  return reason === "probation"
    ? lastOf(past, "tuning.trial_ended", { verdict: "harmful" })
    : requestFor(textOf(event, "variable"), event, past, /rollback/);
};

/** The causes of proposals, votes and new versions of a variable, and of requests about an agent. */
const PROPOSAL_RULES: Rules = {
  "agent.trial_finished": (event, past) => driftBehind(event, past) ?? "timer",
  "variables.proposal_opened": opened,
  "variables.proposal_refused": opened,
  "variables.vote_cast": after(),
  "variables.proposal_decided": decided,
  "variables.activated": after("variables.proposal_decided"),
  "variables.settled": after("variables.activated"),
  "variables.rolled_back": rolledBack,
  "variables.frozen": (event, past) => requestFor(textOf(event, "variable"), event, past, /freeze|release/),
  "agent.applied": (event, past) =>
    lastOf(past, ["variables.activated", "variables.rolled_back"], {
      variable: textOf(event, "variable"),
      version: numberOf(event, "version"),
    }),
  "protocol.session_started": after(),
  "protocol.session_ended": after(),
  "coordination.participant_suspected": suspected,
  "roster.changed": (event, past) =>
    requestFor(textOf(event, "agent"), event, past, new RegExp(textOf(event, "verb"))),
};

const EVALUATION_US = 1_000_000;

function stalled<Field extends string>(name: Field): RuleOn<NoInfer<Field>> {
  return (event, past) =>
    faultOfProcess(past, { name: textOf(event, name), node: event.node, atUs: event.atUs });
}

const healthChanged: Rule<"health.changed"> = (event, past) => {
  const { node, atUs } = event;
  const reason = textOf(event, "reason");
  if (textOf(event, "status") === "healthy") return undefined;
  if (reason === "no leader") return leaderSilence(event, past);
  // The event names the dependency only in its reason. The service's specification has the candidates.
  const dependency = readServices(past.run.world.nodes)
    .find(({ name }) => name === event.data.service)
    ?.dependsOn.find((name) => reason === lostDependencyReason(name));
  if (dependency === undefined) return stalled("service")(event, past);
  return (
    lastOf(past, "health.changed", { node, service: dependency }) ??
    faultOfProcess(past, { name: dependency, node, atUs })
  );
};

/** The subject of an alert on health is a node, or a service on one: `n2`, `n1:config_server`. */
function subjectOf(
  event: DomainEvent<"alerts.raised" | "alerts.resolved">,
  { run }: Past,
): { readonly node: number | undefined; readonly service: string | undefined } {
  const [node = "", service] = textOf(event, "subject").split(":");
  return { node: nodeIndexOf(node, run.world.nodes.length), service };
}

const ALERTS: Readonly<Record<string, Rule<"alerts.raised">>> = {
  no_leader: leaderSilence,
  accuracy: objectiveMissed,
  served_accuracy: objectiveMissed,
  request_errors: objectiveMissed,
  request_latency: objectiveMissed,
  change_rolled_back: (_, { events }) =>
    eventsNamed(events, "variables.rolled_back").findLast(({ data }) => data.reason !== "operator"),
  proposal_stalled: (event, past) =>
    lastOf(past, "coordination.participant_suspected") ?? leaderSilence(event, past),
  search_stalled: (event, past) =>
    lastOf(past, "health.changed", { node: event.node, status: "unhealthy" }) ??
    lastOf(past, "coordination.participant_suspected") ??
    leaderSilence(event, past),
  restart_storm: ({ node }, past) => lastOf(past, "otp.child_restarted", { node }),
  agent_unresponsive: (event, past) =>
    faultOfProcess(past, { name: textOf(event, "subject").replace(/^.*:/, ""), atUs: event.atUs }),
  service_unhealthy: (event, past) => {
    const { node, service } = subjectOf(event, past);
    if (node === undefined) return undefined;
    if (service !== undefined) return lastOf(past, "health.changed", { node, service, status: "unhealthy" });
    const silence = { silent: node, observer: event.node, process: "health_monitor" };
    // An alert follows its condition by one evaluation or more, and the fault may have ended meanwhile.
    const sinceUs = event.atUs - numberOf(event, "lastedUs") - EVALUATION_US;
    return (
      faultBehind(past, { ...silence, atUs: event.atUs }) ??
      faultBehind(past, { ...silence, atUs: sinceUs }) ??
      "no_fault"
    );
  },
};

/** The causes of restarts, failed health checks and alerts. */
const SERVICE_RULES: Rules = {
  "otp.child_restarted": (event, past) =>
    lastOf(past, "otp.child_terminated", { pid: textOf(event, "previous") }),
  "health.changed": healthChanged,
  "health.restart_forced": stalled("name"),
  "config.mode_changed": ({ node, atUs }, past) =>
    faultOfProcess(past, { name: "config_server", node, atUs }),
  "circuit.opened": (event, past) => faultOfProcess(past, { name: textOf(event, "name"), atUs: event.atUs }),
  "alerts.raised": (event, past) => {
    const rule = textOf(event, "rule");
    return Object.hasOwn(ALERTS, rule) ? ALERTS[rule]?.(event, past) : undefined;
  },
  "alerts.resolved": (event, past) => {
    const { node, service } = subjectOf(event, past);
    if (node === undefined || service !== undefined) return undefined;
    return cureBehind(past, { silent: node, observer: event.node, atUs: event.atUs });
  },
  "client.returned": (event, past) => {
    if (textOf(event, "outcome") === "ok" || lastOf(past, "raft.leader_elected") === undefined)
      return undefined;
    const cause = leaderSilence(event, past);
    return cause === "no_fault" ? undefined : cause;
  },
};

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

// The causes that features declare for their own events, in `EventMessage.cause`.

const featureRule: Rule = (event, past) => {
  const { world, notes } = past.run;
  const message = world.scenario.messages?.en?.[event.name];
  if (typeof message !== "object") return undefined;
  const { node: observer, atUs } = event;
  return message.cause?.(event, {
    world,
    event: (names, fields) => lastOf(past, names, fields),
    input: (kind) =>
      notes.findLast(({ record }) => record.action.kind === kind && record.atUs <= atUs)?.number,
    fault(nodes, process) {
      const silences = nodes.map((silent) => ({ silent, observer, atUs, ...(process && { process }) }));
      const cause = newestFault(past, silences);
      return typeof cause === "string" ? undefined : cause;
    },
    cure(nodes) {
      const cures = nodes.flatMap((silent) => cureBehind(past, { silent, observer, atUs }) ?? []);
      return cures.length === 0 ? undefined : Math.max(...cures);
    },
  });
};

// Follows the trace back from an event to an input or a notable domain event. A timer ends the search.

/** A longer chain is a process that keeps itself busy. */
const RECORDS_MAX = 60;

function causeInTrace(from: EventId, past: Past, read: ReadRecord): Cause {
  let effect = readWithCause(from, read);
  for (let count = 0; effect !== undefined && count < RECORDS_MAX; count++) {
    const { cause, kind } = effect;
    if (kind === EVENT_KIND.timer_fired || kind === EVENT_KIND.timed_out) return "timer";
    if (cause === undefined) return "start";
    if (cause.node === INPUT_NODE) return cause.seq === 0 ? "start" : cause.seq;
    const handler = readWithCause(cause, read);
    const emitted = handler && emittedIn(handler, count === 0 ? effect : undefined, past, read);
    if (emitted !== undefined) return emitted;
    effect = handler;
  }
  return effect === undefined ? "forgotten" : "timer";
}

/** The last notable event that a handler emitted. Where that is the handler of the event in question, others of its name are its peers, not its causes. */
function emittedIn(
  handler: TraceRecord,
  own: TraceRecord | undefined,
  { events, run }: Past,
  read: ReadRecord,
): DomainEvent | undefined {
  const ownName = own?.kind === EVENT_KIND.emitted ? (own.payload as readonly unknown[])[0] : undefined;
  return events.findLast(
    (event) =>
      event.atUs === handler.timeUs &&
      event.node === handler.node &&
      event.seq > handler.seq &&
      event.name !== ownName &&
      (event.name === "otp.child_terminated" || isNotable(event, run.world.scenario.messages)) &&
      read(event)?.cause?.seq === handler.seq,
  );
}
