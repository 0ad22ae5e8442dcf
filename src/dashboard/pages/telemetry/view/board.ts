/**
 * The platform's Telemetry page: rows on one time axis, from the run's samples and from what its features declare.
 *
 * Invariant: a row's value at a moment is the one that it shows as the present after a rewind to that moment.
 */

import { formatSeconds } from "#analysis/figures/numbers.ts";
import { hasMajority } from "#analysis/incident/node-history.ts";
import { eventsOfNames } from "#analysis/run/event-index.ts";
import type { Run } from "#analysis/run/run.ts";
import { listedUpTo, nodeName, SECOND_US } from "#beam/base/index.ts";
import {
  isAboutOwnSystem,
  ownTeamOf,
  readAccuracy,
  readAlertHistory,
  readOwnService,
  readPlacement,
  readStatus,
  readTeam,
  type TelemetrySample,
} from "#mabeam/platform/index.ts";
import { variableOf } from "#mabeam/variables/index.ts";
import type { AlertLane, Board, Happening, NodeLane, NodeRole, Span } from "#worker/assigns/board.ts";
import type { ViewExtension, ViewParams } from "#worker/live-view.ts";
import type { Moment, TelemetryDeclaration } from "#worker/telemetry-rows.ts";
import { idsIn, spanOf } from "#worker/views/board/params.ts";
import { linesOf, renderRow, sampledMoments } from "#worker/views/board/read-rows.ts";
import { domainRow } from "#worker/views/domain-rows.ts";
import { readActionMarks } from "../../shared/view/action-marks.ts";
import { hasPlatform } from "../../shared/view/has-platform.ts";
import { type Offers, readOffers } from "../../shared/view/offers.ts";
import { teamOffers } from "../../shared/view/team-offers.ts";
import { metricRows, platformRows, RUNTIME_COLUMNS, teamRow } from "./metric-rows.ts";
import { decisionsOf, renderVariable, variableRowId, variableRows } from "./variable-rows.ts";

declare module "#worker/assigns/platform.ts" {
  interface TelemetryAssigns {
    readonly offers?: Offers;
  }
}

/** How many of a user's metrics and variables the page opens on. */
const OWN_ROWS_MAX = { metrics: 4, besideRequests: 2, variables: 2 } as const;

export function createTelemetryExtension(): ViewExtension<"telemetry"> {
  return (run, params, { timeline, telemetry }) => {
    if (!hasPlatform(run)) return {};
    const latestUs = Math.max(run.world.nowUs, timeline?.branch.frontier.nowUs ?? 0);
    return {
      offers: ownTeamOf(run.world.nodes[0]) ? teamOffers(run) : readOffers(run),
      board: readBoard(
        run,
        params,
        telemetry.map((declare) => declare(run)),
        latestUs / SECOND_US,
      ),
    };
  };
}

function readBoard(
  run: Run,
  params: ViewParams,
  declared: readonly TelemetryDeclaration[],
  latestS: number,
): Board {
  const nowS = run.world.nowUs / SECOND_US;
  const span = spanOf(params, nowS, latestS);
  const moments = momentsIn(run, span);
  const titles = Object.assign(
    { batch_size: "Training batch size" },
    ...declared.map((one) => one.variables),
  );
  const variables = variableRows(run, titles);
  const named = [
    ...declared.flatMap(({ rows, offers = [] }) => [...rows, ...offers]),
    ...platformRows(run),
    ...variables,
  ];
  const specs = [...named, ...metricRows(run, named)];
  const ids = [...new Set([...openingIds(run, declared), ...idsIn(params, "add")])].filter(
    (id) => !idsIn(params, "hide").includes(id),
  );
  const [nodes, alerts] = [nodeLanes(run, moments), alertLanes(run)];
  const columns = declared.flatMap((one) => one.columns ?? []);
  const { word, services } = readStatus(run.world);
  return {
    nowS,
    latestS,
    span,
    nodes,
    timeS: moments.map(({ atUs }) => atUs / SECOND_US),
    rows: ids
      .flatMap((id) => specs.find((spec) => spec.id === id) ?? [])
      .map((spec) =>
        "variable" in spec
          ? renderVariable(run, spec, moments)
          : renderRow(
              spec,
              moments,
              idsIn(params, "split").includes(spec.id),
              run.world.scenario.outsideNode,
            ),
      ),
    offers: specs.filter(({ id }) => !ids.includes(id)).map(({ id, title, hint }) => ({ id, title, hint })),
    columns: (columns.length > 0 ? columns : RUNTIME_COLUMNS).map(({ read, readTrouble, ...column }) => ({
      ...column,
      lines: linesOf(moments, read),
      ...(readTrouble && { trouble: linesOf(moments, readTrouble) }),
    })),
    alerts: alerts
      .map(({ spans, ...lane }) => ({
        ...lane,
        spans: spans.filter(([fromS, toS]) => toS >= span[0] && fromS <= span[1]),
      }))
      .filter(({ spans }) => spans.length > 0),
    happenings: [
      ...readActionMarks(run, declared),
      ...eventsOf(run, declared),
      ...declared.flatMap(({ context = [] }) => context).map((one) => ({ ...one, kind: "context" as const })),
      ...decisionsOf(run, variables, ids),
      ...laneHappenings(nodes, alerts, nowS),
    ]
      .filter(({ atS }) => atS >= span[0] && atS <= span[1])
      .sort((a, b) => a.atS - b.atS),
    services: word === "Starting" ? null : { failing: services.filter(({ status }) => status !== "healthy") },
  };
}

function momentsIn(run: Run, span: Span): readonly Moment[] {
  return sampledMoments(run, span, (last) => presentOf(run, last));
}

function presentOf({ world }: Run, last: Moment): Moment {
  // The tiles of other pages show these two as they are now.
  const custom = {
    ...(last.custom as object),
    ...readAccuracy(world.nodes),
    running: readPlacement(world.nodes).running,
  };
  return { ...last, custom, atUs: world.nowUs, telemetry: world.scenario.sampleTelemetry?.(world) };
}

/** The rows of the features, and those that the user's actions have made interesting. Training fills a page that has few. */
function openingIds(run: Run, declared: readonly TelemetryDeclaration[]): readonly string[] {
  const { world, notes } = run;
  const { charts = [], features = [] } = world.scenario;
  const [service, rows] = [readOwnService(world.nodes), declared.flatMap((one) => one.rows)];
  const isOwn = isAboutOwnSystem(world.nodes);
  const metrics = charts.filter(({ id }) => !service?.metrics.includes(id));
  const own = (
    service
      ? [...rows, ...metrics.slice(0, OWN_ROWS_MAX.besideRequests)]
      : [...metrics.slice(0, OWN_ROWS_MAX.metrics), ...rows]
  )
    .map(({ id }) => id)
    .concat(declared.flatMap(({ opensOn = [] }) => opensOn));
  const actions = notes.map(({ record: { action } }) => ({ action, spec: world.actions.find(action.kind) }));
  const titled = declared.map(({ variables = {} }) => Object.keys(variables));
  const variables = [
    ...features
      .flatMap((feature) => feature.variables?.map(({ name }) => name) ?? [])
      .filter((name) => !titled.flat().includes(name) && variableOf(readTeam(world.nodes), name))
      .slice(0, OWN_ROWS_MAX.variables),
    ...titled.flatMap((names) => names.slice(0, 1)),
    ...actions
      .flatMap(({ action, spec }) => (spec?.target === "variable" ? action.target : []))
      .slice(-OWN_ROWS_MAX.variables),
  ];
  return [
    ...own,
    ...[...(isOwn ? [] : [teamRow(run).id]), "agents", "commits"].slice(0, Math.max(0, 3 - own.length)),
    ...(actions.some(({ spec }) => spec?.retunes === "training") ? ["accuracy"] : []),
    ...(variables.length > 0 || isOwn ? variables : ["learning_rate"]).map(variableRowId),
  ];
}

// The nodes' roles and the alerts as periods of time, and the events that features list.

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
function alertLanes({ world: { nodes, nowUs } }: Run): readonly AlertLane[] {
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

function laneHappenings(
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

function eventsOf(run: Run, declared: readonly TelemetryDeclaration[]): readonly Happening[] {
  const names = declared.flatMap(({ events = [] }) => events);
  return eventsOfNames(run.domain, ...names)
    .slice(-EVENTS_MAX)
    .map((event) => ({
      atS: event.atUs / SECOND_US,
      kind: "decision",
      text: domainRow(run, event, "operator").text,
    }));
}
