/** What a benchmark does with each service: the work that its clients need of it, up to the moment when the result is visible. */

import { ok } from "#beam/base/index.ts";
import {
  type Blocking,
  type Context,
  isTagged,
  receiveWithin,
  type Term,
  TIMEOUT,
} from "#beam/kernel/index.ts";
import { cast, tryCall } from "#beam/otp/index.ts";
import { ALERTS } from "#foundation/alerts/index.ts";
import { createConfigClient, readSettings } from "#foundation/config/index.ts";
import { CONSENSUS, readCurrent } from "#foundation/consensus/index.ts";
import { DISTRIBUTED_SUPERVISOR, whichChildren } from "#foundation/distributed-supervision/index.ts";
import { createEvent, EVENT_STORE, queryEvents, storeEvents } from "#foundation/event-store/index.ts";
import { HEALTH_MONITOR, type NodeHealth } from "#foundation/health/index.ts";
import { withSlot } from "#foundation/pool/index.ts";
import { checkRate, RATE_LIMITS } from "#foundation/rate-limiter/index.ts";
import { lookup, PROCESS_REGISTRY, register, unregister } from "#foundation/registry/index.ts";
import { CONFIG_SERVER, SERVICE_REGISTRY, tellService } from "#foundation/service/index.ts";
import { awaitService, lookupService } from "#foundation/service-discovery/index.ts";
import { feedEvent, type MetricDefinition, seriesHere, TELEMETRY } from "#foundation/telemetry/index.ts";
import { ACCURACIES, AGENT_DIRECTORY, AGENT_STATES, listAgents } from "../../agents/core/index.ts";
import { AGENT_REPLICAS, replicasHere } from "../../agents/replicas.ts";
import { AGENT_MANAGER } from "../../agents/requests.ts";
import { desiredStatus } from "../../agents/roster-server.ts";
import { COMMS, runAsync, takeResult } from "../../comms/index.ts";
import { COORDINATION_MONITOR, read, VARIABLES } from "../../coordination/index.ts";
import { TUNER, TUNING } from "../../tuning/model/index.ts";
import { loopView } from "../../tuning/processes/node/view.ts";
import { DATA_POOL } from "../calls/names.ts";
import { SLO_MONITOR } from "../slo/report.ts";
import { sleep } from "./result.ts";

/** The module, and the name under which its operations leave their traces. */
export const BENCHMARKS = "benchmarks";

const TIMEOUT_US = 1_000_000;

export const BENCHMARK_SAMPLES: MetricDefinition = {
  id: "benchmark.samples",
  title: "Benchmark samples",
  hint: "Values that the benchmark of telemetry has recorded.",
  kind: "counter",
  unit: "",
  event: "benchmark.sampled",
};

/** False if it failed, or gave a wrong answer. */
export type ServiceOperation = (ctx: Context) => boolean | Blocking<boolean>;

/** A server answers in order, so this also waits until it has handled the caller's casts. */
export function* answersHealthCheck(ctx: Context, service: string): Blocking<boolean> {
  tellService(ctx, service, ["health", ctx.self]);
  return (yield* receiveWithin(TIMEOUT_US)) !== TIMEOUT;
}

function* ask(ctx: Context, service: string, request: Term): Blocking<Term> {
  const answer = yield* tryCall(ctx, service, request, TIMEOUT_US);
  return answer.ok ? answer.value : undefined;
}

function* readThroughRaft(ctx: Context): Blocking<boolean> {
  return (yield* readCurrent(ctx, { by: "read_index", timeoutUs: TIMEOUT_US }))[0] === "ok";
}

function* holdName(ctx: Context): Blocking<boolean> {
  const [namespace, key] = [BENCHMARKS, ctx.self.toString()];
  if (!(yield* register(ctx, { namespace, key })).ok) return false;
  const found = yield* lookup(ctx, namespace, key);
  return (yield* unregister(ctx, namespace, key)).ok && found.ok && found.value.pid === ctx.self;
}

function* storeAndFindEvent(ctx: Context): Blocking<boolean> {
  const event = createEvent(ctx, { type: "benchmark.sampled", source: BENCHMARKS, data: null });
  storeEvents(ctx, [event]);
  if (!(yield* answersHealthCheck(ctx, EVENT_STORE))) return false;
  const page = queryEvents(ctx, { correlation: event.correlation, order: "descending", limit: 1 });
  return page.ok && page.value.events[0]?.id === event.id;
}

function recordAndReadMetric(ctx: Context): boolean {
  const count = (): number =>
    seriesHere(ctx).find(({ metric }) => metric === BENCHMARK_SAMPLES.id)?.value ?? 0;
  const before = count();
  feedEvent(ctx, BENCHMARK_SAMPLES.event, null);
  return count() === before + 1;
}

/** The write is a retry of one that the server has already, so it changes nothing. */
function* readAndRewriteSetting(ctx: Context): Blocking<boolean> {
  const [, settings] = readSettings(ctx, createConfigClient());
  if (!settings.ok) return false;
  const path = "cluster.nodes";
  const answer = yield* ask(ctx, CONFIG_SERVER, ["update", path, settings.value[path], 0]);
  return (answer as { readonly ok?: boolean } | undefined)?.ok === true;
}

function* discoverService(ctx: Context): Blocking<boolean> {
  awaitService(ctx, TELEMETRY);
  if (!isTagged((yield* receiveWithin(TIMEOUT_US)) as Term, "service_up")) return false;
  const found = lookupService(ctx, TELEMETRY);
  return found.ok && found.value === ctx.whereis(TELEMETRY);
}

function* assessHealth(ctx: Context): Blocking<boolean> {
  const report = (yield* ask(ctx, HEALTH_MONITOR, "assess")) as NodeHealth | undefined;
  return report?.services?.some(({ name }) => name === HEALTH_MONITOR) === true;
}

function evaluateAlertRules(ctx: Context): Blocking<boolean> {
  cast(ctx, ALERTS, ["bell"]);
  return answersHealthCheck(ctx, ALERTS);
}

/** The second call in the window must be refused. */
function* limitRate(ctx: Context): Blocking<boolean> {
  const limit = { calls: 1, windowUs: 1_000 };
  const isAllowed = (): boolean => checkRate(ctx, `${BENCHMARKS} ${ctx.self.slot}`, limit).isAllowed;
  isAllowed();
  return !isAllowed() && (yield* answersHealthCheck(ctx, RATE_LIMITS));
}

function* holdSlot(ctx: Context): Blocking<boolean> {
  const held = yield* withSlot(ctx, DATA_POOL, TIMEOUT_US, function* (slot) {
    yield* sleep(0);
    return ok(slot);
  });
  return held.ok;
}

function* requestThroughComms(ctx: Context): Blocking<boolean> {
  const sent = ctx.now();
  const client = runAsync(ctx, [], [BENCHMARKS, "echo", [sent]], { tag: BENCHMARKS, timeoutUs: TIMEOUT_US });
  const outcome = takeResult(ctx, client, (yield* receiveWithin(2 * TIMEOUT_US)) as Term)?.outcome;
  return outcome?.ok === true && outcome.value === sent;
}

/** Stores a replica again and fetches it. Before the node has one the cast is empty, so that all runs send as much. */
function* replicate(ctx: Context): Blocking<boolean> {
  const [replica] = replicasHere(ctx);
  cast(ctx, AGENT_REPLICAS, replica === undefined ? null : ["put", replica]);
  const answer = yield* tryCall(ctx, AGENT_REPLICAS, ["get", replica?.agent ?? BENCHMARKS], TIMEOUT_US);
  return answer.ok && (answer.value as typeof replica)?.agent === replica?.agent;
}

function* readRoster(ctx: Context): Blocking<boolean> {
  const isKnown = listAgents(ctx).every(({ spec }) => desiredStatus(ctx, spec.id) !== undefined);
  return isKnown && (yield* answersHealthCheck(ctx, AGENT_MANAGER));
}

/** After the health check, the directory has heard of every agent that has ended. */
function* listLiveAgents(ctx: Context): Blocking<boolean> {
  if (!(yield* answersHealthCheck(ctx, AGENT_DIRECTORY))) return false;
  return listAgents(ctx).every(({ pid }) => pid === null || ctx.isAlive(pid));
}

function* readVariable(ctx: Context): Blocking<boolean> {
  return (yield* read(ctx, "learning_rate", "linearizable"))[0] === "ok";
}

function answersWithList(service: string, request: Term): ServiceOperation {
  return function* (ctx) {
    return Array.isArray(yield* ask(ctx, service, request));
  };
}

function* listPlacements(ctx: Context): Blocking<boolean> {
  return ((yield* whichChildren(ctx)) ?? []).length > 0;
}

/** An empty batch takes the path of a real one, and changes no objective. */
function countOutcomes(ctx: Context): Blocking<boolean> {
  cast(ctx, SLO_MONITOR, ["count", {}]);
  return answersHealthCheck(ctx, SLO_MONITOR);
}

function* findTrialCoordinator(ctx: Context): Blocking<boolean> {
  return (yield* answersHealthCheck(ctx, TUNER)) && loopView(ctx)[TUNING].coordinator !== null;
}

export const SERVICE_OPERATIONS: ReadonlyMap<string, ServiceOperation> = new Map([
  [CONSENSUS, readThroughRaft],
  [VARIABLES, readVariable],
  [PROCESS_REGISTRY, holdName],
  [EVENT_STORE, storeAndFindEvent],
  [TELEMETRY, recordAndReadMetric],
  [CONFIG_SERVER, readAndRewriteSetting],
  [SERVICE_REGISTRY, discoverService],
  [HEALTH_MONITOR, assessHealth],
  [ALERTS, evaluateAlertRules],
  [RATE_LIMITS, limitRate],
  [DATA_POOL, holdSlot],
  [COMMS, requestThroughComms],
  [AGENT_REPLICAS, replicate],
  [AGENT_MANAGER, readRoster],
  [AGENT_DIRECTORY, listLiveAgents],
  [AGENT_STATES, answersWithList(AGENT_STATES, ACCURACIES)],
  [DISTRIBUTED_SUPERVISOR, listPlacements],
  [COORDINATION_MONITOR, answersWithList(COORDINATION_MONITOR, "assess")],
  [SLO_MONITOR, countOutcomes],
  [TUNER, findTrialCoordinator],
]);

/** Their operations cross the network. */
export const CLUSTER_SERVICES: readonly string[] = [CONSENSUS, VARIABLES];
