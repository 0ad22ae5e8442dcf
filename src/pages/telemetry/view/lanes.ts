/** The nodes' roles and the alerts as periods of time, and the events that features list. */

import { formatSeconds } from "../../../analysis/figures/numbers.ts";
import { hasMajority } from "../../../analysis/incident/node-history.ts";
import { eventsOfNames } from "../../../analysis/run/event-index.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { listedUpTo, nodeName, SECOND_US } from "../../../engine/base/index.ts";
import type { AlertLane, Happening, NodeLane, NodeRole, Span } from "../../../host/assigns/board.ts";
import type { Moment, TelemetryDeclaration } from "../../../host/telemetry-rows.ts";
import { domainRow } from "../../../host/views/domain-rows.ts";
import { readAlertHistory, type TelemetrySample } from "../../../platform/cluster/index.ts";

const EVENTS_MAX = 100;

/**
 * Roles are sampled once a second, and noted before each action, so that a shorter outage shows too. A change is dated by the
 * election or the action since the observation before it, if there was one.
 */
export function nodeLanes(
  { notes, domain, actionEffects }: Run,
  moments: readonly Moment[],
): readonly NodeLane[] {
  const [fromUs = 0, toUs = 0] = [moments[0]?.atUs, moments.at(-1)?.atUs];
  const observations = [
    ...moments.map(({ atUs, telemetry }) => ({ ...(telemetry as TelemetrySample), atUs })),
    ...actionEffects.flatMap(({ note: { record, leaderNode }, nodesBefore: nodes }) => {
      const leader = nodes[leaderNode ?? -1] === "up" && hasMajority(nodes) ? leaderNode : null;
      return record.atUs > fromUs + 1 && record.atUs <= toUs ? { atUs: record.atUs - 1, nodes, leader } : [];
    }),
  ].sort((a, b) => a.atUs - b.atUs);
  const elections = eventsOfNames(domain, "raft.leader_elected");
  const first = moments[0]?.telemetry as TelemetrySample | undefined;
  return (first?.nodes ?? []).map((_, index) => {
    const name = nodeName(index);
    const actions = notes
      .map(({ record }) => record)
      .filter(({ action }) => action.target === "network" || action.target.split("-").includes(name));
    const starts: { readonly atS: number; readonly role: NodeRole }[] = [];
    for (const [at, { atUs, nodes, leader }] of observations.entries()) {
      const role = leader === index ? "leader" : (nodes[index] ?? "up");
      if (role === starts.at(-1)?.role) continue;
      const causes: readonly { readonly atUs: number }[] = role === "leader" ? elections : actions;
      const cause = causes.findLast(
        (one) => one.atUs > (observations[at - 1]?.atUs ?? atUs) && one.atUs <= atUs,
      );
      starts.push({ atS: (cause?.atUs ?? atUs) / SECOND_US, role });
    }
    const endS = toUs / SECOND_US;
    return {
      name,
      periods: starts.map(({ atS, role }, at) => ({ role, span: [atS, starts[at + 1]?.atS ?? endS] })),
    };
  });
}

/** Some nodes can miss a leader, measurements or trials that the rows above show, so these alerts name them. */
const ONE_SIDED: Readonly<Record<string, string>> = {
  no_leader: "for",
  objective_no_data: "on",
  search_stalled: "on",
};

function merged(instances: readonly Span[]): readonly Span[] {
  const spans: Span[] = [];
  for (const [fromS, toS] of instances) {
    const last = spans.at(-1);
    if (last === undefined || fromS > last[1]) spans.push([fromS, toS]);
    else spans[spans.length - 1] = [last[0], Math.max(last[1], toS)];
  }
  return spans;
}

/** One lane for each rule, in which the alerts on its subjects are merged. */
export function alertLanes({ world: { nodes, nowUs } }: Run): readonly AlertLane[] {
  const lanes = new Map<string, Span[]>();
  // A node whose clock is ahead dates its alerts in the future.
  const timeOf = (atUs: number | null): number => Math.min(nowUs, atUs ?? nowUs) / SECOND_US;
  for (const { rule, firedAtUs, resolvedAtUs, ...alert } of readAlertHistory(nodes)) {
    const word = ONE_SIDED[rule];
    const title = word ? `${alert.title} ${word} ${listedUpTo(2, alert.nodes.toSorted())}` : alert.title;
    lanes.set(title, [...(lanes.get(title) ?? []), [timeOf(firedAtUs), timeOf(resolvedAtUs)]]);
  }
  return [...lanes]
    .map(([title, instances]) => ({ title, instances, spans: merged(instances) }))
    .sort((a, b) => (a.spans[0]?.[0] ?? 0) - (b.spans[0]?.[0] ?? 0) || (a.title < b.title ? -1 : 1));
}

export function laneHappenings(
  nodes: readonly NodeLane[],
  alerts: readonly AlertLane[],
  nowS: number,
): readonly Happening[] {
  const happenings: Happening[] = [];
  for (const { name, periods } of nodes)
    for (const { role, span } of periods.slice(1))
      if (role === "leader")
        happenings.push({ atS: span[0], kind: "recovery", text: `${name} became the leader.` });
  for (const { title, spans } of alerts)
    for (const [fromS, toS] of spans) {
      happenings.push({ atS: fromS, kind: "alert", text: `Alert: ${title}.` });
      if (toS < nowS)
        happenings.push({
          atS: toS,
          kind: "recovery",
          text: `Alert of ${formatSeconds(fromS)} resolved: ${title}.`,
        });
    }
  return happenings;
}

export function eventsOf(run: Run, declared: readonly TelemetryDeclaration[]): readonly Happening[] {
  const names = declared.flatMap(({ events = [] }) => events);
  return eventsOfNames(run.domain, ...names)
    .slice(-EVENTS_MAX)
    .map((event) => ({
      atS: event.atUs / SECOND_US,
      kind: "decision",
      text: domainRow(run, event, "operator").text,
    }));
}
