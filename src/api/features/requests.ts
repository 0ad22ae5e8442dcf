/** The option `requests`: checks the roles of a feature's metrics, and gives the dashboard its clients' figures. */

import { nearestName } from "#beam/base/index.ts";
import { METRIC_OBSERVERS } from "#foundation/telemetry/index.ts";
import {
  CLIENT_FIGURES,
  type ClientFigures,
  featureSample,
  type OwnService,
  type PlatformFeature,
  readConfig,
} from "#mabeam/platform/index.ts";
import { readableUnit } from "#mabeam/tuning/model/index.ts";
import type { VariableDefinition } from "#mabeam/variable-definition/index.ts";
import { refuseUnknown } from "../arguments.ts";
import type { PartOptions, RequestRoles } from "../feature-options.ts";
import { requireTypes } from "./options.ts";
import {
  doubleCountWarnings,
  METRIC_ROLES,
  observeRequests,
  readLateOrFailed,
  readRequests,
  summarizeClients,
} from "./request-ledger.ts";
import { findOutages } from "./request-outages.ts";
import { settingSpecs } from "./values.ts";

type Declared = Pick<PartOptions<unknown>, "metrics" | "settings" | "objectives">;

const KINDS = {
  sent: "counter",
  latency: "histogram",
  failed: "counter",
  waiting: "gauge",
  capacity: "gauge",
} as const;
/** Common words for the roles, whose spelling is nearer to that of another role. */
const SYNONYMS = [
  ["sent", /^(requests?|calls?|count|total|arrivals?)$/],
  ["latency", /^(duration|time|response_?time)/i],
  ["failed", /^(errors?|timeouts?|dropped)$/],
  ["waiting", /^(queue|backlog|pending)/],
  ["traffic", /^(load|rate|surge)$/],
] as const;
const OVERLAPS = ["failedIncludesLate", "latencyIncludesFailed"] as const;

/** Undefined for a unit that is no time. A latency without a unit is in ms. */
export function msPerUnit(unit: string | undefined): number | undefined {
  if (unit === "s") return 1_000;
  const readable = readableUnit(unit || "ms");
  return readable.unit === "ms" ? readable.scale : undefined;
}

/** The feature with observers of its requests. Its other options must have been checked. */
export function withRequestRoles(
  feature: PlatformFeature,
  roles: RequestRoles,
  declared: Declared,
): PlatformFeature {
  const where = `feature ${feature.id}: requests`;
  checkRoles(where, roles, declared);
  const unit = declared.metrics?.[roles.latency]?.unit;
  const unitMs = msPerUnit(unit);
  if (unitMs === undefined)
    throw new Error(`${where}: the unit of ${roles.latency} must be ms, s, us or ns; got "${unit}"`);
  const service: OwnService = {
    metrics: METRIC_ROLES.flatMap((role) => roles[role] ?? []),
    hasQueue: roles.waiting !== undefined,
    hasCapacity: roles.capacity !== undefined,
    traffic:
      roles.traffic === undefined ? undefined : trafficSetting(where, roles.traffic, feature, declared),
  };
  const targets = Object.values(declared.objectives ?? {}).map(({ target }) => target);
  const tuned = challengeVariable(feature, service);
  const figures: ClientFigures = {
    service,
    metric: roles.latency,
    objectiveMs: roles.withinMs,
    errorBudget: targets.length === 0 ? 0 : 1 - Math.max(...targets),
    secondIn: (telemetry) => featureSample(telemetry, feature.id),
    readNow: (world) => readRequests(roles, world, declared.objectives),
    readLateOrFailed: (nodes) => readLateOrFailed(roles, nodes),
    readOutages: (nodes, span) => findOutages(nodes, roles.withinMs, span),
    readSecond: (world) => readRequests(roles, world, declared.objectives),
    ...(service.traffic && loadControls(service.traffic)),
    ...(tuned && {
      tradeOff: { variable: tuned.name, ends: isNumeric(tuned) ? ["lower", "higher"] : ["", ""] },
    }),
  };
  return {
    ...feature,
    service,
    charts: (feature.charts ?? []).map((chart) => {
      if (chart.id === roles.latency) return { ...chart, better: "lower" };
      return service.metrics.includes(chart.id) ? { ...chart, hasNoResults: true } : chart;
    }),
    keyResults: [...(feature.keyResults ?? []), ["commonestFailure", "Most common failure"]],
    exclusive: ["whose requests the dashboard shows"],
    summarize(nodes, given) {
      const totals = summarizeClients(roles, unitMs, given.nodes ?? nodes);
      const sections = Object.entries(feature.summarize?.(nodes, given) ?? {});
      return Object.fromEntries(sections.map(([name, section]) => [name, { ...section, ...totals }]));
    },
    sampleTelemetry: figures.readNow,
    warnings: (nodes) => doubleCountWarnings(roles, nodes),
    hooks: (setup) => [
      ...(feature.hooks?.(setup) ?? []),
      CLIENT_FIGURES.add(figures),
      METRIC_OBSERVERS.add(observeRequests(roles, unitMs)),
    ],
  };
}

function isNumeric({ type }: VariableDefinition): boolean {
  return type === "integer" || type === "float";
}

/** The live variable most likely to matter in a surge: one with a `load`, then one judged by the requests, then a number. */
function challengeVariable(
  { variables = [] }: PlatformFeature,
  { metrics }: OwnService,
): VariableDefinition | undefined {
  const rankOf = (one: VariableDefinition): number =>
    4 * Number(one.load !== undefined) +
    2 * Number(metrics.some((id) => id === one.objective?.metric)) +
    Number(isNumeric(one));
  const live = variables.filter(({ setting, objective }) => setting && objective);
  return live.toSorted((a, b) => rankOf(b) - rankOf(a))[0];
}

function noSuch(what: string, name: string, known: readonly string[]): string {
  const nearest = nearestName(name, known);
  return `the feature has no ${what} "${name}"${nearest === undefined ? "" : `; did you mean ${nearest}?`}`;
}

function checkRoles(where: string, roles: RequestRoles, { metrics = {} }: Declared): void {
  if (Array.isArray(roles)) throw new Error(`${where} must give sent, latency and withinMs by name`);
  for (const name of Object.keys(roles ?? {})) {
    const [role] = SYNONYMS.find(([, words]) => words.test(name)) ?? [];
    if (role !== undefined) throw new Error(`${where} has no option "${name}"; did you mean ${role}?`);
  }
  refuseUnknown(where, roles, [...METRIC_ROLES, "withinMs", "traffic", ...OVERLAPS]);
  requireTypes(where, roles, "string", [...METRIC_ROLES, "traffic"]);
  requireTypes(where, roles, "boolean", OVERLAPS);
  for (const role of METRIC_ROLES) {
    const [id, kind] = [roles[role], KINDS[role]];
    if (id === undefined && (role === "sent" || role === "latency"))
      throw new Error(`${where} needs ${role}, the name of a ${kind}`);
    if (id === undefined) continue;
    if (!Object.hasOwn(metrics, id))
      throw new Error(`${where}: ${role}: ${noSuch("metric", id, Object.keys(metrics))}`);
    if (metrics[id]?.kind !== kind)
      throw new Error(`${where}: ${role} must be a ${kind}, but ${id} is a ${metrics[id]?.kind}`);
    const first = METRIC_ROLES.find((other) => roles[other] === id);
    if (first !== role) throw new Error(`${where}: ${id} cannot be both ${first} and ${role}`);
  }
  if (!Number.isFinite(roles.withinMs) || roles.withinMs <= 0)
    throw new Error(`${where} needs withinMs, a number above 0: the time after which an answer is late`);
  const overlap = OVERLAPS.find((name) => roles[name]);
  if (overlap !== undefined && roles.failed === undefined)
    throw new Error(`${where}: ${overlap} needs failed, the name of a counter`);
}

function trafficSetting(
  where: string,
  path: string,
  { variables }: PlatformFeature,
  { settings }: Declared,
): OwnService["traffic"] {
  const setting = settingSpecs(where, settings).find((one) => one.path === path);
  if (setting === undefined)
    throw new Error(`${where}: traffic: ${noSuch("setting", path, Object.keys(settings ?? {}))}`);
  const tuned = variables?.find((one) => one.setting === path);
  if (tuned !== undefined)
    throw new Error(
      `${where}: traffic: ${path} belongs to the variable ${tuned.name}; the traffic needs a setting of its own`,
    );
  if ("max" in setting && setting.initial > 0 && setting.max > setting.initial) return setting;
  throw new Error(
    `${where}: traffic: ${path} must be a number with an initial value above 0 and a higher max, which a surge sets`,
  );
}

function loadControls({
  path,
  initial,
  max,
}: NonNullable<OwnService["traffic"]>): Pick<ClientFigures, "readLoad" | "setLoad"> {
  return {
    setLoad: (value) => ({ kind: "set_config", target: "network", path, value }),
    readLoad(nodes) {
      const value = readConfig(nodes).settings.find((one) => one.path === path)?.value ?? initial;
      return { perSecond: Number(value), normal: initial, max };
    },
  };
}
