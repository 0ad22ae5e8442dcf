/** The invariants of model serving. */

import { nodeName, pluralize } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import type { Checker, WorldView } from "#beam/world/checkers/checker.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import { turnsOf } from "#beam/world/checkers/turns.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import { SETTINGS_ROW } from "#foundation/config/index.ts";
import { CONFIG_SERVER, type Settings } from "#foundation/service/index.ts";
import { hasDrifted } from "#mabeam/agents/core/index.ts";
import { currentTaskOf, greenWhileMissed, readServerState, taskOf } from "#mabeam/platform/index.ts";
import { HANDLER_DEADLINE_US, type Route } from "./model/attempts.ts";
import type { Balancer, Pending } from "./model/balancer.ts";
import { errorRate, lateShare, TOLERANCE } from "./model/canary-analysis.ts";
import { type Client, SLOT_US } from "./model/client.ts";
import { CLIENT_DEADLINE_US } from "./model/exchanges.ts";
import { type Gateway, requestsHeld } from "./model/gateway.ts";
import { errorOf } from "./model/measurement.ts";
import { BALANCER, CLIENT, GATEWAY, MODEL_REGISTRY } from "./model/names.ts";
import { type ModelVersion, type Registry, versionIn } from "./model/registry.ts";
import { REGISTRY_ROW, type RegistryServer } from "./model/registry-server.ts";
import { predictRow, validationRow } from "./model/served-rows.ts";
import { gatewaySettingsIn } from "./model/settings.ts";
import { loadModel } from "./model/stored-model.ts";
import { failedValidOf } from "./model/traffic.ts";
import { readClients } from "./read-clients.ts";

/** Undefined where there is nothing to compare, true where all is well, and otherwise what is wrong. */
type Rule<S> = (now: S, before: S, node: Node) => string | true | undefined;

/** Applies the rule whenever a turn of the server has changed what `read` gives. */
function onChange<S>(server: string, read: (node: Node) => S | undefined, rule: Rule<S>): Checker["create"] {
  return (world: WorldView) => {
    const turns = turnsOf(server)(world);
    const seen = new SmallMap<number, S | undefined>();
    return watch({
      memory: [turns, seen],
      subscriptions: [turns.subscription],
      blame: (node) => node.currentSeq,
      look(node, compared) {
        const [now, before] = [read(node), seen.get(node.index)];
        if (now === before) return undefined;
        seen.set(node.index, now);
        const finding = now === undefined || before === undefined ? undefined : rule(now, before, node);
        if (finding !== undefined) compared();
        return finding === true ? undefined : finding;
      },
    });
  };
}

function registryOn(node: Node): Registry | undefined {
  return node.tables.get(MODEL_REGISTRY)?.rows.get(REGISTRY_ROW) as Registry | undefined;
}

function onGateway(rule: Rule<Gateway>): Checker["create"] {
  return onChange(GATEWAY, (node) => readServerState<Gateway>(node, GATEWAY), rule);
}

/** The route that the gateway chose in this turn, if any. */
function newRoute(now: Gateway, before: Gateway): Route | undefined {
  return now.sent.find(({ id }) => id > before.batchesStarted)?.route;
}

function isOverdue(gateway: Gateway): boolean {
  const isOld = (request?: { readonly sinceUs: number }): boolean =>
    request !== undefined && gateway.windowStartUs - request.sinceUs > HANDLER_DEADLINE_US;
  return isOld(gateway.queue[0]) || gateway.sent.some(({ requests }) => isOld(requests[0]));
}

const predictionMatches: Checker = {
  id: "serving_prediction_matches_version",
  title: "A response holds what the version that it names predicts for its own request.",
  source: "Model serving",
  create: onGateway(({ lastAnswer }, before, node) => {
    const registry = registryOn(node);
    if (lastAnswer === null || lastAnswer === before.lastAnswer || registry === undefined) return undefined;
    const { version, outputs, batchSize } = lastAnswer.inference;
    const model = versionIn(registry, version);
    if (model === undefined) return undefined;
    const predictor = loadModel(node, model);
    const isRight = lastAnswer.rows.every((row, i) =>
      predictRow(taskOf(node), predictor, row).every((value, k) => value === outputs[i]?.[k]),
    );
    return (
      isRight ||
      `${node.name} returned a prediction, from a batch of ${batchSize}, that version ${version} does not make for that input`
    );
  }),
};

const routesToLiveVersion: Checker = {
  id: "serving_routes_to_live_version",
  title: "A gateway routes only to the stable or the canary version of its node's registry.",
  source: "Canary release",
  create: onGateway((now, before, node) => {
    const route = newRoute(now, before);
    if (route === undefined) return undefined;
    const isLive = registryOn(node)?.[route.track]?.version === route.version;
    return (
      isLive ||
      `${node.name} routed a request to version ${route.version}, which is no longer the ${route.track} version`
    );
  }),
};

const answersEveryRequest: Checker = {
  id: "serving_answers_every_request",
  title: `Liveness: a gateway answers each request once, and keeps none beyond its deadline of ${HANDLER_DEADLINE_US / 1_000_000} s.`,
  source: "Model serving",
  create: onGateway((now, _before, node) => {
    const [answered, held] = [now.succeeded + now.failed, requestsHeld(now)];
    if (now.received !== answered + held)
      return `${node.name} received ${pluralize(now.received, "request")}, answered ${answered}, and has ${held} in flight`;
    return !isOverdue(now) || `${node.name} has left a request unanswered beyond its deadline`;
  }),
};

const followsSettings: Checker = {
  id: "serving_follows_settings",
  title: "A gateway forms batches and admits requests by the settings that its node has at that moment.",
  source: "Model serving",
  create: onGateway((now, before, node) => {
    const all = node.tables.get(CONFIG_SERVER)?.rows.get(SETTINGS_ROW) as Settings | undefined;
    if (all === undefined) return undefined;
    const { batchSize, poolSize } = gatewaySettingsIn(all);
    const held = requestsHeld(now);
    if (held > poolSize && held > requestsHeld(before))
      return `${node.name} admitted request number ${held} to a pool of ${poolSize}`;
    const size = now.sent.find(({ id }) => id > before.batchesStarted)?.requests.length;
    if (size === undefined) return undefined;
    const isRight = size === batchSize || (size < batchSize && now.queue.length === 0);
    return (
      isRight ||
      `${node.name} started a batch of ${size} and left ${now.queue.length} waiting, although its batch size is ${batchSize}`
    );
  }),
};

/** Copies that came through a snapshot or from another thread are equal, but not identical. */
function isSameModel(a: ModelVersion, b: ModelVersion): boolean {
  const contentOf = (model: ModelVersion) =>
    "weights" in model ? model.weights : [model.artifact, model.hasWrongOutputs];
  return a === b || JSON.stringify(contentOf(a)) === JSON.stringify(contentOf(b));
}

const drainsBeforeStop: Checker = {
  id: "serving_drains_before_stop",
  title: "The load balancer lets a terminating node stop only when no request is waiting for that node.",
  source: "Connection draining",
  create: onChange(
    BALANCER,
    (node) => readServerState<Balancer>(node, BALANCER),
    (now, before, home) => {
      const { drained } = now;
      if (drained === before.drained || drained.length === 0) return undefined;
      const pending =
        home.tables
          .get(BALANCER)
          ?.rows.values()
          .map((row) => row as Pending) ?? [];
      const left = pending.find(({ node }) => drained.includes(node));
      return (
        left === undefined || `${nodeName(left.node)} may stop although request ${left.id} is waiting for it`
      );
    },
  ),
};

const requestsEnd: Checker = {
  id: "serving_requests_end",
  title: `Liveness: each request of the outside clients is counted as succeeded or failed by their deadline of ${CLIENT_DEADLINE_US / 1_000_000} s.`,
  source: "Model serving",
  create: onChange(
    CLIENT,
    (node) => readServerState<Client>(node, CLIENT),
    ({ counts, waiting, tickUs }, before) => {
      if (tickUs === before.tickUs) return undefined;
      const recent = waiting.filter(({ slotUs }) => slotUs + SLOT_US + CLIENT_DEADLINE_US > tickUs);
      const [underWay, ended] = [sumBy(recent, ({ count }) => count), counts.latencyUs.count + counts.failed];
      return (
        counts.sent === ended + underWay ||
        `the clients sent ${pluralize(counts.sent, "request")}, of which ${ended} have ended and ${underWay} are within their deadline`
      );
    },
  ),
};

/** Since the start of the run: valid requests that were answered in time, and those that were late or failed. */
type Served = { readonly good: number; readonly bad: number };

/** The readings at the end of a window that an alert has had no time to follow. */
const READINGS_TOO_NEW = 3;

function isMostlyBad(then: Served, now: Served): boolean {
  return now.bad - then.bad >= Math.max(10, now.good - then.good);
}

const healthSeesBadRequests = greenWhileMissed<Served>(
  {
    id: "health_sees_bad_requests",
    title: "Health is not green while most requests of the outside clients fail or are late.",
    source: "Google SRE Workbook, chapter 5",
  },
  {
    read({ nodes }) {
      const counts = readClients(nodes);
      // A user's requests fail until the first model is served, which misses no objective.
      if (counts.succeeded === 0) return { good: 0, bad: 0 };
      return { good: counts.succeeded - counts.late, bad: counts.late + failedValidOf(counts) };
    },
    whyMissed(then, now, all) {
      const middle = all.at(-1 - READINGS_TOO_NEW) ?? then;
      const isMissed = then.good + then.bad > 0 && isMostlyBad(then, middle) && isMostlyBad(middle, now);
      const [bad, good] = [now.bad - then.bad, now.good - then.good];
      return isMissed ? `${bad} of ${pluralize(bad + good, "request")} failed or were late` : undefined;
    },
  },
);

const versionsAreImmutable: Checker = {
  id: "serving_versions_immutable",
  title: "A version's weights never change, and a version that was rolled back never serves again.",
  source: "Model registry",
  create: onChange(MODEL_REGISTRY, registryOn, (now, before) => {
    for (const model of [now.stable, now.canary].filter((one) => one !== null)) {
      const { version } = model;
      if (!isSameModel(versionIn(before, version) ?? model, model))
        return `the weights of version ${version} changed`;
      const wasRolledBack = before.history.some(
        (one) => one.version === version && one.status === "rolled_back",
      );
      // A restarted server may begin with an older copy.
      if (wasRolledBack && now.rollbacks >= before.rollbacks)
        return `version ${version} serves again after its rollback`;
    }
    return true;
  }),
};

const promotionIsMeasured: Checker = {
  id: "serving_promotion_measured",
  title: `An automatic promotion rests on an error and a share of late responses within ${100 * TOLERANCE} points of the stable version's.`,
  source: "Canary release",
  create: onChange(MODEL_REGISTRY, registryOn, (now, before) => {
    const record = now.history.find(({ status }) => status === "stable");
    if (now.promotions <= before.promotions || record?.measured == null) return undefined;
    const { stable, canary } = record.measured;
    const isWithin = [errorRate, lateShare].every((of) => (of(canary) ?? 1) - (of(stable) ?? 0) <= TOLERANCE);
    return isWithin || `version ${record.version} was promoted although it measured worse: ${record.reason}`;
  }),
};

const scoreIsCurrent: Checker = {
  id: "serving_score_is_current",
  title:
    "After a drift of the data, the score that a new model must beat is the stable version's accuracy on the new data.",
  source: "Model registry",
  create: onChange(
    MODEL_REGISTRY,
    (node) => readServerState<RegistryServer>(node, MODEL_REGISTRY),
    ({ timer, log }, before, node) => {
      const stable = registryOn(node)?.stable;
      // At each tick of the leader's server, unless it is waiting for the log.
      const isDue = timer !== before.timer && log.isLeader && log.pending.length === 0;
      if (!isDue || stable?.score == null || hasDrifted(node) === undefined) return undefined;
      const [task, predictor] = [currentTaskOf(node), loadModel(node, stable)];
      const { heldOut } = task;
      const wrong = heldOut.labels.filter((_, row) =>
        errorOf(predictRow(task, predictor, validationRow(task, row)), heldOut, row),
      );
      const accuracy = 1 - wrong.length / heldOut.rows;
      return (
        Math.abs(accuracy - stable.score) < 0.005 ||
        `version ${stable.version} has the score ${stable.score.toFixed(2)}, but its accuracy is now ${accuracy.toFixed(2)}`
      );
    },
  ),
};

export const SERVING_CHECKERS: readonly Checker[] = [
  predictionMatches,
  routesToLiveVersion,
  answersEveryRequest,
  versionsAreImmutable,
  promotionIsMeasured,
  drainsBeforeStop,
  scoreIsCurrent,
  requestsEnd,
  healthSeesBadRequests,
  followsSettings,
];
