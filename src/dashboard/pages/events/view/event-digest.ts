/** The first tab of Events: one row for each incident or decision, and one for each stretch of other news in one category. */

import { incidentCards } from "#analysis/incident/cards.ts";
import { lacksFailover } from "#analysis/incident/cluster-responses.ts";
import { countsHarm, findResponse, type Incident, type TimelineBar } from "#analysis/incident/incident.ts";
import { readIncidents } from "#analysis/incident/read-incident.ts";
import { field } from "#analysis/narration/facts.ts";
import { isRoutine } from "#analysis/narration/narrate.ts";
import { nameVariablesInFull } from "#analysis/narration/variable-wording.ts";
import { eventIdText } from "#analysis/narration/why.ts";
import type { Run } from "#analysis/run/run.ts";
import { type AnyEvent, type DomainEvent, eventsNamed } from "#beam/world/domain-log.ts";
import { readTeam, readTuning } from "#mabeam/platform/index.ts";
import type { EventRow, Level } from "#worker/assigns/events.ts";
import { numberParam, textParam, type ViewParams } from "#worker/live-view.ts";
import { createAlertFilter } from "#worker/views/domain-log-rows.ts";
import { categoryOf, domainRow, inputRow } from "#worker/views/domain-rows.ts";
import { levelOf } from "#worker/views/names.ts";
import { notableEvents } from "#worker/views/why-subject.ts";

export interface DigestRow {
  readonly id: string;
  readonly atUs: number;
  /** "Incident", "Action", "Decision", or the category of its events. */
  readonly kind: string;
  readonly text: string;
  /** The id of its proposal, while Decisions can show it. */
  readonly proposal: string | null;
  /** Oldest first. Null unless the row is expanded. */
  readonly events: readonly EventRow[] | null;
  /** Present in an expanded row of overlapping faults. */
  readonly bars?: readonly TimelineBar[];
}

export interface Digest {
  /** Newest first. */
  readonly rows: readonly DigestRow[];
  readonly hasEarlier: boolean;
}

/** An incident from its cause to its end, or to the present while it lasts. */
export interface IncidentSpan {
  readonly id: string;
  readonly atUs: number;
  readonly endUs: number;
  /** The titles of its first card and its newest. */
  readonly problem: string;
  readonly result: string;
  readonly isGood: boolean;
}

declare module "#worker/assigns/events.ts" {
  interface EventsAssigns {
    readonly digest?: Digest | null;
    readonly incidents?: readonly IncidentSpan[];
  }
}

interface Group extends Pick<DigestRow, "id" | "atUs" | "kind" | "proposal"> {
  readonly incident?: Incident;
  readonly events: DomainEvent[];
}

const ROWS_SHOWN = 7;
const EVENTS_SHOWN = 100;
/** Alerts resolve, and health checks pass again, for this long after an incident has ended. */
const AFTERMATH_US = 10_000_000;
/** The categories in which the platform reacts to an incident. A feature's own news keeps its row. */
const REACTIONS = [
  "Raft",
  "Membership",
  "Placement",
  "Supervision",
  "Agents",
  "Proposals",
  "Health",
  "Services",
  "Serving",
  "Tuning",
];
/** The events that can stand for a decision, the most telling first. */
const RESULTS = [
  "variables.rolled_back",
  "variables.proposal_decided",
  "variables.activated",
  "variables.proposal_opened",
];

/** Parameters `rows`: how many are listed; `open`: the id of the expanded one, which stays listed as newer ones come. */
export function readDigest(run: Run, params: ViewParams): Digest {
  const groups = groupsOf(run).sort((a, b) => b.atUs - a.atUs);
  const [open, level] = [textParam(params, "open"), levelOf(params["level"])];
  const count = Math.max(
    numberParam(params, "rows", ROWS_SHOWN),
    1 + groups.findIndex(({ id }) => id === open),
  );
  const { proposals } = readTeam(run.world.nodes);
  return {
    hasEarlier: groups.length > count,
    rows: groups.slice(0, count).map((group) => ({
      ...{ id: group.id, atUs: group.atUs, kind: group.kind, text: textOf(run, group, level) },
      proposal: proposals.find(({ id }) => id === group.proposal)?.id ?? null,
      events: group.id === open ? eventsOf(run, group, level) : null,
      ...(group.id === open && group.incident?.timeline && { bars: group.incident.timeline.bars }),
    })),
  };
}

function isTrouble(incident: Incident): boolean {
  const { timeline, cause } = incident;
  return (
    countsHarm(incident) || timeline !== undefined || (cause.kind === "action" && cause.role === "fault")
  );
}

export function readIncidentSpans(run: Run): readonly IncidentSpan[] {
  const incidents = readIncidents(run)
    .filter(isTrouble)
    .sort((a, b) => a.atUs - b.atUs);
  return incidents.map((incident, at) => {
    const { id, atUs, endUs } = incident;
    const cards = incidentCards(incident);
    const card = cards.at(-1);
    return {
      ...{ id, atUs, endUs: endUs ?? incidents[at + 1]?.atUs ?? run.world.nowUs },
      problem: cards.length > 1 ? (cards[0]?.title ?? "") : "",
      ...{ result: card?.title ?? "", isGood: card?.tone === "good" },
    };
  });
}

function incidentGroups(run: Run): readonly Group[] {
  const { proposals } = readTeam(run.world.nodes);
  return readIncidents(run).map((incident) => {
    const { id, atUs } = incident;
    const proposal =
      proposals.find(({ number }) => number === findResponse(incident, "decision")?.proposal)?.id ?? null;
    return {
      id,
      atUs,
      incident,
      proposal,
      kind: isTrouble(incident) ? "Incident" : "Action",
      events: [],
    };
  });
}

/** Every notable event is in one group, except routine ones that led to no decision. */
function groupsOf(run: Run): Group[] {
  const { nodes, scenario } = run.world;
  const incidents = incidentGroups(run);
  const groups = [...incidents];
  const proposalOfTrial = new Map<unknown, string | null>(
    readTuning(nodes).trials.map(({ number, proposal }) => [number, proposal]),
  );
  const events = notableEvents(run).filter(createAlertFilter());
  const rollbacks = eventsNamed(events, "variables.rolled_back");
  const proposalOf = (event: DomainEvent): unknown => {
    // The guard's warning is told in the row of the decision that it has undone.
    if (event.name === "tuning.guard_warned")
      return rollbacks.findLast(({ atUs }) => atUs <= event.atUs)?.data.proposal;
    return event.name.startsWith("tuning.")
      ? proposalOfTrial.get(field(event as AnyEvent, "trial"))
      : field(event as AnyEvent, "proposal");
  };
  for (const event of events) {
    const { atUs } = event;
    const named = proposalOf(event);
    const proposal = typeof named === "string" && named !== "" ? named : null;
    if (proposal === null && isRoutine(event, scenario.messages)) continue;
    const kind = proposal === null ? categoryOf(event) : "Decision";
    const begun = incidents.filter((one) => one.atUs <= atUs);
    // An event belongs to the incident whose response is under way, although a later action may be over by then.
    const before = begun.findLast(({ incident }) => atUs <= (incident?.endUs ?? Infinity)) ?? begun.at(-1);
    const last = groups.at(-1);
    const isDuring =
      before !== undefined &&
      REACTIONS.includes(kind) &&
      atUs <= (before.incident?.endUs ?? Infinity) + AFTERMATH_US;
    const isSameTopic = last?.kind === kind && last.atUs >= (before?.atUs ?? 0);
    const group =
      proposal !== null
        ? groups.findLast((one) => one.proposal === proposal && tellsDecision(one))
        : isDuring
          ? before
          : isSameTopic
            ? last
            : undefined;
    if (group) group.events.push(event);
    else
      groups.push({
        id: proposal ?? eventIdText(event.node, event.seq),
        atUs,
        kind,
        proposal,
        events: [event],
      });
  }
  return groups.map((group) => (group.incident ? group : { ...group, atUs: headOf(group).atUs }));
}

/** A fault's row does not say which value the agents chose, so their decision has a row of its own. */
function tellsDecision({ incident }: Group): boolean {
  if (incident === undefined) return true;
  return !incident.timeline && incident.cause.kind === "action" && incident.cause.role === "order";
}

/** The event that stands for a group that is no incident. Such a group is never empty. */
function headOf({ events }: Group): DomainEvent {
  const [result] = RESULTS.flatMap((wanted) => events.findLast(({ name }) => name === wanted) ?? []);
  return result ?? (events.at(-1) as DomainEvent);
}

function textOf(run: Run, group: Group, level: Level): string {
  const { incident, events } = group;
  if (incident !== undefined) {
    const faults = [...new Set(incident.timeline?.bars.map(({ title }) => title))];
    const titles = incidentCards(incident).map(({ title }) => title);
    return [...(faults.length > 0 ? [`${faults.join("; ")}.`] : []), ...titles].join(" ");
  }
  // The last of many starts, as when the cluster boots, would read as if only that process had started.
  const areStarts = events.length > 1 && events.every(({ name }) => name === "placement.copy_started");
  return areStarts
    ? `${lacksFailover(run.world.nodes) ? "The nodes" : "The distributed supervisor"} started ${events.length} processes.`
    : domainRow(run, headOf(group), level, nameVariablesInFull(run.world.scenario)).text;
}

function eventsOf(run: Run, { incident, events }: Group, level: Level): readonly EventRow[] {
  const inputs = incident?.inputs.flatMap((number) => inputRow(run, number) ?? []) ?? [];
  const shown = incident ? events.slice(0, EVENTS_SHOWN) : events.slice(-EVENTS_SHOWN);
  const names = nameVariablesInFull(run.world.scenario);
  return [...inputs, ...shown.map((event) => domainRow(run, event, level, names))].sort(
    (a, b) => a.atUs - b.atUs,
  );
}
